/**
 * Measures how long a test waits from starting a new cluster until its first message is acknowledged. Runs
 * one cluster, and then four in parallel, as parallel tests do. Compares Eddy with the embedded broker of
 * Spring for Apache Kafka and with Apache Kafka 4.4, whose startup includes formatting its storage. Requires
 * Java 25 and Maven.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { createTopicsApi } from '../../src/formats/protocol/messages/createTopics.ts';
import { metadataApi } from '../../src/formats/protocol/messages/metadata.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { encodeBatch } from '../../src/formats/protocol/records.ts';
import { startApacheKafka } from '../interop/apacheKafka.ts';
import { compileJava, javaFlags } from '../interop/javaPrograms.ts';
import { options } from './options.ts';
import { startEddy, startServer } from './processes.ts';
import { requestOnce } from './rawConnection.ts';
import { median, milliseconds, printHeading, printRow } from './resultTable.ts';

interface Cluster {
  /** `host:port,…` */
  readonly servers: string;
  end(): Promise<void>;
}

const rounds = options.rounds ?? 5;
const parallelClusters = 4;
const topic = 'first';
const timeoutMs = 120_000;

const embedded = await compileJava('java-embedded');
const candidates: Readonly<Record<string, () => Promise<Cluster>>> = {
  'Eddy, one broker': () => startEddyCluster(1),
  'Eddy, three brokers': () => startEddyCluster(3),
  'Spring’s embedded Kafka, one broker': async () => {
    const { ready, end } = await startServer('java', [...javaFlags, '-cp', embedded, 'EmbeddedKafka']);
    return { servers: ready, end };
  },
  'Apache Kafka 4.4, one broker': async () => {
    const { bootstrapServers, stop } = await startApacheKafka({ brokers: 1 });
    return { servers: bootstrapServers, end: stop };
  },
};

const singleSamples = new Map<string, number[]>();
const parallelSamples = new Map<string, number[]>();
for (let round = 0; round < rounds; round += 1) {
  for (const [name, start] of Object.entries(candidates)) {
    addSample(singleSamples, name, await timeToFirstMessage(start, 1));
    addSample(parallelSamples, name, await timeToFirstMessage(start, parallelClusters));
  }
}
printHeading('Startup until the first acknowledged message', 'one cluster', 'four in parallel');
for (const name of Object.keys(candidates))
  printRow(name, formatMedian(singleSamples, name), formatMedian(parallelSamples, name));

async function startEddyCluster(brokers: number): Promise<Cluster> {
  const { ready, end } = await startEddy(['--brokers', String(brokers)]);
  return { servers: ready, end };
}

/** Starts `count` clusters in parallel, and returns the time of the slowest in milliseconds. */
async function timeToFirstMessage(start: () => Promise<Cluster>, count: number): Promise<number> {
  const startMs = performance.now();
  const clusters = await Promise.all(
    Array.from({ length: count }, async () => {
      const cluster = await start();
      await publish(cluster.servers.split(',')[0] ?? '');
      return cluster;
    }),
  );
  const elapsedMs = performance.now() - startMs;
  await Promise.all(clusters.map((cluster) => cluster.end()));
  return elapsedMs;
}

/** Creates a topic and sends one message with acks=all, retrying until a leader accepts it. */
async function publish(address: string): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  const record = { key: null, value: Buffer.from('first'), timestamp: Date.now() };
  const partitionData = [{ index: 0, records: encodeBatch({ records: [record] }) }];
  const topicData = [{ name: topic, topicId: zeroUuid, partitionData }];
  const topics = [{ name: topic, numPartitions: 1, replicationFactor: 1 }];
  await requestOnce(address, createTopicsApi, 7, { topics });
  while (performance.now() < deadline) {
    const metadata = await requestOnce(address, metadataApi, 12, {
      topics: [{ name: topic, topicId: zeroUuid }],
    });
    const leaderId = metadata?.topics[0]?.partitions[0]?.leaderId;
    const leader = metadata?.brokers.find(({ nodeId }) => nodeId === leaderId);
    if (leader !== undefined) {
      const request = { transactionalId: null, acks: -1, timeoutMs: 30_000, topicData };
      const response = await requestOnce(`${leader.host}:${leader.port}`, produceApi, 9, request);
      if (response?.responses[0]?.partitionResponses[0]?.errorCode === 0) return;
    }
    await sleep(5);
  }
  throw new Error(`no message was acknowledged by ${address} in ${timeoutMs} ms`);
}

function addSample(samples: Map<string, number[]>, name: string, value: number): void {
  samples.set(name, [...(samples.get(name) ?? []), value]);
}

function formatMedian(samples: ReadonlyMap<string, number[]>, name: string): string {
  return milliseconds(median(samples.get(name) ?? []));
}
