/** Describes the message that a call such as `KafkaTemplate.send` publishes. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { PayloadSite } from '../payloadType.ts';
import type { ClassIndex } from './classIndex.ts';
import { getSerializerClass, readTemplateProperties } from './clientProperties.ts';
import { describeMessage } from './describeMessage.ts';
import { evaluateText } from './evaluateText.ts';
import { findVariable, type JvmCall, listCalls, readCall, unwrapExpression } from './expressions.ts';
import type { CodeSite } from './findListeners.ts';
import { findCallMapper, findClientMapper } from './findMapper.ts';
import { isAbstract, type JvmMethod, listMethods } from './jvmClass.ts';
import { type JvmType, parseType } from './jvmType.ts';
import { readKey } from './readParts.ts';
import { findCallee } from './resolveCall.ts';
import type { ServiceConfig } from './serviceConfig.ts';
import { isUntyped, unwrapMessage } from './unwrapMessage.ts';

/** The value of a call that publishes. */
interface SentValue {
  readonly type: JvmType | undefined;
  /** The call that has converted the value to JSON text, and the method that contains it. */
  readonly serializer?: readonly [JvmCall, JvmMethod] | undefined;
  /** The position of the enclosing method's parameter that contains the value. */
  readonly parameterIndex?: number | undefined;
  readonly keyType?: JvmType | undefined;
}

const maxSteps = 8;
const maxWrapperDepth = 2;
const serializerPattern = /^(?:writeValueAs(?:String|Bytes)|toJson(?:String)?|toJSONString|encodeToString)$/;

export function describePublisher(site: CodeSite, config: ServiceConfig): readonly PayloadSite[] {
  const method = listMethods(site.file).findLast(({ node }) => site.isOnLine(node));
  if (method === undefined) return [];
  const calls = listCalls(method.body).filter(({ node }) => site.isOnLine(node));
  const passed = describeCallers(calls, method, config);
  if (passed.length > 0) return passed;
  const sites = describeCalls(calls, method, config);
  if (sites.length > 0) return sites;
  // The linter reports a wrapper's own call if the same file passes it the topic.
  const isTopic = (argument: SyntaxNode): boolean =>
    config.settings.expand(evaluateText(argument, method.owner, config.index) ?? '') === site.topic;
  return method.owner.methods.flatMap((caller) =>
    listCalls(caller.body)
      .filter((call) => call.name === method.name && call.arguments.some(isTopic))
      .flatMap((call) => describeCalls([call], caller, config)),
  );
}

/** If a method publishes a parameter of a general type, its callers show the concrete types. */
function describeCallers(
  calls: readonly JvmCall[],
  method: JvmMethod,
  config: ServiceConfig,
): readonly PayloadSite[] {
  const { index } = config;
  const send = calls.find((call) => {
    const sent = readSentValue(call, method, index, 0);
    return sent?.parameterIndex !== undefined && isGeneral(sent.type, index);
  });
  if (send === undefined) return [];
  const topicPosition = method.parameters.findIndex(({ name }) => name === send.arguments[0]?.text);
  const isTopic = (node: SyntaxNode | undefined, { owner }: JvmMethod): boolean =>
    config.settings.expand(evaluateText(node, owner, index) ?? '') === config.topic;
  // A computed topic can depend on the type.
  if (topicPosition < 0 && !isTopic(send.arguments[0], method)) return [];
  const ownerNames = [method.owner, ...method.owner.interfaces].map(({ name }) =>
    name.replaceAll(/\W/g, '.'),
  );
  const callers = config
    .findClasses(method.name, new RegExp(ownerNames.join('|')))
    .flatMap(({ methods }) => methods);
  return callers.flatMap((caller) =>
    listCalls(caller.body)
      .filter((call) => call.name === method.name && findCallee(call, caller, index) === method)
      .filter((call) => topicPosition < 0 || isTopic(call.arguments[topicPosition], caller))
      .flatMap((call) => describeCalls([call], caller, config, method)),
  );
}

function isGeneral(type: JvmType | undefined, index: ClassIndex): boolean {
  if (type === undefined || isUntyped(type)) return true;
  const declared = index.resolve(type);
  return declared !== undefined && isAbstract(declared);
}

function describeCalls(
  calls: readonly JvmCall[],
  method: JvmMethod,
  config: ServiceConfig,
  knownWrapper?: JvmMethod,
): readonly PayloadSite[] {
  const { index } = config;
  const [first, ...others] = calls.flatMap((call) => {
    const sent = readSentValue(call, method, index, 0, knownWrapper);
    return sent?.type === undefined ? [] : { ...sent, type: sent.type, node: call.node };
  });
  // With two calls on the line, it is unknown which one has the topic.
  if (first === undefined || others.some(({ type }) => type.name !== first.type.name)) return [];
  const { type, serializer, keyType, node } = first;
  const properties = readTemplateProperties(config);
  const mapper = serializer ? findCallMapper(...serializer, config) : findClientMapper(properties, config);
  const key = readKey([], keyType, getSerializerClass(properties, 'key', 'serializer'), index);
  const source = { role: 'writes' as const, properties, site: index.locate(method.owner, node), key };
  const sites = describeMessage(type, mapper, source, index);
  return serializer ? sites.map((found) => ({ ...found, typeId: undefined })) : sites;
}

/** Returns undefined for a call that does not publish. It looks into the project's own wrappers. */
function readSentValue(
  call: JvmCall,
  method: JvmMethod,
  index: ClassIndex,
  depth: number,
  knownWrapper?: JvmMethod,
): SentValue | undefined {
  let wrapper = knownWrapper;
  if (call.arguments.length > 1 && depth < maxWrapperDepth) wrapper ??= findCallee(call, method, index);
  if (wrapper !== undefined) {
    const calls = listCalls(wrapper.body);
    const sends = calls.filter((inner) => findValueArgument(inner) !== undefined);
    const [sent, other] = (
      sends.length > 0 ? sends : calls.filter(({ receiver }) => receiver === undefined)
    ).flatMap((inner) => readSentValue(inner, wrapper, index, depth + 1) ?? []);
    if (sent === undefined || (other !== undefined && other.type?.name !== sent.type?.name)) return undefined;
    const passed = inferType(call.arguments[sent.parameterIndex ?? -1], method, index, 0);
    return { ...sent, ...passed, type: passed.type ?? sent.type, parameterIndex: passed.parameterIndex };
  }
  const argument = findValueArgument(call);
  if (argument === undefined) return undefined;
  const client = unwrapMessage(findVariable(call.receiver, method)?.type, index);
  const sent = inferType(argument, method, index, 0);
  return { ...sent, type: sent.type ?? (client.key && client.value), keyType: client.key };
}

function findValueArgument({ name, node, arguments: all }: JvmCall): SyntaxNode | undefined {
  if (name === 'ProducerRecord') {
    const hasHeaders = all.length === 6 || (all.length === 5 && /header/i.test(all[4]?.text ?? ''));
    return all.at(hasHeaders ? -2 : -1);
  }
  if (name === 'build' && node.text.includes('withPayload')) return node;
  // `KafkaProducer.send` takes a record and a callback.
  const hasCallback = all.length === 2 && /->|::|Callback/.test(all[1]?.text ?? '');
  return name === 'send' && all.length > 1 && !hasCallback ? all.at(-1) : undefined;
}

function inferType(
  expression: SyntaxNode | undefined,
  method: JvmMethod,
  index: ClassIndex,
  step: number,
): SentValue {
  if (expression === undefined || step > maxSteps) return { type: undefined };
  const infer = (inner: SyntaxNode | undefined) => inferType(inner, method, index, step + 1);
  const unwrap = (type: JvmType | undefined) => unwrapMessage(type, index).value;
  const node = unwrapExpression(expression);
  const variable = findVariable(node, method);
  if (variable !== undefined) {
    const type = unwrap(variable.type);
    const isLoopVariable = /for_statement$/.test(variable.initializer?.parent?.type ?? '');
    const parameterIndex = method.parameters.indexOf(variable);
    if (parameterIndex >= 0) return { type, parameterIndex };
    if (isLoopVariable || !isGeneral(type, index)) return { type };
    const created = infer(variable.initializer);
    if (created.type === undefined && type !== undefined && !isUntyped(type)) return { type };
    return created;
  }
  const call = readCall(node);
  if (call === undefined) return { type: undefined };
  const { name, receiver } = call;
  if (serializerPattern.test(name)) return { ...infer(call.arguments[0]), serializer: [call, method] };
  if (/^(?:getBytes|toByteArray|copy|apply)$/.test(name)) return infer(receiver);
  if (name === 'build') {
    const payload = listCalls(node).find((inner) => inner.name === 'withPayload');
    if (payload !== undefined) return infer(payload.arguments[0]);
    return {
      type: parseType(/^([\w.]+?)\s*\.\s*(?:builder|newBuilder)\(/.exec(node.text)?.[1], method.owner),
    };
  }
  if (/^[A-Z]/.test(name)) {
    const typeName = node.field('type')?.text ?? (receiver === undefined ? name : `${receiver.text}.${name}`);
    return { type: parseType(typeName, method.owner) };
  }
  return { type: unwrap(findCallee(call, method, index)?.returnType) };
}
