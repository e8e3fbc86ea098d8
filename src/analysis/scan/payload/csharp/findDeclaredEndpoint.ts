/** Finds the message type that MassTransit's registrations and CAP's attribute declare next to the topic. */
import { readName } from '../../code/languages/csharp/csharpNodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { Sources } from '../dynamic/sources.ts';
import { describeUse } from '../interpreter/describeUse.ts';
import type { Language } from '../interpreter/language.ts';
import { findSiteNodes } from '../interpreter/traceTopic.ts';
import { unbound } from '../interpreter/value.ts';
import type { PayloadSite, TopicSite } from '../payloadType.ts';
import { UnknownGuards } from '../unknownGuards.ts';

/** MassTransit's options for System.Text.Json. */
const massTransitSerializer = 'JsonSerializer Web';

/** Returns undefined if the site is no such declaration. */
export function findDeclaredEndpoint(
  site: TopicSite,
  language: Language,
  sources: Sources,
): readonly PayloadSite[] | undefined {
  const describe = (node: SyntaxNode, type: SyntaxNode | undefined, serializer: string) => {
    const conversion = {
      node,
      type: type && { node: type, bindings: unbound },
      serializer,
      guards: [],
      expectations: [],
    };
    const use = {
      topics: [],
      isAtSite: true,
      conversions: [conversion],
      branches: [],
      unknownGuards: new UnknownGuards(),
      parsedTexts: [],
      requiredHeaders: new Set<string>(),
    };
    return describeUse(use, site.topic, language, sources);
  };
  for (const node of findSiteNodes(site, language, sources)) {
    const call = language.read(node);
    if (call.kind !== 'call' || !/\.(?:TopicEndpoint|AddProducer)<[^()]*$/.test(call.callee?.text ?? ''))
      continue;
    if (!/\bUsingKafka\b/.test(sources.workspace.read(site.path) ?? '')) continue;
    const hasOwnSerializer = /SetValue(?:Des|S)erializer/.test(node.field('arguments')?.text ?? '');
    return hasOwnSerializer ? [] : describe(node, call.typeArgs.at(-1), massTransitSerializer);
  }
  const attributes = sources.parse(site.path)?.descendants(['attribute']) ?? [];
  const attribute = attributes.find(
    (node) => readName(node.field('name')) === 'CapSubscribe' && sources.locate(node).line === site.line,
  );
  const method = attribute?.parent?.parent;
  return method && describe(method, language.readSignature(method).parameters[0]?.type, 'JsonSerializer');
}
