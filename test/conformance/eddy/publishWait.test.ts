/** `publish --wait` with real consumers, and the suggestions for a group that does not exist. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { EachMessagePayload } from 'kafkajs';
import { historyResolutionMs } from '../../../src/cluster/diagnosis/history/deliveryLog.ts';
import { isEddy, isKafkaAtLeast } from '../cluster.ts';
import { connectConsumer, connectProducer, createTopic } from '../kafkajs/clients.ts';
import { createShareGroup, ShareMember } from '../raw/shareMember.ts';
import { connectLeader, createRawTopic } from '../raw/topics.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { openClient } from './clients.ts';
import { outputLines, run } from './terminal.ts';

type Handler = (payload: EachMessagePayload) => Promise<unknown>;

describe('publish --wait', () => {
  const clean = cleanUp();
  // This folder is not a project, so the command scans no code.
  const publish = (topic: string, input: string, ...options: readonly string[]) =>
    run(['publish', topic, '--wait', ...options], input, import.meta.dirname);

  async function consume(topic: string, handle?: Handler, autoCommit = true) {
    const groupId = unique('billing');
    const consumer = await connectConsumer(clean, { groupId });
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ autoCommit, eachMessage: async (payload) => void (await handle?.(payload)) });
    return { groupId, consumer };
  }

  async function createNamedTopic(name: string): Promise<string> {
    const client = openClient(clean);
    await client.createTopic({ name, partitions: 1, replicationFactor: 3 });
    clean.defer(() => client.deleteTopics([name]));
    return name;
  }

  /** Forwards each value `bad`. Like Spring, it retains the original position that a message already has. */
  async function consumeWithDeadLetters(topic: string) {
    const [producer, deadTopic] = [await connectProducer(clean), await createNamedTopic(`${topic}-dlt`)];
    return await consume(topic, async ({ partition, message: { value, offset, headers } }) => {
      if (String(value) !== 'bad') return;
      const origin = {
        'dead-letter-topic': topic,
        'dead-letter-partition': String(partition),
        'dead-letter-offset': offset,
      };
      const all = { ...origin, ...headers, 'dead-letter-reason': 'no stock' };
      await producer.send({ topic: deadTopic, messages: [{ value, headers: all }] });
    });
  }

  it('exits with 0 after a commit, and lists a stopped group', async () => {
    const [topic, stopped] = [await createTopic(clean), unique('audit')];
    await openClient(clean).admin.alterGroupOffsets(stopped, [{ topic, partition: 0, offset: 0 }]);
    const { groupId } = await consume(topic);
    const result = await publish(topic, 'good\n');
    assert.deepEqual(outputLines(result).slice(0, 3), [
      `1 message sent to ${topic}`,
      `${groupId} committed it · an error may be only in the log`,
      `${stopped} has no running consumers`,
    ]);
    assert.equal(result.code, 0);
    assert.equal(result.stderr.includes('by committed offsets'), !isEddy());
  });

  it('does not wait without a running group, or without a message', async () => {
    const [topic, groupId] = [await createTopic(clean), unique('audit')];
    const unread = await publish(topic, 'good\n', '--timeout', '1h');
    assert.match(unread.stdout, /^No (consumer|known) group reads this topic\.$/m);
    await openClient(clean).admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset: 1 }]);
    const stopped = await publish(topic, 'good\n', '--timeout', '1h');
    assert.match(stopped.stdout, /has no running consumers/);
    const empty = await publish(topic, '');
    assert.deepEqual([unread.code, stopped.code, empty.code], [1, 1, 1]);
    assert.equal((await run(['publish', topic, '--timeout', '5s'], 'good\n')).code, 2);
  });

  it('waits for every group, also beyond the ten that the dashboard shows', async () => {
    const topic = await createTopic(clean);
    await Promise.all(Array.from({ length: 11 }, () => consume(topic)));
    const { groupId } = await consume(topic, undefined, false);
    const { code, stdout, stderr } = await publish(topic, 'one\ntwo\n', '--timeout', '2s');
    assert.equal(stdout.match(/^\S*billing/gm)?.length, 12);
    assert.ok(stdout.includes(`${groupId} has not committed all of them`), stdout);
    assert.match(stdout, /Committed: 0 of 2\./);
    assert.match(stderr, /no final outcome within 2 s/);
    assert.equal(code, 1);
  });

  it('does not wait for a running group that has moved to another topic', async () => {
    const [topic, other, moved] = [await createTopic(clean), await createTopic(clean), unique('audit')];
    await openClient(clean).admin.alterGroupOffsets(moved, [{ topic, partition: 0, offset: 0 }]);
    const consumer = await connectConsumer(clean, { groupId: moved });
    await consumer.subscribe({ topic: other });
    await consumer.run({ eachMessage: async () => {} });
    await consume(topic);
    const { code, stdout } = await publish(topic, 'good\n', '--timeout', '10s');
    assert.equal(code, 0, stdout);
  });

  it('notes that a share group may have rejected a message that it has finished', async function () {
    if (!isKafkaAtLeast(4.4)) this.skip();
    const topic = await createRawTopic(clean);
    const groupId = await createShareGroup(await connectLeader(clean, topic));
    const member = await ShareMember.join(clean, groupId, topic);
    const result = publish(topic.name, 'bad\n');
    await eventually('the message', async () => (await member.fetch()).values[0]);
    const reject = 3;
    assert.equal(await member.acknowledge([0, 0, reject]), 0);
    assert.equal(outputLines(await result)[1], `${groupId} finished · it may have rejected a message`);
  });

  it('reports a dead letter, and a second failure of the resent one', async function () {
    if (!isEddy()) this.skip();
    const topic = await createTopic(clean);
    const { groupId } = await consumeWithDeadLetters(topic);
    const first = await publish(topic, 'bad\n');
    assert.equal(outputLines(first)[1], `${groupId} failed: no stock`);
    const [, command = ''] = /run: eddy (.*) --bootstrap-servers /.exec(first.stdout) ?? [];
    const letter = (await run(command.split(' '))).stdout;
    assert.match(letter, /dead-letter-reason/);
    const resent = await publish(topic, letter, '--reset-retries');
    assert.match(resent.stdout, /failed: no stock\n.* --from 1 /);
    const withOldHeaders = await publish(topic, letter);
    assert.match(withOldHeaders.stderr, /a new failure can be missing.*--reset-retries/);
    assert.deepEqual([first.code, resent.code, withOldHeaders.code], [1, 1, 1]);
    assert.equal((await publish(topic, 'good\n')).code, 0);
  });

  it('counts only the selected groups, and fails if one of them is not running', async () => {
    const [topic, stopped] = [await createTopic(clean), [unique('audit'), unique('audit')]];
    for (const name of stopped)
      await openClient(clean).admin.alterGroupOffsets(name, [{ topic, partition: 0, offset: 0 }]);
    const { groupId } = await consume(topic);
    const all = await publish(topic, 'good\n');
    assert.match(outputLines(all)[2] ?? '', /^2 stopped groups: \S*audit\S*, \S*audit\S*$/);
    const slow = await consume(topic, undefined, false);
    const select = (...names: readonly string[]) =>
      publish(topic, 'good\n', ...names.flatMap((name) => ['--group', name]));
    const [own, withStopped, withTypo] = [
      await select(groupId),
      await select(groupId, ...stopped.slice(1)),
      await select(groupId, 'biling'),
    ];
    assert.deepEqual([all.code, own.code, withStopped.code, withTypo.code], [0, 0, 1, 1]);
    assert.ok(!own.stdout.includes(slow.groupId), own.stdout);
    assert.match(withStopped.stdout, /has no running consumers/);
    assert.match(withTypo.stdout, /^biling is not a known group of this topic$/m);
    assert.equal((await run(['publish', topic, '--group', groupId], 'good\n')).code, 2);
  });

  it('watches the dead-letter topic after a commit, once a dead letter has followed one', async function () {
    if (!isEddy()) this.skip();
    const [topic, producer] = [await createTopic(clean), await connectProducer(clean)];
    const dead = await createNamedTopic(`${topic}-dlq`);
    const { groupId } = await consume(topic);
    const fail = () => producer.send({ topic: dead, messages: [{ value: 'wrapped' }] });
    const before = await publish(topic, 'one\n', '--timeout', '1h');
    // The history joins the times of events that are closer than this.
    await sleep(2 * historyResolutionMs);
    await fail();
    const quiet = await publish(topic, 'two\n', '--timeout', '2s');
    assert.match(
      quiet.stderr,
      /may have committed before the handler ended.* To shorten that, use --timeout/,
    );
    assert.equal(quiet.stdout.match(/committed it/g)?.length, 1);
    const awaitCommit = (offset: number) =>
      eventually('the commit', async () => {
        const { partitions } = await openClient(clean).describeGroup(groupId);
        return partitions[0]?.committed === offset || undefined;
      });
    const overtaken = publish(topic, 'three\n', '--timeout', '1h');
    await awaitCommit(3);
    await producer.send({ topic, messages: [{ value: 'four' }] });
    assert.deepEqual([before.code, quiet.code, (await overtaken).code], [0, 0, 0]);
    const failed = publish(topic, 'five\n', '--timeout', '1h');
    await awaitCommit(5);
    await fail();
    assert.equal((await failed).code, 1);
    const errors = await createNamedTopic(`${topic}-error`);
    const stated = publish(topic, 'six\n', '--timeout', '1h', '--failure-topic', errors);
    await awaitCommit(6);
    await producer.send({ topic: errors, messages: [{ value: 'six' }] });
    const { code, stdout } = await stated;
    assert.deepEqual([code, stdout.match(/committed it/g)?.length], [1, 1]);
  });

  it('names the topics that the application writes to, and fails for a stated failure topic', async () => {
    const [topic, producer] = [await createTopic(clean), await connectProducer(clean)];
    const errors = await createNamedTopic(`${topic}-error`);
    const { groupId } = await consume(topic, async ({ message: { value } }) => {
      if (String(value) === 'bad') await producer.send({ topic: errors, messages: [{ value }] });
    });
    const unstated = await publish(topic, 'bad\n');
    assert.equal(unstated.stdout.includes(`the application of ${groupId} wrote to ${errors}.`), isEddy());
    assert.equal(unstated.stderr.includes('--failure-topic'), isEddy());
    const failed = await publish(topic, 'bad\n', '--failure-topic', errors);
    assert.match(failed.stdout, /^Failed: the failure topic \S+-error .*\n.* --from 1 /m);
    const good = await publish(topic, 'good\n', '--failure-topic', errors, '--failure-topic', `${errors}s`);
    assert.doesNotMatch(good.stdout, /wrote to/);
    assert.match(good.stderr, /does not list the failure topic \S+-errors\./);
    assert.deepEqual([unstated.code, failed.code, good.code], [0, 1, 0]);
    assert.equal((await publish(topic, 'good\n', '--failure-topic', topic)).code, 2);
    assert.equal((await run(['publish', topic, '--failure-topic', errors], 'good\n')).code, 2);
  });

  it('counts all messages that were committed after retries, and prints the command that reads them', async function () {
    if (!isEddy()) this.skip();
    const topic = await createTopic(clean);
    const attempts = new Map<string, number>();
    const consumer = await connectConsumer(clean, { groupId: unique('billing'), maxWaitTimeInMs: 50 });
    await consumer.subscribe({ topic, fromBeginning: true });
    const eachMessage = async ({ partition, message: { offset, value } }: EachMessagePayload) => {
      const attempt = (attempts.get(offset) ?? 0) + 1;
      attempts.set(offset, attempt);
      if (String(value) === 'bad' && attempt < 5) consumer.seek({ topic, partition, offset });
      else await consumer.commitOffsets([{ topic, partition, offset: String(Number(offset) + 1) }]);
    };
    await consumer.run({ autoCommit: false, eachMessage });
    const { code, stdout } = await publish(topic, 'good\nbad\ngood\nbad\nbad\ngood\n');
    assert.match(stdout, /Affected messages: at least 3\./);
    const [, command = '', expression = ''] = /To read them, run: eddy (.*) "(.*)"/.exec(stdout) ?? [];
    const messages = outputLines(await run([...command.split(' '), expression, '--format', 'json']));
    assert.deepEqual(
      messages.map((line) => JSON.parse(line).offset),
      [1, 3, 4],
    );
    assert.equal(code, 1);
  });

  it('prints no skip after a crash with several uncommitted messages, and reads them instead', async function () {
    if (!isEddy()) this.skip();
    const topic = await createTopic(clean);
    const groupId = unique('billing');
    const consumer = await connectConsumer(clean, { groupId, maxWaitTimeInMs: 50 });
    await consumer.subscribe({ topic, fromBeginning: true });
    const eachMessage = async ({ message: { value } }: EachMessagePayload) => {
      if (String(value) === 'bad') void consumer.disconnect();
    };
    await consumer.run({ autoCommit: false, eachMessage });
    assert.equal((await run(['wait', groupId])).code, 0);
    const { code, stdout } = await publish(topic, 'one\ntwo\nbad\n');
    const waited = await run(['wait', groupId, '--caught-up', '--timeout', '1s']);
    for (const text of [stdout, waited.stderr, (await run(['doctor'])).stderr]) {
      assert.ok(text.includes(`one of these messages: ${topic}, partition 0, offsets 0 to 2.`), text);
      assert.ok(text.includes(`eddy read ${topic} --partition 0 --from 0 --to 3`), text);
      assert.ok(!text.includes(`group reset ${groupId}`), text);
    }
    assert.equal(code, 1);
  });

  it('counts the dead letters of an unknown group, and prints the command that reads them', async function () {
    if (!isEddy()) this.skip();
    const [topic, producer] = [await createTopic(clean), await connectProducer(clean)];
    const dead = await createNamedTopic(`${topic}-dlq`);
    await consume(topic);
    await consume(topic, async ({ message: { value } }) => {
      if (String(value).startsWith('bad')) await producer.send({ topic: dead, messages: [{ value }] });
    });
    const { code, stdout } = await publish(topic, 'good\nbad 1\nbad 2\nfine\nbad 3\n');
    assert.match(stdout, /^Failed messages: at least 3\./m);
    const [, command = '', expression = ''] = /To read them, run: eddy (.*) "(.*)"/.exec(stdout) ?? [];
    const messages = outputLines(await run([...command.split(' '), expression, '--format', 'json']));
    assert.deepEqual(
      messages.map((line) => JSON.parse(line).value),
      ['bad 1', 'bad 2', 'bad 3'],
    );
    assert.equal(code, 1);
  });

  it('has an unknown outcome if a dead letter without an original is among linked ones', async function () {
    if (!isEddy()) this.skip();
    const [topic, producer] = [await createTopic(clean), await connectProducer(clean)];
    const dead = await createNamedTopic(`${topic}-dlt`);
    const headers = { 'dead-letter-topic': 'other', 'dead-letter-partition': '0', 'dead-letter-offset': '0' };
    const linked = Array.from({ length: 20 }, () => ({ value: 'x', headers }));
    // An old timestamp prevents a link by time.
    await consume(topic, () =>
      producer.send({ topic: dead, messages: [{ value: 'wrapped', timestamp: '1000' }, ...linked] }),
    );
    const { code, stdout } = await publish(topic, 'bad\n');
    assert.match(stdout, /^Outcome unknown: .*\n.* --from 0 /m);
    assert.equal(code, 1);
  });

  it("waits for a dead letter that is behind another producer's open transaction", async function () {
    if (!isEddy()) this.skip();
    const topic = await createTopic(clean);
    const { groupId } = await consumeWithDeadLetters(topic);
    const other = await connectProducer(clean, { transactionalId: unique('other'), idempotent: true });
    const transaction = await other.transaction();
    await transaction.send({ topic: `${topic}-dlt`, messages: [{ value: 'other' }] });
    const good = await publish(topic, 'good\n');
    const hidden = await publish(topic, 'bad\n', '--timeout', '2s');
    assert.deepEqual([good.code, hidden.code], [0, 1]);
    assert.match(hidden.stdout, /^Outcome unknown: .*\n.* --from 1 /m);
    const revealed = publish(topic, 'bad\n', '--timeout', '1h');
    await eventually('the commit', async () => {
      const { partitions } = await openClient(clean).describeGroup(groupId);
      return partitions[0]?.committed === 3 || undefined;
    });
    await transaction.abort();
    assert.equal(outputLines(await revealed)[1], `${groupId} failed: no stock`);
  });

  it('finds one failure in the middle of a large input', async function () {
    if (!isEddy()) this.skip();
    const topic = await createTopic(clean, 3);
    await consumeWithDeadLetters(topic);
    const half = 'good\n'.repeat(600);
    const { code, stdout, stderr } = await publish(topic, `${half}bad\n${half}`);
    assert.match(
      stdout,
      /failed: no stock\n {2}Committed: 1,201 of 1,201\.\n {2}Failed messages: at least 1\./,
    );
    assert.match(stderr, /followed 1,201 messages by/);
    assert.equal(code, 1);
  });

  it('follows a retry copy without headers to the dead letter that appears after the commit', async function () {
    if (!isEddy()) this.skip();
    const [topic, producer] = [await createTopic(clean), await connectProducer(clean)];
    const [retries, dead] = [
      await createNamedTopic(`${topic}-retry`),
      await createNamedTopic(`${topic}-dlt`),
    ];
    const { groupId } = await consume(topic, ({ message: { value } }) =>
      producer.send({ topic: retries, messages: [{ value }] }),
    );
    const client = openClient(clean);
    await consume(retries, async ({ message: { value, offset } }) => {
      await eventually('the commit of the original', async () => {
        const { partitions } = await client.describeGroup(groupId);
        return (partitions[0]?.committed ?? 0) > Number(offset) || undefined;
      });
      if (String(value) === 'bad') await producer.send({ topic: dead, messages: [{ value }] });
    });
    const failed = await publish(topic, 'bad\n');
    assert.equal(outputLines(failed)[1], `${groupId} failed`);
    const retried = await publish(topic, 'flaky\n');
    assert.ok(
      retried.stdout.includes(`Outcome unknown: this message or another one was forwarded to ${retries}.`),
      retried.stdout,
    );
    assert.deepEqual([failed.code, retried.code], [1, 1]);
  });
});

describe('a group that does not exist', () => {
  const clean = cleanUp();

  it('gets the suggestion of a group with a suffix, or with a similar name', async () => {
    const [topic, name] = [await createTopic(clean), unique('billing')];
    for (const suffix of ['-client', '-server'])
      await openClient(clean).admin.alterGroupOffsets(name + suffix, [{ topic, partition: 0, offset: 0 }]);
    for (const args of [
      ['wait', name, '--timeout', '0s'],
      ['group', 'describe', name],
      ['groups', `${name}-sevrer`],
      ['group', 'reset', name, '--topic', topic, '--to', 'earliest'],
    ]) {
      const { code, stderr } = await run(args);
      assert.ok(code !== 0 && stderr.includes(`Did you mean ${name}-server?`), stderr);
    }
    assert.equal((await openClient(clean).describeGroup(name)).state, 'Dead');
    assert.doesNotMatch((await run(['wait', `${name}-client`, '--timeout', '0s'])).stderr, /Did you mean/);
  });
});
