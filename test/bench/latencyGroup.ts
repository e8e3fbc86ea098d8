/**
 * A KafkaJS group that measures the time from publishing a message until its member receives it. It runs in
 * its own thread, so that the work of the benchmark's main thread does not count as latency.
 */
import { once } from 'node:events';
import { type MessagePort, parentPort, Worker, workerData } from 'node:worker_threads';
import kafkajs from 'kafkajs';
import { eventually } from '../conformance/support.ts';

interface LatencyReport {
  readonly latenciesMs: readonly number[];
  readonly rebalances: number;
}

const topic = 'latency';
const publishIntervalMs = 50;
const deliveryTimeoutMs = 60_000;
/** The shortest session that Kafka allows by default. */
const sessionTimeoutMs = 6_000;

export class LatencyGroup {
  readonly #worker: Worker;

  private constructor(worker: Worker) {
    this.#worker = worker;
  }

  static async join(servers: string): Promise<LatencyGroup> {
    const worker = new Worker(import.meta.filename, { workerData: servers });
    await once(worker, 'message');
    return new LatencyGroup(worker);
  }

  async publishDuring<Result>(work: () => Promise<Result>): Promise<Result> {
    this.#worker.postMessage('publish');
    const result = await work();
    this.#worker.postMessage('pause');
    return result;
  }

  async end(): Promise<LatencyReport> {
    this.#worker.postMessage('report');
    const [report] = await once(this.#worker, 'message');
    await this.#worker.terminate();
    return report;
  }
}

async function runGroup(port: MessagePort, servers: string): Promise<void> {
  const kafka = new kafkajs.Kafka({ brokers: servers.split(','), logLevel: kafkajs.logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  const consumer = kafka.consumer({
    groupId: topic,
    sessionTimeout: sessionTimeoutMs,
    heartbeatInterval: 1_000,
    maxWaitTimeInMs: 500,
  });
  const latenciesMs: number[] = [];
  let sentCount = 0;
  let rebalances = 0;
  const publish = async (): Promise<void> => {
    sentCount += 1;
    await producer.send({ topic, messages: [{ partition: 0, value: String(performance.now()) }] });
  };
  const waitForDeliveries = () =>
    eventually('all deliveries', () => latenciesMs.length >= sentCount || undefined, deliveryTimeoutMs);

  await kafka.admin().createTopics({ topics: [{ topic, numPartitions: 1 }], waitForLeaders: false });
  await producer.connect();
  await publish();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message }) => {
      latenciesMs.push(performance.now() - Number(message.value));
    },
  });
  await waitForDeliveries();
  consumer.on(consumer.events.GROUP_JOIN, () => {
    rebalances += 1;
  });

  let timer: NodeJS.Timeout | undefined;
  port.on('message', async (command: 'publish' | 'pause' | 'report') => {
    clearInterval(timer);
    if (command === 'publish') timer = setInterval(publish, publishIntervalMs);
    if (command !== 'report') return;
    await waitForDeliveries();
    // The first message waited for the member to join.
    port.postMessage({ latenciesMs: latenciesMs.slice(1), rebalances } satisfies LatencyReport);
  });
  port.postMessage('joined');
}

if (parentPort !== null) await runGroup(parentPort, workerData);
