/** Gives each measurement a new topic, so that no cluster retains the messages of earlier rounds. */
import { createTopicsApi } from '../../src/formats/protocol/messages/createTopics.ts';
import { deleteTopicsApi } from '../../src/formats/protocol/messages/deleteTopics.ts';
import { requestOnce } from './rawConnection.ts';

/**
 * Creates a topic with three partitions, and deletes it after `measure`.
 * @param servers `host:port,…` of all brokers
 * @param replicationFactor defaults to the number of brokers
 */
export async function withTopic<Result>(
  servers: string,
  measure: (topic: string) => Promise<Result>,
  replicationFactor?: number,
): Promise<Result> {
  const address = getAdminAddress(servers);
  const name = `bench-${performance.now().toFixed(0)}`;
  await createTopic(servers, name, replicationFactor);
  const result = await measure(name);
  const deleted = await requestOnce(address, deleteTopicsApi, 5, { topicNames: [name], timeoutMs: 10_000 });
  assertSuccess(`DeleteTopics on ${address}`, deleted?.responses[0]?.errorCode);
  return result;
}

/** Creates the topic of `withTopic`, and does not delete it. */
export async function createTopic(
  servers: string,
  name: string,
  replicationFactor = servers.split(',').length,
): Promise<void> {
  const address = getAdminAddress(servers);
  const topics = [{ name, numPartitions: 3, replicationFactor }];
  const created = await requestOnce(address, createTopicsApi, 7, { topics });
  assertSuccess(`CreateTopics on ${address}`, created?.topics[0]?.errorCode);
}

/** kfake does not forward requests to its controller, which is its last broker. */
function getAdminAddress(servers: string): string {
  return servers.split(',').at(-1) ?? '';
}

function assertSuccess(request: string, errorCode: number | undefined): void {
  if (errorCode === undefined) throw new Error(`${request} received no response`);
  if (errorCode !== 0) throw new Error(`${request} failed with error code ${errorCode}`);
}
