/** Reads the handlers of FastStream, FastKafka and Faust, whose frameworks decode the message. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { getKeywordArgument, getLastName, listParameters, readCall } from '../dynamic/expressions.ts';
import { type MessageFlow, topContext } from '../dynamic/messageFlow.ts';
import { type MessagePart, recordPart, valuePart } from '../dynamic/messageParts.ts';
import { expand, isStructured } from '../dynamic/typeAlgebra.ts';
import type { PayloadType } from '../payloadType.ts';
import { type FieldDeclaration, readField } from './pythonFields.ts';
import { type PythonTypes, splitGeneric } from './pythonTypes.ts';

const injectionCall = /^(?:Depends|Context|Path|Security|Inject|Provide)$/;
const injectedType =
  /^(?:Logger|ContextRepo|KafkaBroker|KafkaProducer|Consumer|NoCast|BackgroundTasks|FromDishka|Request|Response|EventMetadata)$/;
const recordType = /^(?:Kafka|Stream)Message$/;

/** Returns the function that a call decorates, with `@` or by calling its result. */
export function findDecoratedFunction(call: SyntaxNode, types: PythonTypes): SyntaxNode | undefined {
  const { parent } = call;
  if (parent?.type === 'decorator') return parent.parent?.field('definition');
  const outer = readCall(parent);
  return outer?.callee === call && outer.values[0] ? types.names.findFunction(outer.values[0]) : undefined;
}

/** A single parameter takes the whole value. Several parameters take one field each. */
export function followSubscriber(
  call: SyntaxNode,
  handler: SyntaxNode,
  flow: MessageFlow,
  types: PythonTypes,
): void {
  const body: FieldDeclaration[] = [];
  const parts = listParameters(handler).map(
    ({ pattern, annotation, defaultValue }): MessagePart | undefined => {
      const declaration = { name: pattern.text, annotation: types.read(annotation), defaultValue };
      const calls = [...(declaration.annotation.metadata ?? []), readCall(defaultValue)];
      const header = calls.find((candidate) => candidate?.name === 'Header');
      const field = header && readField(declaration, {}, types);
      if (header && field) {
        const name = String(types.names.readConstant(header.values[0]) ?? field.name);
        flow.findings.addMetadata({ kind: 'headers', path: [name] }, field.isRequired, field.type);
        return undefined;
      }
      const typeName = annotation ? types.names.getOriginalName(splitGeneric(annotation).base) : '';
      if (recordType.test(typeName)) return recordPart;
      if (injectedType.test(typeName) || calls.some((candidate) => injectionCall.test(candidate?.name ?? '')))
        return undefined;
      body.push(declaration);
      return valuePart;
    },
  );
  if (body.length > 1) {
    const fields = body.flatMap((declaration) => readField(declaration, {}, types) ?? []);
    const name = handler.field('name')?.text;
    flow.findings.addType(valuePart, { kind: 'object', name, fields }, 'declared', topContext);
    flow.followHandler(
      handler,
      parts.map((part) => (part === valuePart ? undefined : part)),
    );
    return;
  }
  let type = body[0]?.annotation.type;
  const isBatch = getKeywordArgument(readCall(call), 'batch')?.text === 'True';
  if (isBatch) type = type?.kind === 'list' ? type.item : undefined;
  addValueType(type, flow, types);
  const isText =
    type?.kind === 'string' && !/json|loads|parse|decode|validate/i.test(handler.field('body')?.text ?? '');
  if (isText) flow.findings.addType(valuePart, type, 'text', topContext);
  flow.followHandler(handler, isBatch ? [] : parts);
}

/** The type is the `value_type` of the agent's topic, or the argument of its stream. */
export function followAgent(
  call: SyntaxNode,
  handler: SyntaxNode,
  flow: MessageFlow,
  types: PythonTypes,
): void {
  const agent = readCall(call);
  const channel = agent?.values[0] ?? getKeywordArgument(agent, 'channel');
  const topic = channel && readCall(types.names.getValue(channel));
  const schemaArgument = getKeywordArgument(topic, 'schema');
  const schema = schemaArgument && readCall(types.names.getValue(schemaArgument));
  const getOption = (name: string) =>
    [schema, topic, agent].map((owner) => getKeywordArgument(owner, name)).find(Boolean);
  const stream = listParameters(handler)[0]?.annotation;
  const valueType = getOption('value_type') ?? (stream && splitGeneric(stream).args[0]);
  // Other codecs, such as pickle or Avro, do not read JSON.
  const codec = types.names.readConstant(getOption('value_serializer')) ?? 'json';
  if (codec !== 'json' && codec !== 'raw') return;
  if (valueType) addValueType(types.read(valueType).type, flow, types);
  const keyType = getOption('key_type');
  if (keyType && getLastName(keyType) !== 'bytes')
    flow.findings.addMetadata({ kind: 'key', path: [] }, false, types.read(keyType).type);
  flow.followHandler(handler, [{ kind: 'stream', path: [] }]);
}

/** For text or a dictionary, the handler's body can show more than its signature. */
function addValueType(type: PayloadType | undefined, flow: MessageFlow, types: PythonTypes): void {
  if (type === undefined) return;
  const isKnown =
    isStructured(type, types.sources) ||
    /^(?:integer|number|boolean|enum)$/.test(expand(type, types.sources).kind);
  if (isKnown) flow.findings.addType(valuePart, type, 'declared', topContext);
}
