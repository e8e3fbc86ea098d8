/** Finds the type of a message in TypeScript: at NestJS handlers, in consumers and at publishers. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { Decoding, Dialect } from '../dynamic/dialect.ts';
import { listChildren, listParameters, readCall, readLiteral } from '../dynamic/expressions.ts';
import { MessageFlow, topContext } from '../dynamic/messageFlow.ts';
import { type MessagePart, recordPart, valuePart } from '../dynamic/messageParts.ts';
import { findPublishedSites } from '../dynamic/publishedType.ts';
import { escapePattern, Sources } from '../dynamic/sources.ts';
import { findTopicCall } from '../dynamic/topicCall.ts';
import { findField, isStructured } from '../dynamic/typeAlgebra.ts';
import type { Field, PayloadLanguage, PayloadType } from '../payloadType.ts';
import { listDecorators } from './classValidator.ts';
import { TypescriptTypes } from './typescriptTypes.ts';

export const typescriptPayloads: PayloadLanguage = {
  paths: /\.[cm]?ts$/,
  findSites(topicSite, workspace) {
    const types = new TypescriptTypes(new Sources(workspace));
    const dialect = createDialect(types);
    const call = findTopicCall(topicSite, dialect);
    if (call === undefined) return [];
    if (topicSite.role === 'writes') return findPublishedSites(call, dialect);
    const flow = new MessageFlow(dialect, topicSite.topic);
    const handler = findDecoratedMethod(call);
    if (handler === undefined) flow.followSubscription(call);
    else followNestHandler(handler, flow, types);
    return flow.findings.toSites({ path: topicSite.path, line: topicSite.line });
  },
};

function createDialect(types: TypescriptTypes): Dialect {
  const { sources, names } = types;
  return {
    sources,
    resolve: (expression) => names.resolve(expression),
    readConstant: (expression) => names.readConstant(expression),
    findFunction: (expression) => names.findFunction(expression),
    readAnnotation: (annotation) => types.read(annotation),
    readDecoding: (expression) => readDecoding(expression, types),
    readCreatedType(expression) {
      if (expression.type !== 'new_expression') return readDecoding(expression, types)?.readType();
      return types.read(expression.field('constructor'));
    },
  };
}

function readDecoding(node: SyntaxNode, types: TypescriptTypes): Decoding | undefined {
  const cast = (input: SyntaxNode | undefined, type: SyntaxNode | undefined, isValidated = false) =>
    input && type && { input, isValidated, readType: () => types.read(type) };
  const [first, second] = listChildren(node);
  if (node.type === 'as_expression' || node.type === 'satisfies_expression') return cast(first, second);
  if (node.type === 'type_assertion') return cast(second, first?.named[0]);
  const call = readCall(node);
  const [input, next] = call?.values ?? [];
  if (call === undefined || input === undefined) return undefined;
  if (/^plainTo(?:Instance|Class)$/.test(call.name)) return cast(next, input, true);
  if (/^(?:parse|safeParse)(?:Async)?$/.test(call.name) && !node.field('type_arguments'))
    return call.receiver?.text === 'JSON'
      ? undefined
      : { input, isValidated: true, readType: () => types.zod.readType(call.receiver) };
  const isParser = /parse|decode|deserial|json|extract|payload/i.test(call.name);
  return isParser ? cast(input, node.field('type_arguments')?.named[0]) : undefined;
}

/** A method's decorators are its preceding siblings. */
function findDecoratedMethod(call: SyntaxNode): SyntaxNode | undefined {
  let member = call.parent;
  if (member?.type !== 'decorator') return undefined;
  while (member?.type === 'decorator' || member?.type === 'comment') member = member.next;
  return member?.type === 'method_definition' ? member : undefined;
}

function followNestHandler(handler: SyntaxNode, flow: MessageFlow, types: TypescriptTypes): void {
  const { findings } = flow;
  const fields: Field[] = [];
  const parameters = listParameters(handler);
  const hasPayload = parameters.some(({ node }) =>
    listDecorators(node).some(({ name }) => name === 'Payload'),
  );
  const parts = parameters.map(({ node, pattern, annotation }, index): MessagePart | undefined => {
    const decorators = listDecorators(node);
    if (decorators.some(({ name }) => name === 'Ctx')) return recordPart;
    const payload = decorators.find(({ name }) => name === 'Payload');
    if (payload === undefined && (hasPayload || index > 0 || decorators.length > 0)) return undefined;
    const pipeSchema = payload?.values
      .map((pipe) => types.zod.readType(readCall(pipe)?.values[0]))
      .find(Boolean);
    const type = pipeSchema ?? types.read(annotation);
    const property = readLiteral(payload?.values[0]);
    // Before version 9, NestJS passed the whole record, with a parsed value.
    if (typeof property === 'string' && property !== 'value') {
      fields.push({ name: property, type, isRequired: node.type === 'required_parameter' });
      return undefined;
    }
    const readsValue =
      type.kind === 'any' &&
      new RegExp(`\\b${escapePattern(pattern.text)}\\??\\.value\\b`).test(handler.text);
    const isRecord =
      readsValue ||
      findings.isRecordType(type) ||
      /^:\s*(?:KafkaMessage|EachMessagePayload)$/.test(annotation?.text ?? '');
    const value: PayloadType | undefined = isRecord ? findField(type, 'value', types.sources)?.type : type;
    if (value && isStructured(value, types.sources))
      findings.addType(valuePart, value, 'declared', topContext);
    return isRecord ? recordPart : valuePart;
  });
  if (fields.length > 0)
    findings.addType(valuePart, { kind: 'object', fields, isOpen: true }, 'declared', topContext);
  flow.followHandler(handler, parts);
}
