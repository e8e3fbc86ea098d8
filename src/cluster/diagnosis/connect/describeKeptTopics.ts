/** Returns the log line for the topics of Kafka Connect and Debezium that a reset has not emptied. */
export function describeKeptTopics(topics: readonly string[]): string {
  return `the reset kept the state of Kafka Connect in ${topics.join(', ')}`;
}
