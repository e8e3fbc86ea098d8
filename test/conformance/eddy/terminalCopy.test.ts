/**
 * `read --format json | publish` copies a topic, byte for byte. What is compared is in the logs, not what
 * `read` says of them.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fc from 'fast-check';
import { readRanges } from '../../../src/cli/readRanges.ts';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import type { RecordToSend, StoredRecord } from '../../../src/messages/message.ts';
import { anyMessage, bytesOfMessage } from '../../unit/messages/randomMessages.ts';
import { cleanUp, eventually } from '../support.ts';
import { bytes, newTopic, openClient } from './clients.ts';
import { pipe, start } from './terminal.ts';

const odd = Buffer.from([0, 255, 128, 65]);
const parts = [
  null,
  new Uint8Array(),
  odd,
  bytes('주문'),
  bytes('9007199254740993'),
  bytes('{"id": 1.0}\r\n'),
];

/** Every part as a key beside every part as a value, then what nobody would think of. */
function oddMessages(topic: string, partitions: number): readonly RecordToSend[] {
  const chosen = parts.flatMap((key) => parts.map((value) => ({ key, value, headers: [] })));
  const headers = [null, odd, new Uint8Array(), bytes('a=b=c')].map((value) => ({ key: 'a', value }));
  const random = fc.sample(anyMessage, 500);
  const now = Date.now();
  return [...chosen, { key: odd, value: odd, headers }, ...random].map(({ key, value, headers }, index) => ({
    topic,
    partition: index % partitions,
    timestamp: index % 7 === 0 ? -1 : now - index * 1_000,
    key: key ?? undefined,
    value,
    headers,
  }));
}

interface Stored {
  readonly partition: number;
  readonly key: string;
  readonly message: unknown;
}

async function stored(client: ClusterService, topic: string): Promise<readonly Stored[]> {
  const offsets = await client.offsets([topic]);
  const found: Stored[] = [];
  const take = (records: readonly StoredRecord[]): boolean => {
    for (const record of records) {
      const { partition, timestamp, key } = record;
      const message = { timestamp, bytes: bytesOfMessage(record) };
      found.push({ partition, key: key === null ? 'null' : Buffer.from(key).toString('hex'), message });
    }
    return true;
  };
  const ranges = offsets.map(({ partition, low, high }) => ({ topic, partition, offset: low, until: high }));
  await readRanges(client, ranges, { take, partitionBytes: 1_000_000, responseBytes: 10_000_000 });
  return found;
}

function by(group: 'partition' | 'key', messages: readonly Stored[]): ReadonlyMap<unknown, unknown[]> {
  const groups = new Map<unknown, unknown[]>();
  for (const one of messages) groups.set(one[group], [...(groups.get(one[group]) ?? []), one.message]);
  return groups;
}

describe('a copy in the terminal', () => {
  const clean = cleanUp();

  it('has each message in its partition with --keep-partition: bytes, headers, time and order', async () => {
    const client = openClient(clean);
    const [from, to] = [await newTopic(clean, client, 3), await newTopic(clean, client, 5)];
    const sent = oddMessages(from, 3);
    await client.produce(sent);
    const { code, out, said } = await pipe(
      ['read', from, '--format', 'json'],
      ['publish', to, '--keep-partition'],
    );
    assert.deepEqual([code, out, said], [0, `${sent.length} messages sent to ${to}\n`, '']);
    const [original, copy] = [await stored(client, from), await stored(client, to)];
    assert.equal(original.length, sent.length);
    for (const partition of [0, 1, 2])
      assert.deepEqual(by('partition', copy).get(partition), by('partition', original).get(partition));
    assert.equal(copy.length, sent.length);
  });

  it('has each key in the partition that clients look for it, in its order', async () => {
    const client = openClient(clean);
    const [from, to] = [await newTopic(clean, client, 4), await newTopic(clean, client, 4)];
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
    const [original, copy] = [await stored(client, from), await stored(client, to)];
    assert.equal(copy.length, count);
    assert.deepEqual(by('key', copy), by('key', original));
    const places = (messages: readonly Stored[]): object =>
      Object.fromEntries(messages.map(({ key, partition }) => [key, partition]));
    assert.deepEqual(places(copy), places(original));
  });

  it('sends dead letters back that an expression finds', async () => {
    const client = openClient(clean);
    const [from, to] = [await newTopic(clean, client, 2), await newTopic(clean, client, 2)];
    const letters = ['timeout', 'invalid', 'timeout'].map((reason, index) => ({
      topic: from,
      value: bytes(`${index}`),
      headers: [{ key: 'reason', value: bytes(reason) }],
    }));
    await client.produce(letters);
    const chosen = ['read', from, '--where', 'headers.reason == "timeout"', '--format', 'json'];
    assert.equal((await pipe(chosen, ['publish', to])).out, `2 messages sent to ${to}\n`);
  });

  it('goes on with --follow: each message is sent when it comes', async () => {
    const client = openClient(clean);
    const [from, to] = [await newTopic(clean, client, 1), await newTopic(clean, client, 1)];
    const [reader, publisher] = [start('read', from, '--follow', '--format', 'json'), start('publish', to)];
    assert.ok(reader.stdout !== null && publisher.stdin !== null);
    reader.stdout.pipe(publisher.stdin);
    const closed = once(publisher, 'close');
    for (const count of [1, 2]) {
      await client.produce([{ topic: from, value: odd }]);
      const isThere = async () => (await stored(client, to)).length === count || undefined;
      await eventually(`message ${count}`, isThere, 60_000);
    }
    reader.kill('SIGINT');
    await closed;
    assert.deepEqual([reader.exitCode, publisher.exitCode], [0, 0]);
  });
});
