/** `publish --wait` with real consumers, and the suggestions for a group that does not exist. */
import assert from 'node:assert/strict';
import type { EachMessagePayload } from 'kafkajs';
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
  const publish = (topic: string, input: string, ...options: readonly string[]) =>
    run(['publish', topic, '--wait', ...options], input);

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
    const letter = (await run([...command.split(' '), '--format', 'json'])).stdout;
    const resent = await publish(topic, letter, '--reset-retries');
    assert.match(resent.stdout, /failed: no stock\n.* --from 1 /);
    const withOldHeaders = await publish(topic, letter);
    assert.match(withOldHeaders.stderr, /a new failure can be missing.*--reset-retries/);
    assert.deepEqual([first.code, resent.code, withOldHeaders.code], [1, 1, 1]);
    assert.equal((await publish(topic, 'good\n')).code, 0);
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
      retried.stdout.includes(`may have failed, because ${retries} has a new message`),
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
