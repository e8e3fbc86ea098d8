/** Recognises client libraries, so that a fix can use the names of their settings. */
import { isToolClientId } from '../../base/kafka/eddyIds.ts';
import { isPracticeClientId } from '../../base/kafka/practiceClientId.ts';

/**
 * Clients that behave alike. `java` includes Spring. `librdkafka` includes its bindings, such as those for
 * Python and .NET. `python` is kafka-python and aiokafka, which share the names of their settings.
 */
export type ClientFamily =
  'java' | 'librdkafka' | 'kafkajs' | 'platformatic' | 'python' | 'go' | 'eddy' | 'unknown';

/** A family, or a library or framework of a family that has its own names for settings. */
export type ClientLibrary = ClientFamily | 'nestjs' | 'faust' | 'franz-go' | 'kafka-go' | 'sarama';

/** The properties of a finding's subject that identify a library. */
export interface LibraryEvidence {
  readonly family?: ClientFamily | undefined;
  readonly clientId?: string | undefined;
  readonly groupId?: string | undefined;
}

/** The names that libraries report in ApiVersions (KIP-511). */
const softwareNames: readonly (readonly [RegExp, ClientFamily])[] = [
  [/^apache-kafka-java$/, 'java'],
  [/librdkafka|^confluent-kafka|^node-rdkafka|^rust-rdkafka|^kcat/, 'librdkafka'],
  [/^(?:kgo|sarama|kafka-go)$/, 'go'],
  [/^(?:kafka-python|aiokafka)$/, 'python'],
  [/^platformatic-kafka$/, 'platformatic'],
  // KafkaJS reports no name. The embedded cluster infers this one.
  [/^kafkajs$/, 'kafkajs'],
];

/** The default client IDs, for libraries that report no name and for clusters that do not reveal it. */
const defaultClientIds: readonly (readonly [RegExp, ClientFamily, ClientLibrary?])[] = [
  [/^kafkajs$/, 'kafkajs'],
  [/^nestjs-consumer/, 'kafkajs', 'nestjs'],
  [/^rdkafka$/, 'librdkafka'],
  [/^(?:kafka-python|aiokafka)-(?:producer-)?\d/, 'python'],
  [/^faststream-/, 'python'],
  [/^faust-\d/, 'python', 'faust'],
  [/^kgo$/, 'go', 'franz-go'],
  [/^sarama$/, 'go', 'sarama'],
  [/github\.com\/segmentio\/kafka-go/, 'go', 'kafka-go'],
  [/^(?:consumer-.+|producer)-\d+$|-StreamThread-\d+/, 'java'],
];

/** FastStream replaces the default client ID of aiokafka with its own. */
const aiokafkaClientId = /^aiokafka-\d|^faststream-/;

/** NestJS appends one of these to both the client ID and the group ID. */
const nestJsPostfixes = ['-server', '-client'];

export function getClientFamily(clientId: string, softwareName = ''): ClientFamily {
  const reported = softwareNames.find(([pattern]) => pattern.test(softwareName));
  if (reported !== undefined) return reported[1];
  if (isEddyClientId(clientId)) return 'eddy';
  return defaultClientIds.find(([pattern]) => pattern.test(clientId))?.[1] ?? 'unknown';
}

/** Returns the family, unless the client's IDs identify one of its libraries. */
export function getClientLibrary({
  family = 'unknown',
  clientId = '',
  groupId = '',
}: LibraryEvidence): ClientLibrary {
  const hasPostfix = (postfix: string) => clientId.endsWith(postfix) && groupId.endsWith(postfix);
  if (family === 'kafkajs' && nestJsPostfixes.some(hasPostfix)) return 'nestjs';
  const match = defaultClientIds.find(([pattern, owner]) => owner === family && pattern.test(clientId));
  return match?.[2] ?? family;
}

/** Returns true if a library chose the ID. Unrelated applications can have the same one. */
export function isDefaultClientId(clientId: string): boolean {
  return clientId === '' || defaultClientIds.some(([pattern]) => pattern.test(clientId));
}

/** Returns a client ID or group ID as it was configured, before NestJS appended its postfix. */
export function removeNestJsPostfix(id: string): string {
  const postfix = nestJsPostfixes.find((candidate) => id.endsWith(candidate));
  return postfix === undefined ? id : id.slice(0, -postfix.length);
}

/** Returns true if the group can belong to NestJS's `ClientKafka`. A remote cluster can hide the family. */
export function mayReadNestJsReplies(groupId: string, family: ClientFamily): boolean {
  return groupId.endsWith('-client') && (family === 'kafkajs' || family === 'unknown');
}

/** Returns true for the clients of the editor and the command line, and for practice consumers. */
export function isEddyClientId(clientId: string): boolean {
  return isToolClientId(clientId) || isPracticeClientId(clientId);
}

/**
 * The way in which a group's commit can precede the end of its handler.
 *
 * - `suspected`: nothing shows that it cannot.
 * - `known`: the handler is known to have ended only when the group commits a later message.
 * - `eachFetch`: the client commits every fetch, so no commit shows that a handler has ended.
 */
export type EarlyCommit = 'suspected' | 'known' | 'eachFetch';

/**
 * Returns undefined only for the libraries that, by default, commit after their handler. librdkafka and
 * aiokafka commit on a timer, and kafka-go commits before it returns the message. The last two report no
 * name, so only their default client IDs identify them.
 */
export function commitsEarly({ family, clientId = '' }: LibraryEvidence): EarlyCommit | undefined {
  if (family === 'platformatic') return 'eachFetch';
  if (family === 'librdkafka' || getClientLibrary({ family, clientId }) === 'kafka-go') return 'known';
  if (family === 'java' || family === 'kafkajs' || family === 'go' || family === 'eddy') return undefined;
  return aiokafkaClientId.test(clientId) ? 'known' : 'suspected';
}

/** Returns true if the family's consumers limit the time between their polls. */
export function hasPollTimeout(family: ClientFamily): boolean {
  return family === 'java' || family === 'librdkafka' || family === 'python';
}
