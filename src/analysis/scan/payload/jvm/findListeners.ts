/** Finds the listener whose annotation or subscription is on a line of code. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import {
  type Annotation,
  findAnnotation,
  getWord,
  hasAnnotation,
  listValues,
  readAnnotation,
} from './annotations.ts';
import { type ClientProperties, readListenerProperties, readOwnProperties } from './clientProperties.ts';
import type { Listener } from './describeListener.ts';
import { findVariable, getCode, listCalls, listLocals, readCall } from './expressions.ts';
import { isAbstract, type JvmClass, type JvmMethod, listClasses, listMethods } from './jvmClass.ts';
import { isMetadataParameter } from './readParts.ts';
import type { ServiceConfig } from './serviceConfig.ts';

/** A line of code that uses a topic. */
export interface CodeSite {
  readonly file: JvmClass;
  readonly topic: string;
  /** Returns true if the node is on the line, or contains it. */
  isOnLine(node: SyntaxNode): boolean;
}

export function findListeners(site: CodeSite, config: ServiceConfig): readonly Listener[] {
  for (const owner of listClasses(site.file)) {
    for (const target of [owner, ...owner.methods]) {
      const annotation = target.annotations
        .flatMap(expandRepeated)
        .find(({ name, node }) => name === 'KafkaListener' && site.isOnLine(node));
      if (annotation === undefined) continue;
      const read = (method: JvmMethod) => readAnnotatedListener(method, annotation, site.topic, config);
      if ('owner' in target) return [read(target)];
      const handlers = listHandlers(owner, config).map(read);
      // A filter can discard other types, and a library's superclass can have further handlers.
      const failsOnOtherTypes =
        !annotation.attributes.has('filter') &&
        (owner.superclass === undefined || config.index.resolve(owner.superclass) !== undefined) &&
        handlers.every((handler) => acceptsOneClass(handler, config));
      return handlers.map((handler) => ({ ...handler, failsOnOtherTypes }));
    }
  }
  return listMethods(site.file).flatMap((method) =>
    site.isOnLine(method.node) ? findSubscriber(method, site, config) : [],
  );
}

/** Returns the type and the name of the parameter that receives the message. */
export function readPayloadParameter({ parameters }: JvmMethod): Pick<Listener, 'type' | 'variables'> {
  const parameter =
    parameters.find((candidate) => hasAnnotation(candidate, 'Payload')) ??
    parameters.find((candidate) => !isMetadataParameter(candidate));
  return { type: parameter?.type, variables: parameter === undefined ? [] : [parameter.name] };
}

function expandRepeated(annotation: Annotation): readonly Annotation[] {
  return annotation.name === 'KafkaListeners'
    ? listValues(annotation, 'value').map(readAnnotation)
    : [annotation];
}

function listHandlers(declared: JvmClass, { index }: ServiceConfig): readonly JvmMethod[] {
  return index
    .listAncestors({ declared, arguments: [] })
    .flatMap((ancestor) => ancestor.declared.methods)
    .filter((method) => hasAnnotation(method, 'KafkaHandler'));
}

/** Returns false if a message of another class can reach the handler, or can be discarded before it. */
function acceptsOneClass({ method, type, properties }: Listener, { index }: ServiceConfig): boolean {
  if (getWord(findAnnotation(method, 'KafkaHandler'), 'isDefault') === 'true') return false;
  if (properties.values.get('spring.json.use.type.headers') === 'false') return false;
  const setupCalls = properties.methods.flatMap(({ body }) => listCalls(body));
  if (setupCalls.some(({ name }) => name === 'setRecordFilterStrategy')) return false;
  const declared = type && index.resolve(type);
  if (declared === undefined || isAbstract(declared) || declared.modifiers.includes('open')) return false;
  return index.findFiles(declared.name, new RegExp(`extends\\s+${declared.name}\\b`)).length === 0;
}

function readAnnotatedListener(
  method: JvmMethod,
  annotation: Annotation,
  topic: string,
  config: ServiceConfig,
): Listener {
  const topics = listValues(annotation, 'topics', 'topicPartitions');
  const isShared = topics.length > 1 || topics[0]?.text.includes('.split(') === true;
  const listener = { method, ...readPayloadParameter(method), sharedTopic: isShared ? topic : undefined };
  const properties = readListenerProperties(annotation, method.owner, config);
  return { ...listener, properties, isBatch: isBatchListener(annotation, properties, config) };
}

/** A list is a batch, unless a converter or the configured type turns one message into a list. */
function isBatchListener(
  annotation: Annotation,
  { methods }: ClientProperties,
  config: ServiceConfig,
): boolean {
  const attribute = getWord(annotation, 'batch');
  if (attribute !== undefined) return !attribute.includes('false');
  const code = methods.map(({ body }) => getCode(body)).join('\n');
  if (
    /BatchListener\s*[(=]\s*true/.test(code) ||
    config.settings.get('spring.kafka.listener.type')?.toLowerCase() === 'batch'
  )
    return true;
  return !/MessageConverter|TypeReference|constructCollectionType/.test(code);
}

/** Skips the operations that keep the type of a stream. */
function getSource(stream: SyntaxNode): SyntaxNode {
  let source = stream;
  for (
    let call = readCall(source);
    call?.receiver && /^(?:peek|filter(?:Not)?)$/.test(call.name);
    call = readCall(source)
  )
    source = call.receiver;
  return source;
}

/** Reads `consumer.subscribe(…)` of the plain client, and `builder.stream(…)` of Kafka Streams. */
function findSubscriber(method: JvmMethod, site: CodeSite, config: ServiceConfig): readonly Listener[] {
  const call = listCalls(method.body).find(
    ({ name, node }) => /^(?:subscribe|stream|table)$/.test(name) && site.isOnLine(node),
  );
  if (call === undefined) return [];
  const { owner } = method;
  const hasOneTopic = call.name !== 'subscribe' || !call.arguments[0]?.text.includes(',');
  const common = { isBatch: true, sharedTopic: hasOneTopic ? undefined : site.topic };
  if (call.name !== 'subscribe') {
    const stream = listLocals(method).find(
      ({ initializer }) => initializer && getSource(initializer) === call.node,
    );
    const properties = { values: new Map(), methods: [] };
    return stream?.type === undefined
      ? []
      : [{ ...common, method, type: stream.type, variables: [], properties }];
  }
  const consumer = findVariable(call.receiver, method);
  if (consumer === undefined) return [];
  const type =
    consumer.type?.name === 'Consumer' ? { ...consumer.type, name: 'KafkaConsumer' } : consumer.type;
  const listPollers = () =>
    owner.methods.filter(({ body }) =>
      listCalls(body).some(({ name, receiver }) => name === 'poll' && receiver?.text === call.receiver?.text),
    );
  const [poller = method, other] = owner.fields.includes(consumer) ? listPollers() : [];
  if (other !== undefined) return [];
  return [
    {
      ...common,
      method: poller,
      type,
      variables: [consumer.name],
      properties: readOwnProperties(owner, config),
    },
  ];
}
