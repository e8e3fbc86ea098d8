/**
 * `node test/storedData/write.ts CHECKOUT` runs the cluster of the release in that checkout, and writes the
 * fixtures that later releases must open. `contents.ts` describes their contents.
 */
import assert from 'node:assert/strict';
import { on } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { Kafka, logLevel } from 'kafkajs';
import type { ControlEvent, ControlRequest, ServerOptions } from '../../src/cluster/server/control.ts';
import {
  accounts,
  committed,
  contract,
  groupId,
  orders,
  payments,
  releases,
  type StoredForm,
  storedForms,
} from './contents.ts';
import { pack } from './packed.ts';
import { RawClient, until } from './rawClient.ts';

/** Few internal partitions and frequent snapshots keep the fixtures small but complete. */
const configs = {
  'offsets.topic.num.partitions': '2',
  'transaction.state.log.num.partitions': '2',
  'log.cleaner.backoff.ms': '100',
  'metadata.log.max.record.bytes.between.snapshots': '1000',
};

const checkout = resolve(process.argv[2] ?? '.');
const { version } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
assert.ok(version in releases, `Add ${version} to the releases in contents.ts first.`);
for (const form of storedForms) await writeFixture(form);

async function writeFixture(form: StoredForm): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'eddy-stored-'));
  const worker = new Worker(join(checkout, 'src/cluster/server/worker.ts'));
  const listening = await send(worker, { type: 'start', options: createOptions(form, directory) });
  assert.ok(listening.type === 'listening', JSON.stringify(listening));
  const port = listening.brokers[0]?.port ?? 0;
  await writeSchema(listening.schemaRegistry?.url ?? '');
  await writeSegments(new RawClient(port));
  await writeTransactions(port);
  if (form === 'memory') await send(worker, { type: 'saveSnapshot', path: join(directory, 'saved') });
  if (form === 'stopped') await send(worker, { type: 'stop', cause: 'stop' });
  await worker.terminate();
  pack(directory, `format-${releases[version]}-${version}-${form}`);
  rmSync(directory, { recursive: true });
}

function createOptions(form: StoredForm, directory: string): ServerOptions {
  const options = {
    ports: [0, 0, 0],
    schemaRegistryPort: 0,
    autoCreateTopics: false,
    defaultPartitions: 1,
    defaultReplicationFactor: 3,
    memoryLimitMebibytes: 256,
    configs,
    topics: [],
  };
  if (form === 'memory') return options;
  return { ...options, storage: { directory, flush: 'os' } };
}

/** Returns the response. Other events of the cluster have no ID. */
async function send(worker: Worker, request: ControlRequest): Promise<ControlEvent> {
  worker.postMessage({ ...request, id: 1 });
  for await (const [event] of on(worker, 'message')) if ('id' in event) return event;
  return assert.fail('The cluster did not respond.');
}

async function writeSchema(registryUrl: string): Promise<void> {
  const headers = { 'content-type': 'application/json' };
  for (const [method, path, body] of [
    ['POST', '/subjects/orders-value/versions', { schema: '"string"' }],
    ['PUT', '/config/orders-value', { compatibility: 'FORWARD' }],
    ['POST', `/subjects/${contract.subject}/versions`, { schema: '"long"', ruleSet: contract.ruleSet }],
  ] as const) {
    const response = await fetch(registryUrl + path, { method, headers, body: JSON.stringify(body) });
    assert.ok(response.ok, await response.text());
  }
}

async function writeTransactions(port: number): Promise<void> {
  await new RawClient(port).createTopic(payments.name, payments.configs);
  const kafka = new Kafka({ brokers: [`127.0.0.1:${port}`], logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ transactionalId: payments.transactionalId, maxInFlightRequests: 1 });
  await producer.connect();
  for (const { value, offset, ending } of payments.transactions) {
    const transaction = await producer.transaction();
    await transaction.send({ topic: payments.name, messages: [{ value }] });
    const partitions = [{ partition: 0, offset: String(offset) }];
    await transaction.sendOffsets({
      consumerGroupId: groupId,
      topics: [{ topic: payments.name, partitions }],
    });
    await transaction[ending]();
    await waitForNextSegment();
  }
  await producer.disconnect();
}

async function writeSegments(client: RawClient): Promise<void> {
  for (const { name: topic, configs: overrides, rounds } of [orders, accounts]) {
    await client.createTopic(topic, overrides);
    for (const round of rounds) {
      await client.produce(topic, round);
      await waitForNextSegment();
    }
  }
  const before = accounts.rounds.flat().length;
  await until('compaction', async () => (await client.read(accounts.name)).length < before || undefined);
  await client.commit(groupId, orders.name, committed);
}

/** Waits for `segment.ms`, so that the next message starts a new segment. */
function waitForNextSegment(): Promise<void> {
  return sleep(1_100);
}
