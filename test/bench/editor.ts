/**
 * Measures the cost of the cluster in the editor: the extension's size, the startup of the worker thread,
 * memory when idle and with 100 MB of records on three replicas, and the throughput of a KafkaJS producer
 * with acks=all.
 */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import kafkajs from 'kafkajs';
import { packageExtension } from '../../scripts/package.ts';
import type { ControlEvent, ControlRequest } from '../../src/cluster/server/control.ts';
import { mebibyte, mebibytes, milliseconds, printHeading, printRow } from './resultTable.ts';

const payloadBytes = 100 * mebibyte;
const batchBytes = 64 * 1024;

class Cluster {
  readonly #worker = new Worker(join(import.meta.dirname, '..', '..', 'dist', 'worker.cjs'));
  #nextId = 1;

  request<Type extends ControlEvent['type']>(request: ControlRequest, expected: Type) {
    const id = this.#nextId++;
    const response = new Promise<Extract<ControlEvent, { type: Type }>>((resolve, reject) => {
      this.#worker.on('message', (event: ControlEvent) => {
        if (event.id !== id) return;
        if (event.type === expected) resolve(event as Extract<ControlEvent, { type: Type }>);
        else reject(new Error(JSON.stringify(event)));
      });
    });
    this.#worker.postMessage({ ...request, id });
    return response;
  }

  async start(): Promise<readonly string[]> {
    const options = {
      ports: [0, 0, 0],
      autoCreateTopics: true,
      defaultPartitions: 3,
      defaultReplicationFactor: 3,
      memoryLimitMebibytes: 16_384,
      topics: [{ name: 'bench', partitions: 3 }],
    };
    const { brokers } = await this.request({ type: 'start', options }, 'listening');
    return brokers.map(({ host, port }) => `${host}:${port}`);
  }

  async close(): Promise<void> {
    await this.#worker.terminate();
  }
}

printHeading('In the editor');
printRow('VSIX', `${(statSync(await packageExtension()).size / 1024).toFixed(0)} KB`);
const residentBefore = process.memoryUsage().rss;
const startMs = performance.now();
const cluster = new Cluster();
const brokers = await cluster.start();
printRow('worker thread startup until three brokers are ready', milliseconds(performance.now() - startMs));
const idle = await cluster.request({ type: 'status' }, 'status');
printRow('additional memory of the idle cluster', mebibytes(idle.memory.residentBytes - residentBefore));

const kafka = new kafkajs.Kafka({ brokers: [...brokers], logLevel: kafkajs.logLevel.ERROR });
const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
await producer.connect();
await measureRate(1_000, 100);
await fill();
const full = await cluster.request({ type: 'status' }, 'status');
printRow('log bytes, three replicas summed', mebibytes(full.memory.logBytes));
printRow('memory, including the producer', mebibytes(full.memory.residentBytes));
await producer.disconnect();
await cluster.close();

/** Measures the throughput for 100-byte messages, with acks=all and replication factor 3. */
async function measureRate(perRequest: number, requests: number): Promise<void> {
  const messages = Array.from({ length: perRequest }, (_, index) => ({
    key: `${index}`,
    value: 'v'.repeat(100),
  }));
  for (let warm = 0; warm < 20; warm += 1) await producer.send({ topic: 'bench', acks: -1, messages });
  const startMs = performance.now();
  for (let sent = 0; sent < requests; sent += 1) await producer.send({ topic: 'bench', acks: -1, messages });
  const rate = (requests * perRequest) / ((performance.now() - startMs) / 1000);
  printRow(
    'KafkaJS, acks=all, RF 3, 100-byte messages, 1,000 per request',
    `${Math.round(rate).toLocaleString('en')} msg/s`,
  );
}

async function fill(): Promise<void> {
  const value = Buffer.alloc(batchBytes, 'x');
  for (let sent = 0; sent < payloadBytes; sent += 8 * batchBytes) {
    const messages = Array.from({ length: 8 }, (_, index) => ({ key: `${index}`, value }));
    await producer.send({ topic: 'bench', acks: -1, messages });
  }
}
