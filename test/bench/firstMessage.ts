/**
 * What a test waits for: from nothing until the first message is acknowledged, with a cluster that is new
 * each time. One cluster alone, and four that start at the same time, as parallel tests do; then the last of
 * them counts. Beside Eddy stand the broker that Spring for Apache Kafka brings to tests, and Apache Kafka
 * 4.4, whose start has its folder formatted first. Needs Java 17 and Maven.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { zeroUuid } from '../../src/protocol/bytes.ts';
import { createTopicsApi } from '../../src/protocol/messages/createTopics.ts';
import { metadataApi } from '../../src/protocol/messages/metadata.ts';
import { produceApi } from '../../src/protocol/messages/produce.ts';
import { encodeBatch } from '../../src/protocol/records.ts';
import { startApacheKafka } from '../interop/apacheKafka.ts';
import { compileJava, javaFlags } from '../interop/javaPrograms.ts';
import { ask } from './ask.ts';
import { startEddy, startServer } from './processes.ts';
import { heading, median, milliseconds, say } from './say.ts';

interface Cluster {
  /** `host:port,…` */
  readonly servers: string;
  end(): Promise<void>;
}

const rounds = 5;
const atOnce = 4;
const topic = 'first';
const patienceMs = 120_000;

const embedded = await compileJava('java-embedded');
const peers: Readonly<Record<string, () => Promise<Cluster>>> = {
  'Eddy, one broker': () => eddy(1),
  'Eddy, three brokers': () => eddy(3),
  'Spring’s embedded Kafka, one broker': async () => {
    const { ready, end } = await startServer('java', [...javaFlags, '-cp', embedded, 'EmbeddedKafka']);
    return { servers: ready, end };
  },
  'Apache Kafka 4.4, one broker': async () => {
    const { bootstrapServers, stop } = await startApacheKafka({ brokers: 1 });
    return { servers: bootstrapServers, end: stop };
  },
};

const alone = new Map<string, number[]>();
const together = new Map<string, number[]>();
for (let round = 0; round < rounds; round += 1) {
  for (const [name, start] of Object.entries(peers)) {
    note(alone, name, await untilFirstMessage(start, 1));
    note(together, name, await untilFirstMessage(start, atOnce));
  }
}
heading('Startup until the first acknowledged message', 'one cluster', 'four in parallel');
for (const name of Object.keys(peers)) say(name, figure(alone, name), figure(together, name));

async function eddy(brokers: number): Promise<Cluster> {
  const { ready, end } = await startEddy(['--brokers', String(brokers)]);
  return { servers: ready, end };
}

/** Of the slowest. */
async function untilFirstMessage(start: () => Promise<Cluster>, count: number): Promise<number> {
  const began = performance.now();
  const clusters = await Promise.all(
    Array.from({ length: count }, async () => {
      const cluster = await start();
      await publish(cluster.servers.split(',')[0] ?? '');
      return cluster;
    }),
  );
  const took = performance.now() - began;
  await Promise.all(clusters.map((cluster) => cluster.end()));
  return took;
}

/** Makes a topic and sends one message at acks=all, as soon as somebody takes it. */
async function publish(address: string): Promise<void> {
  const deadline = performance.now() + patienceMs;
  const record = { key: null, value: Buffer.from('first'), timestamp: Date.now() };
  const partitionData = [{ index: 0, records: encodeBatch({ records: [record] }) }];
  const topicData = [{ name: topic, topicId: zeroUuid, partitionData }];
  const topics = [{ name: topic, numPartitions: 1, replicationFactor: 1 }];
  await ask(address, createTopicsApi, 7, { topics });
  while (performance.now() < deadline) {
    const found = await ask(address, metadataApi, 12, { topics: [{ name: topic, topicId: zeroUuid }] });
    const leaderId = found?.topics[0]?.partitions[0]?.leaderId;
    const leader = found?.brokers.find(({ nodeId }) => nodeId === leaderId);
    if (leader !== undefined) {
      const request = { transactionalId: null, acks: -1, timeoutMs: 30_000, topicData };
      const answer = await ask(`${leader.host}:${leader.port}`, produceApi, 9, request);
      if (answer?.responses[0]?.partitionResponses[0]?.errorCode === 0) return;
    }
    await sleep(5);
  }
  throw new Error(`no message was acknowledged by ${address} in ${patienceMs} ms`);
}

function note(figures: Map<string, number[]>, name: string, value: number): void {
  figures.set(name, [...(figures.get(name) ?? []), value]);
}

function figure(figures: ReadonlyMap<string, number[]>, name: string): string {
  return milliseconds(median(figures.get(name) ?? []));
}
