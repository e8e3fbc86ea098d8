/**
 * Measures failover: the time from killing a partition leader until another leader accepts a record with
 * acks=all, and the time from killing the controller until a new one is elected.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { createTopicsApi } from '../../src/formats/protocol/messages/createTopics.ts';
import { describeQuorumApi } from '../../src/formats/protocol/messages/describeQuorum.ts';
import { metadataApi } from '../../src/formats/protocol/messages/metadata.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { encodeBatch } from '../../src/formats/protocol/records.ts';
import { startApacheKafka } from '../interop/apacheKafka.ts';
import { options } from './options.ts';
import { requestOnce } from './rawConnection.ts';
import { medianAndSpread, printHeading, printRow } from './resultTable.ts';
import { startInProcessCluster } from './startInProcessCluster.ts';

/** The cluster under test: Eddy, or Apache Kafka for comparison. */
interface KillableCluster {
  /** The `host:port` of each broker, ordered by node ID. Node IDs start at 1. */
  readonly addresses: readonly string[];
  kill(nodeId: number): unknown;
  start(nodeId: number): Promise<void>;
}

const topic = 'failover';
const pollMs = 5;

const server = await startInProcessCluster([{ name: topic, partitions: 1 }]);
printHeading('Failover: Eddy');
await measureFailover(
  {
    addresses: server.listening.map(({ host, port }) => `${host}:${port}`),
    kill: (nodeId) => server.killNode(nodeId),
    start: (nodeId) => server.startNode(nodeId),
  },
  options.rounds ?? 10,
);
server.close();

if (options.kafka) {
  const kafka = await startApacheKafka();
  const addresses = kafka.bootstrapServers.split(',');
  const topics = [{ name: topic, numPartitions: 1, replicationFactor: 3 }];
  await requestOnce(addresses[0] ?? '', createTopicsApi, 7, { topics });
  printHeading('Failover: Apache Kafka 4.4 with default settings');
  await measureFailover({ addresses, kill: kafka.killBroker, start: kafka.startBroker }, options.rounds ?? 3);
  await kafka.stop();
}

async function measureFailover(cluster: KillableCluster, runs: number): Promise<void> {
  const { addresses } = cluster;
  const leaderTimes: number[] = [];
  const controllerTimes: number[] = [];
  for (let run = 0; run < runs; run += 1) {
    const leaderId = await pollUntilDefined(() => findLeader(addresses));
    leaderTimes.push(await timeToRecover(cluster, leaderId, () => produce(addresses)));
    const controllerId = await pollUntilDefined(() => findController(addresses));
    const hasNewController = async () => (await findController(addresses, controllerId)) !== undefined;
    controllerTimes.push(await timeToRecover(cluster, controllerId, hasNewController));
  }
  printRow('leader killed, until the next record with acks=all', medianAndSpread(leaderTimes));
  printRow('controller killed, until a new one is elected', medianAndSpread(controllerTimes));
}

/**
 * Kills a node, waits for recovery, and restarts the node. Returns the milliseconds from the kill to the
 * recovery.
 */
async function timeToRecover(
  { addresses, kill, start }: KillableCluster,
  nodeId: number,
  hasRecovered: () => Promise<boolean>,
): Promise<number> {
  const killedAtMs = performance.now();
  kill(nodeId);
  while (!(await hasRecovered())) await sleep(pollMs);
  const elapsedMs = performance.now() - killedAtMs;
  await start(nodeId);
  await pollUntilDefined(async () => {
    const metadata = await fetchPartition(addresses);
    return metadata?.isrNodes.length === addresses.length ? true : undefined;
  });
  return elapsedMs;
}

async function pollUntilDefined<Result>(poll: () => Promise<Result | undefined>): Promise<Result> {
  for (;;) {
    const result = await poll();
    if (result !== undefined) return result;
    await sleep(pollMs);
  }
}

async function fetchPartition(addresses: readonly string[]) {
  const request = { topics: [{ name: topic, topicId: zeroUuid }] };
  for (const address of addresses) {
    const response = await requestOnce(address, metadataApi, 12, request);
    const metadata = response?.topics[0]?.partitions[0];
    if (metadata !== undefined) return metadata;
  }
  return undefined;
}

async function findLeader(addresses: readonly string[]): Promise<number | undefined> {
  const leaderId = (await fetchPartition(addresses))?.leaderId ?? -1;
  return leaderId > 0 ? leaderId : undefined;
}

/** Returns whether the current leader accepted a record. */
async function produce(addresses: readonly string[]): Promise<boolean> {
  const address = addresses[((await findLeader(addresses)) ?? 0) - 1];
  if (address === undefined) return false;
  const records = encodeBatch({ records: [{ key: null, value: Buffer.from('x'), timestamp: Date.now() }] });
  const topicData = [{ name: topic, topicId: zeroUuid, partitionData: [{ index: 0, records }] }];
  const request = { transactionalId: null, acks: -1, timeoutMs: 5_000, topicData };
  const response = await requestOnce(address, produceApi, 9, request);
  return response?.responses[0]?.partitionResponses[0]?.errorCode === 0;
}

/**
 * Returns the quorum leader, unless it is `killedId`. Uses DescribeQuorum, because Apache Kafka's Metadata
 * response names an arbitrary broker as the controller.
 */
async function findController(addresses: readonly string[], killedId?: number): Promise<number | undefined> {
  const request = { topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }] };
  for (const [index, address] of addresses.entries()) {
    if (index + 1 === killedId) continue;
    const response = await requestOnce(address, describeQuorumApi, 1, request);
    const leaderId = response?.topics[0]?.partitions[0]?.leaderId ?? -1;
    if (leaderId > 0 && leaderId !== killedId) return leaderId;
  }
  return undefined;
}
