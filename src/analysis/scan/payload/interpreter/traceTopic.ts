/**
 * Finds the types for a use of a topic in Go or C#. It runs the function that contains the use. If the topic,
 * the handler or the type comes from a caller, it runs the callers instead.
 */

import { isTestPath } from '../../../../base/files/projectPaths.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { Sources } from '../dynamic/sources.ts';
import type { PayloadSite, TopicSite } from '../payloadType.ts';
import { isNamedAfter } from './branches.ts';
import { describeUse } from './describeUse.ts';
import { Interpreter } from './interpreter.ts';
import type { EntryPoint, Language } from './language.ts';
import { MessageLog } from './messageLog.ts';
import type { TopicUse } from './value.ts';

const maxCallerLevels = 4;
const maxEntryPoints = 20;
const maxCallerFiles = 20;

export function isTestOrMock(path: string): boolean {
  return isTestPath(path) || /(?:^|[/.])[Mm]ocks?\//.test(path);
}

export function traceTopic(site: TopicSite, language: Language, sources: Sources): readonly PayloadSite[] {
  const siteNodes = findSiteNodes(site, language, sources);
  const start = siteNodes[0] && language.findEnclosing(siteNodes[0]);
  if (start === undefined) return [];
  const route = { siteNodes: new Set(siteNodes), functions: new Set([start]) };
  let entryPoints: readonly EntryPoint[] = [{ node: start }];
  let best: readonly PayloadSite[] = [];
  for (let level = 0; level <= maxCallerLevels && entryPoints.length > 0; level++) {
    const logs = entryPoints.map((entryPoint) => {
      const log = new MessageLog(site);
      new Interpreter(language, sources, log, route).run(entryPoint);
      return log;
    });
    const uses = logs.flatMap((log) => log.uses);
    const sites = selectUses(uses, site.topic).flatMap((use) =>
      describeUse(use, site.topic, language, sources),
    );
    if (sites.length > 0) best = [...new Map(sites.map((found) => [getIdentity(found), found])).values()];
    // The caller that receives a message can have further conditions.
    if (best.length > 0 && !logs.some((log) => log.returnsMessage)) break;
    entryPoints = entryPoints.flatMap((entryPoint) => listCallers(entryPoint, language, sources));
    entryPoints = entryPoints.filter(({ node, self }) => self !== undefined || !route.functions.has(node));
    // With only some of the callers, a use of another topic could look like the only one.
    if (entryPoints.length > maxEntryPoints) break;
    for (const { node } of entryPoints) route.functions.add(node);
  }
  return best;
}

function getIdentity({ site, typeName, discriminator }: PayloadSite): string {
  return `${site.path}:${site.line} ${typeName} ${discriminator?.value}`;
}

/** Returns the calls whose arguments start on the line, or else the innermost call around the line. */
export function findSiteNodes({ path, line }: TopicSite, language: Language, sources: Sources) {
  const getLine = (node: SyntaxNode) => sources.workspace.getLine(path, node);
  const getList = (call: SyntaxNode) => call.field('arguments') ?? call;
  const calls = sources.parse(path)?.descendants(language.callTypes) ?? [];
  const onLine = calls.filter((call) => getLine(getList(call)) === line);
  if (onLine.length > 0) return onLine;
  const getLastLine = (call: SyntaxNode) => getLine(call.named.at(-1)?.children.at(-1) ?? call);
  return calls.filter((call) => getLine(call) <= line && line <= getLastLine(call)).slice(-1);
}

/** Returns the uses that certainly concern the topic. */
function selectUses(allUses: readonly TopicUse[], topic: string): readonly TopicUse[] {
  const uses = allUses.filter(({ isAtSite }) => isAtSite);
  const exact = uses.filter(({ topics }) => topics.some(({ constants }) => constants?.[0] === topic));
  if (exact.length > 0) return exact;
  const named = uses.filter(({ topics }) => topics.some((value) => isNamedAfter(value, topic)));
  if (named.length > 0) return named;
  const unknown = uses.filter(({ topics }) => topics.some(({ constants }) => constants === undefined));
  const isSameTopic = unknown.every(({ topics }) => topics[0] === unknown[0]?.topics[0]);
  return isSameTopic ? unknown : [];
}

function listCallers(
  { node, self }: EntryPoint,
  language: Language,
  sources: Sources,
): readonly EntryPoint[] {
  if (self !== undefined) return [];
  const { name } = language.readSignature(node);
  const paths = sources.workspace.findMentions(sources.getPath(node), language.paths, name);
  const callers = paths
    .filter((path) => !isTestOrMock(path))
    .slice(0, maxCallerFiles)
    .flatMap((path) => sources.parse(path)?.descendants(language.callTypes) ?? [])
    .filter((call) => getCalledName(call, language) === name)
    .flatMap((call) => language.findEnclosing(call) ?? []);
  const specializations = language.listSpecializations?.(node) ?? [];
  return [
    ...[...new Set(callers)].map((caller) => ({ node: caller })),
    ...specializations.map((type) => ({ node, self: type })),
  ];
}

function getCalledName(call: SyntaxNode, language: Language): string | undefined {
  const construct = language.read(call);
  if (construct.kind === 'new') return construct.type?.text.replace(/<.*/s, '');
  const callee = construct.kind === 'call' && construct.callee && language.read(construct.callee);
  return callee && 'name' in callee ? callee.name : undefined;
}
