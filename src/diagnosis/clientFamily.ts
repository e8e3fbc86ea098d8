/** Recognises client libraries, so that a fix can use the names of their settings. */

/** `java` includes Spring. `librdkafka` includes its bindings, such as those for Python and .NET. */
export type ClientFamily = 'java' | 'librdkafka' | 'kafkajs' | 'go' | 'eddy' | 'unknown';

/** The names that libraries report in ApiVersions (KIP-511). */
const softwareNames: readonly (readonly [RegExp, ClientFamily])[] = [
  [/^apache-kafka-java$/, 'java'],
  [/librdkafka|^confluent-kafka|^node-rdkafka|^rust-rdkafka|^kcat/, 'librdkafka'],
  [/^(?:kgo|sarama|kafka-go)$/, 'go'],
  // KafkaJS reports no name. The embedded cluster infers this one.
  [/^kafkajs$/, 'kafkajs'],
];

/** The default client IDs, for libraries that report no name and for clusters that do not reveal it. */
const defaultClientIds: readonly (readonly [RegExp, ClientFamily])[] = [
  [/^kafkajs$/, 'kafkajs'],
  [/^rdkafka$/, 'librdkafka'],
  [/^(?:kgo|sarama)$|github\.com\/segmentio\/kafka-go/, 'go'],
  [/^(?:consumer-.+|producer)-\d+$|-StreamThread-\d+/, 'java'],
];

export function getClientFamily(clientId: string, softwareName = ''): ClientFamily {
  const findIn = (patterns: typeof softwareNames, text: string): ClientFamily | undefined =>
    patterns.find(([pattern]) => pattern.test(text))?.[1];
  const reported = findIn(softwareNames, softwareName);
  if (reported !== undefined) return reported;
  return isEddyClientId(clientId) ? 'eddy' : (findIn(defaultClientIds, clientId) ?? 'unknown');
}

/** Returns true for the clients of the editor and the command line, and for practice consumers. */
export function isEddyClientId(clientId: string): boolean {
  return /^(?:eddy(?:-.+)?|practice-[1-9]\d*)$/.test(clientId);
}
