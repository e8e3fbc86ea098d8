/**
 * Copies a topic to a cluster with other schema IDs and another partitioner, while connections drop. KafkaJS
 * writes the originals and reads the copies. `EDDY_SEED` selects other messages and faults.
 */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import * as fc from 'fast-check';
import kafkajs from 'kafkajs';
import type { Cluster, startCluster as StartCluster } from '../../src/package/index.d.cts';
import { type CliResult, waitForResult } from '../conformance/eddy/waitForResult.ts';
import '../conformance/kafkajs/disconnectFix.ts';
import { cleanUp, eventually } from '../conformance/support.ts';

const dist = join(import.meta.dirname, '..', '..', 'dist');
const { startCluster }: { readonly startCluster: typeof StartCluster } = createRequire(import.meta.url)(
  join(dist, 'package', 'index.cjs'),
);
const seed = Number(process.env.EDDY_SEED ?? 1);
const topic = 'prices';
const partitions = 5;

/** A null amount is a tombstone. */
const price = fc.record({ item: fc.nat(19), cents: fc.option(fc.nat(63)) });
const scenario = fc.record({
  prices: fc.array(price, { minLength: 60, maxLength: 90 }),
  disconnects: fc.integer({ min: 1, max: 2 }),
  lostResponses: fc.integer({ min: 1, max: 2 }),
  compression: fc.constantFrom('none', 'gzip'),
});

/** The large header spreads the messages over several requests. */
function toMessage({ item, cents }: { item: number; cents: number | null }, id: number, schemaId: number) {
  const value = cents === null ? null : Buffer.of(0, 0, 0, 0, schemaId, 2 * cents);
  return { key: `item-${item}`, value, headers: { id: String(id), padding: 'x'.repeat(20_000) } };
}

async function register(cluster: Cluster, subject: string, field: string): Promise<number> {
  const schema = JSON.stringify({ type: 'record', name: field, fields: [{ name: field, type: 'int' }] });
  const response = await fetch(`${cluster.schemaRegistryUrl}/subjects/${subject}/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schema }),
  });
  return ((await response.json()) as { id: number }).id;
}

function eddy(cluster: Cluster, args: readonly string[]): Promise<CliResult> {
  const address = [
    '--bootstrap-servers',
    cluster.bootstrapServers,
    '--schema-registry',
    cluster.schemaRegistryUrl,
  ];
  return waitForResult(spawn(process.execPath, [join(dist, 'cli.cjs'), ...args, ...address]));
}

function connect({ brokers }: Cluster): kafkajs.Kafka {
  return new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING });
}

async function write(cluster: Cluster, messages: kafkajs.Message[]): Promise<void> {
  const producer = connect(cluster).producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  await producer.connect();
  await producer.send({ topic, messages }).finally(() => producer.disconnect());
}

async function countMessages(cluster: Cluster): Promise<number> {
  const admin = connect(cluster).admin();
  const offsets = await admin.fetchTopicOffsets(topic).finally(() => admin.disconnect());
  return offsets.reduce((sum, { high }) => sum + Number(high), 0);
}

async function readAll(cluster: Cluster) {
  const count = await countMessages(cluster);
  const messages: { key: string; value: Buffer | null; id: number; partition: number }[] = [];
  const consumer = connect(cluster).consumer({ groupId: 'checker', maxWaitTimeInMs: 50 });
  try {
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({
      async eachMessage({ partition, message: { key, value, headers } }) {
        messages.push({ key: String(key), value, id: Number(String(headers?.id)), partition });
      },
    });
    return await eventually('all messages', () => (messages.length >= count ? messages : undefined));
  } finally {
    await consumer.disconnect();
  }
}

/** The sort is stable, so it keeps the order of each key's messages. */
function sortByKey<Message extends { key: string }>(messages: readonly Message[]): readonly Message[] {
  return messages.toSorted((left, right) => left.key.localeCompare(right.key));
}

describe(`a copy between two clusters, with seed ${seed}`, () => {
  const clean = cleanUp();

  async function start(): Promise<Cluster> {
    const cluster = await startCluster({
      brokers: 1,
      schemaRegistry: true,
      topics: { [topic]: { partitions } },
    });
    clean.defer(() => cluster.stop());
    return cluster;
  }

  it('keeps the messages, and reports counts that enclose the truth', async () => {
    const [{ prices, disconnects, lostResponses, compression } = assert.fail()] = await fc.sample(scenario, {
      seed,
      numRuns: 1,
    });
    const [source, target] = [await start(), await start()];
    const sourceId = await register(source, 'prices-value', 'cents');
    assert.equal(await register(target, 'stock-value', 'shelf'), sourceId);
    const targetId = await register(target, 'prices-value', 'cents');
    await write(
      source,
      prices.map((entry, id) => toMessage(entry, id, sourceId)),
    );
    const earlier = Array.from({ length: 20 }, (_, item) => toMessage({ item, cents: 1 }, -1, targetId));
    await write(
      target,
      earlier.map((message) => ({ ...message, partition: crc32(message.key) % partitions })),
    );
    const folder = await mkdtemp(join(tmpdir(), 'eddy-copy-'));
    clean.defer(() => rm(folder, { recursive: true }));
    const lines = (await eddy(source, ['read', topic, '--format', 'json'])).stdout.trimEnd().split('\n');
    const publishFrom = async (index: number): Promise<CliResult> => {
      const file = join(folder, 'prices.jsonl');
      await writeFile(file, lines.slice(index).join('\n'));
      const options = ['--map-schema-ids', '--partitioner', 'auto', '--compression', compression];
      return await eddy(target, ['publish', topic, file, ...options]);
    };

    // A permanent error after a lost response ends the command without the delivery timeout.
    // The newest fault applies first. Each has its own scope, so that it does not replace the others.
    await target.fault({ api: 'Produce', error: 'TOPIC_AUTHORIZATION_FAILED', times: 1 });
    await target.fault({ api: 'Produce', topic, dropResponse: true, times: 1 });
    await target.fault({ api: 'Produce', clientId: 'eddy', delayMs: 1, times: 1 });
    const { stderr } = await publishFrom(0);
    const report = /Acknowledged: (\d+)\. Possibly stored: (\d+)\. Not sent: (\d+)/.exec(stderr);
    const [acknowledged = 0, possiblyStored = 0, unsent = 0] = report?.slice(1).map(Number) ?? [];
    const stored = (await countMessages(target)) - earlier.length;
    assert.ok(acknowledged < stored && stored <= acknowledged + possiblyStored, `${stored}: ${stderr}`);
    assert.equal(acknowledged + possiblyStored + unsent, prices.length);
    assert.ok(acknowledged > 0 && unsent > 0, stderr);

    await target.fault({ api: 'Produce', disconnect: true, times: disconnects });
    await target.fault({ api: 'Produce', topic, dropResponse: true, times: lostResponses });
    const rest = await publishFrom(Number(/Nothing after line (\d+)/.exec(stderr)?.[1]));
    assert.deepEqual([rest.code, Number.parseInt(rest.stdout, 10)], [0, unsent], rest.stderr);
    const expected = [...earlier, ...prices.map((entry, id) => toMessage(entry, id, targetId))].map(
      ({ key, value, headers }) => ({
        key,
        value,
        id: Number(headers.id),
        partition: crc32(key) % partitions,
      }),
    );
    assert.deepEqual(sortByKey(await readAll(target)), sortByKey(expected));
  });
});
