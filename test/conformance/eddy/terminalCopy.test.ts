/**
 * `read --format json | publish` copies a topic byte for byte. The tests compare the stored records, not the
 * output of `read`.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import * as fc from 'fast-check';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import { readRanges } from '../../../src/client/consume/readRanges.ts';
import type { RecordToSend, StoredRecord } from '../../../src/formats/messages/message.ts';
import { anyMessage, toComparable } from '../../unit/formats/messages/randomMessages.ts';
import { cleanUp, eventually } from '../support.ts';
import { bytes, createTestTopic, openClient } from './clients.ts';
import { pipe, start } from './terminal.ts';

const binary = Buffer.from([0, 255, 128, 65]);
const parts = [
  null,
  new Uint8Array(),
  binary,
  bytes('주문'),
  bytes('9007199254740993'),
  bytes('{"id": 1.0}\r\n'),
];

/** Returns every combination of `parts` as key and value, followed by random messages. */
async function edgeCaseMessages(topic: string, partitions: number): Promise<readonly RecordToSend[]> {
  const chosen = parts.flatMap((key) => parts.map((value) => ({ key, value, headers: [] })));
  const headers = [null, binary, new Uint8Array(), bytes('a=b=c')].map((value) => ({ key: 'a', value }));
  const random = await fc.sample(anyMessage, { numRuns: 500 });
  const now = Date.now();
  return [...chosen, { key: binary, value: binary, headers }, ...random].map(
    ({ key, value, headers }, index) => ({
      topic,
      partition: index % partitions,
      timestamp: index % 7 === 0 ? -1 : now - index * 1_000,
      key: key ?? undefined,
      value,
      headers,
    }),
  );
}

interface StoredMessage {
  readonly partition: number;
  readonly key: string;
  readonly message: unknown;
}

async function readStored(client: ClusterService, topic: string): Promise<readonly StoredMessage[]> {
  const offsets = await client.offsets([topic]);
  const messages: StoredMessage[] = [];
  const take = (records: readonly StoredRecord[]): boolean => {
    for (const record of records) {
      const { partition, timestamp, key } = record;
      const message = { timestamp, bytes: toComparable(record) };
      messages.push({ partition, key: key === null ? 'null' : Buffer.from(key).toString('hex'), message });
    }
    return true;
  };
  const ranges = offsets.map(({ partition, low, high }) => ({ topic, partition, offset: low, until: high }));
  await readRanges(client, ranges, { take, partitionBytes: 1_000_000, responseBytes: 10_000_000 });
  return messages;
}

function groupBy(
  group: 'partition' | 'key',
  messages: readonly StoredMessage[],
): ReadonlyMap<unknown, unknown[]> {
  const groups = new Map<unknown, unknown[]>();
  for (const stored of messages)
    groups.set(stored[group], [...(groups.get(stored[group]) ?? []), stored.message]);
  return groups;
}

describe('copying a topic with the CLI', () => {
  const clean = cleanUp();

  it('preserves partitions, bytes, headers, timestamps and order with --keep-partition', async () => {
    const client = openClient(clean);
    const [from, to] = [await createTestTopic(clean, client, 3), await createTestTopic(clean, client, 5)];
    const sent = await edgeCaseMessages(from, 3);
    await client.produce(sent);
    const { code, stdout, stderr } = await pipe(
      ['read', from, '--format', 'json'],
      ['publish', to, '--keep-partition'],
    );
    assert.deepEqual([code, stdout], [0, `${sent.length} messages sent to ${to}\n`]);
    const tombstones = sent.filter(({ value }) => value === null);
    assert.equal(stderr, `eddy: tombstones (null values): ${tombstones.length} of ${sent.length}\n`);
    const [original, copy] = [await readStored(client, from), await readStored(client, to)];
    assert.equal(original.length, sent.length);
    for (const partition of [0, 1, 2])
      assert.deepEqual(
        groupBy('partition', copy).get(partition),
        groupBy('partition', original).get(partition),
      );
    assert.equal(copy.length, sent.length);
  });

  it('partitions by key as other clients do, and preserves the order for each key', async () => {
    const client = openClient(clean);
    const [from, to] = [await createTestTopic(clean, client, 4), await createTestTopic(clean, client, 4)];
    const keys = [...parts.slice(1), bytes('a'), bytes('b'), bytes('c')];
    const count = 400;
    await client.produce(
      Array.from({ length: count }, (_, index) => ({
        topic: from,
        key: keys[index % keys.length] ?? undefined,
        value: bytes(`${index}`),
      })),
    );
    assert.equal((await pipe(['read', from, '--format', 'json'], ['publish', to])).code, 0);
    const [original, copy] = [await readStored(client, from), await readStored(client, to)];
    assert.equal(copy.length, count);
    assert.deepEqual(groupBy('key', copy), groupBy('key', original));
    const partitionsByKey = (messages: readonly StoredMessage[]): object =>
      Object.fromEntries(messages.map(({ key, partition }) => [key, partition]));
    assert.deepEqual(partitionsByKey(copy), partitionsByKey(original));
  });

  it('copies only the dead letters that match an expression', async () => {
    const client = openClient(clean);
    const [from, to] = [await createTestTopic(clean, client, 2), await createTestTopic(clean, client, 2)];
    const letters = ['timeout', 'invalid', 'timeout'].map((reason, index) => ({
      topic: from,
      value: bytes(`${index}`),
      headers: [{ key: 'reason', value: bytes(reason) }],
    }));
    await client.produce(letters);
    const chosen = ['read', from, '--where', 'headers.reason == "timeout"', '--format', 'json'];
    assert.equal((await pipe(chosen, ['publish', to])).stdout, `2 messages sent to ${to}\n`);
  });

  it('copies each new message as it arrives with --follow', async () => {
    const client = openClient(clean);
    const [from, to] = [await createTestTopic(clean, client, 1), await createTestTopic(clean, client, 1)];
    const [reader, publisher] = [start('read', from, '--follow', '--format', 'json'), start('publish', to)];
    assert.ok(reader.stdout !== null && publisher.stdin !== null);
    reader.stdout.pipe(publisher.stdin);
    const closed = once(publisher, 'close');
    for (const count of [1, 2]) {
      await client.produce([{ topic: from, value: binary }]);
      const isCopied = async () => (await readStored(client, to)).length === count || undefined;
      await eventually(`message ${count}`, isCopied, 60_000);
    }
    reader.kill('SIGINT');
    await closed;
    assert.deepEqual([reader.exitCode, publisher.exitCode], [0, 0]);
  });
});
