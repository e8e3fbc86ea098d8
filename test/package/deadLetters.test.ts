/** Tests the links between dead letters and their originals, and their lines in the command line. */
// @slow

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import kafkajs from 'kafkajs';
import { readDeadLetterNotes } from '../../src/cli/common/readDeadLetterNotes.ts';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { HistoryReader } from '../../src/client/history/historyReader.ts';
import { maxDeadLetters } from '../../src/cluster/server/monitor/deadLetterIndex.ts';
import { maxSearchedMessages } from '../../src/cluster/server/monitor/originalFinder.ts';
import type { Cluster, startCluster as StartCluster } from '../../src/package/index.d.cts';

const dist = join(import.meta.dirname, '..', '..', 'dist');
const { startCluster }: { readonly startCluster: typeof StartCluster } = createRequire(import.meta.url)(
  join(dist, 'package', 'index.cjs'),
);
const value = Buffer.from('{}');
const vase = Buffer.from('vase');

function toLetter(topic: string, offset: number, reason = 'too hot') {
  const headers = Object.entries({ topic: 'pots', partition: 0, offset, reason }).map(([name, text]) => ({
    key: `dead-letter-${name}`,
    value: Buffer.from(String(text)),
  }));
  return { topic, value, headers };
}

function toGroupHeader(groupId: string) {
  return { key: 'kafka_dlt-original-consumer-group', value: Buffer.from(groupId) };
}

describe('dead letters', () => {
  let cluster: Cluster;
  let client: ClusterClient;
  let folder: string;

  async function start(
    options: Parameters<typeof startCluster>[0] = {},
    otherTopics: readonly string[] = [],
  ): Promise<void> {
    const names = ['pots', 'pots-retry-0', 'pots-dlt', 'pots.DLT', 'shards', ...otherTopics];
    cluster = await startCluster({
      ...options,
      topics: Object.fromEntries(names.map((name) => [name, { partitions: 1 }])),
    });
    client = new ClusterClient({ profile: { id: 'test', name: 'Test', bootstrapServers: cluster.brokers } });
    await client.produce([0, 1, 2, 3].map(() => ({ topic: 'pots', value })));
  }

  async function readHistory(topic: string, offset: number) {
    const [history] = await new HistoryReader(client).readHistories([{ topic, partition: 0, offset }]);
    return history ?? assert.fail('no history');
  }

  async function consume(groupId: string): Promise<void> {
    const kafka = new kafkajs.Kafka({
      clientId: groupId,
      brokers: [...cluster.brokers],
      logLevel: kafkajs.logLevel.NOTHING,
    });
    const consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 50 });
    try {
      await consumer.subscribe({ topic: 'pots', fromBeginning: true });
      await new Promise<void>((resolve, reject) => {
        consumer.run({ eachBatch: async () => resolve() }).catch(reject);
      });
    } finally {
      await consumer.disconnect();
    }
  }

  /** Rejects unless the exit code is 0. */
  const runEddy = (...args: readonly string[]) =>
    promisify(execFile)(
      process.execPath,
      [join(dist, 'cli.cjs'), ...args, '--bootstrap-servers', cluster.brokers.join()],
      { cwd: folder },
    );

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'eddy-dead-letters-'));
  });
  afterEach(async () => {
    await client.close();
    await cluster.stop();
  });
  after(() => rm(folder, { recursive: true }));

  it('links both directions, whatever the name of the topic, and marks the originals', async () => {
    await start();
    await client.produce([toLetter('pots-retry-0', 1), toLetter('shards', 3)]);
    assert.equal((await readHistory('pots', 0)).deadLetters, undefined);
    await client.produce([toLetter('pots-dlt', 1, 'cracked')]);
    assert.deepEqual((await readHistory('pots', 1)).deadLetters, [
      { topic: 'pots-dlt', partition: 0, offset: 0, kind: 'deadLetter', reason: 'cracked' },
      { topic: 'pots-retry-0', partition: 0, offset: 0, kind: 'retry', reason: 'too hot' },
    ]);
    assert.deepEqual((await readHistory('shards', 0)).original, {
      topic: 'pots',
      partition: 0,
      offset: 3,
      isDeleted: false,
    });
    const exceptions = await new HistoryReader(client).listExceptions(['pots']);
    assert.deepEqual(exceptions?.[0]?.spans, [
      { start: 1, end: 2 },
      { start: 3, end: 4 },
    ]);
    assert.match((await runEddy('read', 'pots', '--deliveries')).stdout, /pots-dlt.*cracked/);
  });

  it('links neither a deleted dead letter nor a message of a recreated topic', async () => {
    await start();
    await client.produce([toLetter('pots-dlt', 0), toLetter('shards', 0)]);
    assert.equal((await readHistory('pots', 0)).deadLetters?.length, 2);
    await client.deleteTopics(['shards']);
    assert.equal((await readHistory('pots', 0)).deadLetters?.length, 1);
    await client.deleteTopics(['pots']);
    await client.createTopic({ name: 'pots', partitions: 1, replicationFactor: 1 });
    await client.produce([{ topic: 'pots', value, timestamp: Date.now() + 60_000 }]);
    assert.equal((await readHistory('pots', 0)).deadLetters, undefined);
    assert.equal((await readHistory('pots-dlt', 0)).original?.isDeleted, true);
  });

  it('keeps the newest links, and reports the gap until a reset', async () => {
    await start();
    const flood = Array.from({ length: maxDeadLetters }, () => toLetter('pots-dlt', 1));
    await client.produce([toLetter('shards', 2), toLetter('pots-dlt', 0), ...flood]);
    const { deadLetters, hasDeadLetterGap } = await readHistory('pots', 0);
    assert.deepEqual([deadLetters, hasDeadLetterGap], [undefined, true]);
    assert.equal((await readHistory('pots', 1)).deadLetters?.length, 10);
    assert.equal((await readHistory('pots', 2)).deadLetters?.length, 1);
    await cluster.reset();
    await client.produce([{ topic: 'pots', value }]);
    assert.equal((await readHistory('pots', 4)).hasDeadLetterGap, undefined);
  });

  it('infers the topic of a position in a JSON value, unless the key differs', async () => {
    await start();
    const toEnvelope = (offset: number) => ({
      topic: 'pots-dlt',
      value: Buffer.from(JSON.stringify({ reason: 'cracked', partition: 0, offset })),
    });
    await client.produce([toEnvelope(1), { ...toEnvelope(2), key: Buffer.from('other') }, toEnvelope(9)]);
    assert.deepEqual((await readHistory('pots', 1)).deadLetters, [
      {
        topic: 'pots-dlt',
        partition: 0,
        offset: 0,
        kind: 'deadLetter',
        reason: 'cracked',
        inferredFrom: 'position',
      },
    ]);
    for (const offset of [1, 2]) assert.equal((await readHistory('pots-dlt', offset)).original, undefined);
  });

  it('infers the original of a copy only if one earlier message matches', async () => {
    await start();
    const keyed = { value, key: Buffer.from('lid') };
    const later = { value: vase, timestamp: Date.now() + 600_000 };
    await client.produce([{ value: vase }, keyed, later].map((item) => ({ ...item, topic: 'pots' })));
    await client.produce([{ value: vase }, keyed, { value }].map((item) => ({ ...item, topic: 'pots-dlt' })));
    const letters = await Promise.all([0, 1, 2].map((offset) => readHistory('pots-dlt', offset)));
    assert.deepEqual(
      letters.map(({ original }) => original?.offset),
      [4, 5, undefined],
    );
    const { stdout } = await runEddy('read', 'pots*', '--deliveries');
    assert.match(
      stdout,
      /dead letter in pots-dlt, partition 0, offset 0 \(inferred from an identical value\)/,
    );
    assert.match(stdout, /original in pots, partition 0, offset 4 \(inferred/);
  });

  it('notes on both sides that the original is one of several equal messages, and marks none', async () => {
    await start();
    await client.produce([{ topic: 'pots', value: vase }]);
    await client.produce([{ topic: 'pots-dlt', value }]);
    assert.equal((await readHistory('pots-dlt', 0)).possibleOriginalCount, 4);
    const originals = await Promise.all([0, 3, 4].map((offset) => readHistory('pots', offset)));
    const letter = { topic: 'pots-dlt', partition: 0, offset: 0 };
    assert.deepEqual(
      originals.map(({ possibleDeadLetter }) => possibleDeadLetter),
      [letter, letter, undefined],
    );
    assert.deepEqual(await new HistoryReader(client).listExceptions(['pots']), []);
    const { stdout } = await runEddy('read', 'pots*', '--deliveries');
    assert.match(stdout, /original not known: 4 messages match/);
    assert.match(stdout, /this or another message has a dead letter in pots-dlt, partition 0, offset 0/);
  });

  it('pairs identical messages and their dead letters in order', async () => {
    await start();
    let time = Date.now();
    for (const count of [1, 1, 2])
      for (const topic of ['pots', 'pots-dlt'])
        await client.produce(
          Array.from({ length: count }, () => ({ topic, value: vase, timestamp: ++time })),
        );
    const originals = await Promise.all([4, 5, 6, 7].map((offset) => readHistory('pots', offset)));
    assert.deepEqual(
      originals.map(({ deadLetters }) => deadLetters?.map(({ offset }) => offset)),
      [[0], [1], [2], [3]],
    );
  });

  it('links a dead letter to the message that was not committed yet, even with another value', async () => {
    await start();
    await consume('kiln');
    await client.admin.alterGroupOffsets('kiln', [{ topic: 'pots', partition: 0, offset: 3 }]);
    const letter = { topic: 'pots-dlt', value, timestamp: Date.now() + 5_000 };
    await client.produce([letter, { ...letter, value: vase }]);
    const { deadLetters } = await readHistory('pots', 3);
    assert.deepEqual(
      deadLetters?.map(({ inferredFrom }) => inferredFrom),
      ['value', 'time'],
    );
    assert.equal((await readHistory('pots', 2)).possibleDeadLetter, undefined);
  });

  it('marks all uncommitted messages that a dead letter with another value and no key can belong to', async () => {
    await start();
    await client.produce([{ topic: 'pots', key: Buffer.from('lid'), value }]);
    await consume('kiln');
    await client.admin.alterGroupOffsets('kiln', [{ topic: 'pots', partition: 0, offset: 3 }]);
    const letter = { topic: 'pots-dlt', value: vase, timestamp: Date.now() + 5_000 };
    await client.produce([letter]);
    assert.equal((await readHistory('pots', 3)).deadLetters, undefined);
    assert.equal((await readHistory('pots', 4)).possibleDeadLetter?.offset, 0);
    await client.produce([letter]);
    assert.equal((await readHistory('pots', 4)).deadLetters?.[0]?.offset, 1);
  });

  for (const copy of [vase, Buffer.from('broken vase')])
    it(`marks the newest of too many identical messages as a possible original of "${copy}"`, async () => {
      await start();
      await client.produce(Array.from({ length: 100 }, () => ({ topic: 'pots', value: vase })));
      await consume('kiln');
      await client.admin.alterGroupOffsets('kiln', [{ topic: 'pots', partition: 0, offset: 4 }]);
      await client.produce(Array.from({ length: 100 }, () => ({ topic: 'pots-dlt', value: copy })));
      const { deadLetters, possibleDeadLetter, hasDeadLetterGap } = await readHistory('pots', 103);
      assert.deepEqual([deadLetters, possibleDeadLetter?.offset, hasDeadLetterGap], [undefined, 0, true]);
      assert.equal((await readHistory('pots-dlt', 0)).possibleOriginalCount, undefined);
    });

  for (const empty of [null, Buffer.alloc(0)])
    it(`links ${empty ? 'an empty value' : 'a tombstone'} only if a group was processing it`, async () => {
      await start();
      const message = { key: Buffer.from('lid'), value: empty };
      for (const topic of ['pots', 'pots-dlt']) await client.produce([{ ...message, topic }]);
      assert.equal((await readHistory('pots', 4)).deadLetters, undefined);
      await consume('kiln');
      await client.admin.alterGroupOffsets('kiln', [{ topic: 'pots', partition: 0, offset: 4 }]);
      await client.produce([{ ...message, topic: 'pots-dlt' }]);
      assert.equal((await readHistory('pots', 4)).deadLetters?.[0]?.offset, 1);
    });

  it('reports a gap if the original of a copy can be older than the searched messages', async () => {
    await start();
    const flood = Array.from({ length: maxSearchedMessages }, () => ({ topic: 'pots', value }));
    await client.produce([{ topic: 'pots', value: vase }, ...flood]);
    await client.produce([{ topic: 'pots-dlt', value: vase }]);
    const { deadLetters, hasDeadLetterGap } = await readHistory('pots', 4);
    assert.deepEqual([deadLetters, hasDeadLetterGap], [undefined, true]);
  });

  it('does not take a missing key as evidence for one of several equal messages', async () => {
    await start();
    await client.produce([Buffer.from('lid'), undefined].map((key) => ({ topic: 'pots', key, value: vase })));
    await client.produce([{ topic: 'pots-dlt', value: vase }]);
    assert.equal((await readHistory('pots-dlt', 0)).original, undefined);
  });

  it('does not link a copy to a message with another key if older messages were not searched', async () => {
    await start();
    const failed = { topic: 'pots', key: Buffer.from('lid'), value: vase };
    const flood = Array.from({ length: maxSearchedMessages }, () => ({ topic: 'pots', value }));
    await client.produce([failed, ...flood, { ...failed, key: Buffer.from('handle') }]);
    await client.produce([{ ...failed, topic: 'pots-dlt' }]);
    assert.equal((await readHistory('pots-dlt', 0)).original, undefined);
    assert.equal((await readHistory('pots', 4)).hasDeadLetterGap, true);
  });

  it('marks the original in JSON, and only the group that has failed', async () => {
    await start();
    const named = toLetter('pots-dlt', 1);
    named.headers.push({ key: 'kafka_dlt-original-consumer-group', value: Buffer.from('kiln') });
    await client.produce([named, toLetter('pots-dlt', 2)]);
    const listMarked = async (offset: number) =>
      (await readHistory('pots', offset)).deliveries
        .filter((item) => item.isExceptional)
        .map(({ group }) => group);
    await consume('kiln');
    assert.deepEqual(await Promise.all([0, 1, 2].map(listMarked)), [[], ['kiln'], ['kiln']]);
    await consume('shop');
    assert.deepEqual(await Promise.all([0, 1, 2].map(listMarked)), [[], ['kiln'], []]);
    const { stdout } = await runEddy('read', 'pots', '--deliveries', '--format', 'json');
    const lines = stdout.trim().split('\n');
    assert.deepEqual(
      lines.map((line) => JSON.parse(line).exceptional),
      [false, true, true, false],
    );
  });

  it('omits reasons and inferred links if the cluster has ACLs', async () => {
    await start({ authorizer: { allowEveryoneIfNoAclFound: true } });
    await client.produce([toLetter('pots-dlt', 0)]);
    assert.deepEqual((await readHistory('pots', 0)).deadLetters, [
      { topic: 'pots-dlt', partition: 0, offset: 0, kind: 'deadLetter' },
    ]);
    for (const topic of ['pots', 'pots-dlt']) await client.produce([{ topic, value: vase }]);
    assert.equal((await readHistory('pots', 4)).deadLetters, undefined);
  });

  it('doctor does not take the retry topic of a dead-letter topic for another spelling', async () => {
    await start();
    await client.createTopic({ name: 'dlq.pots', partitions: 1, replicationFactor: 1 });
    await client.createTopic({ name: 'dlq.pots.retry', partitions: 1, replicationFactor: 1 });
    await client.produce([toLetter('dlq.pots', 0)]);
    await client.admin.alterGroupOffsets('repair', [{ topic: 'dlq.pots.retry', partition: 0, offset: 0 }]);
    const { stderr } = await runEddy('doctor');
    assert.match(stderr, /Dead letters in "dlq.pots": 1/);
    assert.match(stderr, /The latest messages in "dlq.pots" came from "?pots/);
    assert.doesNotMatch(stderr, /Mismatched/);
  });

  it('gives each group its own count and latest reason, with a command that prints the message', async () => {
    await start();
    const letters = ['kiln', 'kiln', 'glaze'].map((group, index) => {
      const letter = toLetter('pots-dlt', 0, `crack ${index}`);
      letter.headers.push({ key: 'kafka_dlt-original-consumer-group', value: Buffer.from(group) });
      return { ...letter, partition: 0 };
    });
    await client.produce(letters);
    const notes = await readDeadLetterNotes(client, [{ groupId: 'kiln' }, { groupId: 'shop' }]);
    const command = 'read pots-dlt --partition 0 --from 1';
    assert.deepEqual(Object.fromEntries(notes), {
      kiln: [`Dead letters in pots-dlt: 2. Latest reason: crack 1. See "eddy ${command}".`],
      shop: [],
    });
    assert.match((await runEddy(...command.split(' '))).stdout, /\{\}/);
  });

  /** Five dead letters of `kiln` precede 400 of `glaze`. */
  async function shareTopic(hasOrigin: boolean): Promise<void> {
    await start();
    await client.produce(Array.from({ length: 405 }, () => ({ topic: 'pots', value })));
    const letters = Array.from({ length: 405 }, (_, offset) => {
      const origin = hasOrigin ? toLetter('pots-dlt', offset).headers : [];
      const headers = [...origin, toGroupHeader(offset < 5 ? 'kiln' : 'glaze')];
      return { topic: 'pots-dlt', value: vase, headers };
    });
    await client.produce(letters);
  }

  it("counts a group's dead letters behind those of another group, and blames no other reader", async () => {
    await shareTopic(true);
    for (const groupId of ['kiln', 'shop'])
      await client.admin.alterGroupOffsets(groupId, [{ topic: 'pots', partition: 0, offset: 409 }]);
    const { stderr } = await runEddy('doctor');
    assert.match(stderr, /kiln.*Dead letters in pots-dlt: 5\. Latest reason: too hot\./);
    assert.doesNotMatch(stderr, /shop.*dead letters/i);
  });

  it('reports older dead letters without a stored link as unchecked', async () => {
    await shareTopic(false);
    const notes = await readDeadLetterNotes(client, [
      { groupId: 'kiln', partitions: [{ topic: 'pots' }] },
      { groupId: 'shop', partitions: [{ topic: 'cups' }] },
    ]);
    assert.deepEqual(notes.get('kiln'), ['Older dead letters in pots-dlt were not checked for their group.']);
    assert.deepEqual(notes.get('shop'), []);
  });

  it("counts a group's dead letters in more than 20 topics", async () => {
    const topics = Array.from({ length: 21 }, (_, index) => `cups${index}-dlt`);
    await start({}, topics);
    await client.produce(topics.map((topic) => ({ topic, value, headers: [toGroupHeader('kiln')] })));
    const notes = await readDeadLetterNotes(client, [{ groupId: 'kiln' }]);
    assert.equal(notes.get('kiln')?.length, topics.length);
  });

  it('doctor and the notes of a group include a topic that only its headers identify', async () => {
    await start();
    const letter = toLetter('shards', 0);
    await client.produce([{ ...letter, headers: [...letter.headers, toGroupHeader('kiln')] }]);
    assert.match((await runEddy('doctor')).stderr, /Dead letters in "shards": 1\./);
    const notes = await readDeadLetterNotes(client, [{ groupId: 'kiln' }]);
    assert.match(notes.get('kiln')?.join() ?? '', /shards/);
  });

  it("links the failure of a dead letter's reader to that dead letter", async () => {
    await start();
    const first = toLetter('pots-dlt', 1);
    const added = toLetter('pots-dlt', 0, 'full').headers.with(0, {
      key: 'dead-letter-topic',
      value: Buffer.from('pots-dlt'),
    });
    const headers = [...first.headers, toGroupHeader('kiln'), ...added, toGroupHeader('repair')];
    await client.produce([first, { ...first, headers }]);
    assert.partialDeepStrictEqual((await readHistory('pots-dlt', 0)).deadLetters, [
      { offset: 1, group: 'repair', reason: 'full' },
    ]);
    assert.deepEqual(
      (await readHistory('pots', 1)).deadLetters?.map(({ reason }) => reason),
      ['too hot'],
    );
  });

  it('doctor prints the count, the latest reason and a mismatched listener, and exits with 0', async () => {
    await start();
    await client.produce([toLetter('pots-dlt', 0), toLetter('pots-dlt', 1, 'cracked')]);
    await client.admin.alterGroupOffsets('repair', [{ topic: 'pots.DLT', partition: 0, offset: 0 }]);
    const { stdout, stderr } = await runEddy('doctor');
    assert.equal(stdout, 'The notes above need your attention: dead letters.\n');
    assert.match(stderr, /Dead letters in "pots-dlt": 2\. Latest reason: cracked\n/);
    assert.match(stderr, /dead letters go to "pots-dlt", but group "repair" reads "pots.DLT"/);
  });
});
