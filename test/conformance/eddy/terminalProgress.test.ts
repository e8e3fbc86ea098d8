/** The `wait` and `groups` commands with a real consumer. */
import assert from 'node:assert/strict';
import kafkajs, { type PartitionAssigner } from 'kafkajs';
import { ProgressReader } from '../../../src/client/diagnosis/progressReader.ts';
import { isEddy } from '../cluster.ts';
import { connectConsumer, connectProducer, createTopic } from '../kafkajs/clients.ts';
import { startMember } from '../kafkajs/startMember.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { bytes, openClient } from './clients.ts';
import { PersistentCluster } from './persistentCluster.ts';
import { run } from './terminal.ts';

const silentSuccess = { code: 0, stdout: '', stderr: '' };

describe('the progress of a group on the command line', () => {
  const clean = cleanUp();

  async function readRow(group: string) {
    return JSON.parse((await run(['groups', group, '--format', 'json'])).stdout);
  }

  it('counts neither transaction markers nor aborted messages', async () => {
    const [topic, groupId] = [await createTopic(clean), unique('billing')];
    const client = openClient(clean);
    const producer = await connectProducer(clean, { transactionalId: unique('shop'), idempotent: true });
    for (const ending of ['commit', 'abort', 'commit'] as const) {
      await eventually('a transaction', async () => {
        const transaction = await producer.transaction();
        await transaction.send({ topic, messages: [{ value: 'a' }, { value: 'b' }] });
        await transaction[ending]();
        return true;
      });
    }
    await eventually(
      'the last marker',
      async () => (await client.offsets([topic]))[0]?.high === 9 || undefined,
    );
    await client.admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset: 0 }]);
    const stopped = await readRow(groupId);
    assert.deepEqual([stopped.lag, stopped.waiting, stopped.status], [9, 4, 'stopped']);

    const consumer = await connectConsumer(clean, { groupId });
    await consumer.subscribe({ topic });
    await consumer.run({ autoCommit: false, eachMessage: async () => {} });
    assert.deepEqual(await run(['wait', groupId]), silentSuccess);
    const behind = await run(['wait', groupId, '--caught-up', '--timeout', '300ms']);
    assert.deepEqual([behind.code, behind.stdout], [1, '']);
    assert.match(behind.stderr, /did not catch up within 300ms\..*-0 \(lag 4\)/);

    // Most clients commit the offset after the last message, which is that of the marker.
    await consumer.commitOffsets([{ topic, partition: 0, offset: '8' }]);
    assert.deepEqual(await run(['wait', groupId, '--caught-up']), silentSuccess);
    const { lag, waiting, position, status, note } = await readRow(groupId);
    assert.deepEqual([lag, waiting, position, status, note], [1, 0, isEddy() ? 9 : null, 'caught-up', null]);
  });

  it('counts the messages that wait behind an open transaction', async () => {
    const [topic, groupId] = [await createTopic(clean), unique('billing')];
    const client = openClient(clean);
    const producer = await connectProducer(clean, { transactionalId: unique('shop'), idempotent: true });
    const transaction = await eventually('a transaction', async () => {
      const started = await producer.transaction();
      await started.send({ topic, messages: [{ value: 'open' }] });
      return started;
    });
    await client.produce(Array.from({ length: 25 }, () => ({ topic, value: bytes('a') })));
    await client.admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset: 0 }]);
    const { waiting, approximate } = await readRow(groupId);
    assert.deepEqual([waiting, approximate], [25, !isEddy()]);
    const [counted] = await new ProgressReader(client).countMessages(await client.offsets([topic]));
    assert.equal(counted?.count, isEddy() ? 25 : 26);

    await transaction.commit();
    await eventually('the commit', async () => (await readRow(groupId)).waiting === 26 || undefined);
  });

  it('is caught up for a latest consumer with nothing to read, if the cluster reports its start', async () => {
    const [topic, groupId] = [await createTopic(clean), unique('billing')];
    await openClient(clean).produce([{ topic, value: bytes('a') }]);
    const consumer = await connectConsumer(clean, { groupId });
    await consumer.subscribe({ topic, fromBeginning: false });
    await consumer.run({ eachMessage: async () => {} });
    const { code, stderr } = await run([
      'wait',
      groupId,
      '--caught-up',
      '--timeout',
      isEddy() ? '30s' : '1s',
    ]);
    assert.equal(code, isEddy() ? 0 : 1, stderr);
    assert.match(stderr, isEddy() ? /^$/ : /Kafka does not report where a consumer reads/);
  });

  it('has not caught up while a subscribed partition with messages has no owner', async () => {
    const [topic, groupId] = [await createTopic(clean), unique('billing')];
    const other = await createTopic(clean);
    const assignOneTopic: PartitionAssigner = (context) => {
      const assigner = kafkajs.PartitionAssigners.roundRobin(context);
      return { ...assigner, assign: (group) => assigner.assign({ ...group, topics: [topic] }) };
    };
    const consumer = await connectConsumer(clean, { groupId, partitionAssigners: [assignOneTopic] });
    await consumer.subscribe({ topics: [topic, other] });
    await consumer.run({ eachMessage: async () => {} });
    assert.deepEqual(await run(['wait', groupId, '--caught-up']), silentSuccess);

    await openClient(clean).produce([{ topic: other, value: bytes('a') }]);
    const { code, stderr } = await run(['wait', groupId, '--caught-up', '--timeout', '0s']);
    assert.equal(code, 1);
    assert.ok(stderr.includes(`${other}-0: No member of the group reads this partition.`), stderr);
  });

  it('pipes the lag of a group that has stopped without a commit', async function () {
    // Kafka retains nothing about such a partition.
    if (!isEddy()) this.skip();
    const [topic, groupId] = [await createTopic(clean), unique('billing')];
    await openClient(clean).produce([{ topic, value: bytes('a') }]);
    const consumer = await connectConsumer(clean, { groupId });
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ autoCommit: false, eachMessage: async () => {} });
    assert.deepEqual(await run(['wait', groupId]), silentSuccess);
    await consumer.disconnect();

    assert.equal((await run(['groups', groupId])).stdout, `${groupId}\tEmpty\t${topic}\t0\t-\t1\t1\t0\t-\n`);
    const { stdout } = await run(['group', 'describe', groupId]);
    assert.ok(stdout.endsWith(`${topic}\t0\t-\t1\t1\t-\n`), stdout);
    const { offsets } = JSON.parse((await run(['group', 'describe', groupId, '--format', 'json'])).stdout);
    assert.partialDeepStrictEqual(offsets, [{ topic, lag: null, waiting: 1, status: 'stopped' }]);
  });

  it('lists the offsets of a topic that the group no longer reads, without counting them', async () => {
    const [topic, oldTopic, groupId] = [
      await createTopic(clean),
      await createTopic(clean),
      unique('billing'),
    ];
    const client = openClient(clean);
    await client.produce([{ topic: oldTopic, value: bytes('a') }]);
    await client.admin.alterGroupOffsets(groupId, [{ topic: oldTopic, partition: 0, offset: 0 }]);
    const consumer = await connectConsumer(clean, { groupId });
    await consumer.subscribe({ topic });
    await consumer.run({ eachMessage: async () => {} });
    assert.deepEqual(await run(['wait', groupId, '--caught-up']), silentSuccess);

    const { stdout } = await run(['group', 'describe', groupId, '--format', 'json']);
    assert.partialDeepStrictEqual(JSON.parse(stdout), {
      status: 'caught-up',
      waiting: 0,
      offsets: [{ topic: oldTopic, lag: 1, status: 'unassigned', reason: 'unsubscribed' }],
    });
  });

  it('is stopped for a member that has ended while the cluster was down', async () => {
    const cluster = await PersistentCluster.start(clean);
    const [topic, groupId] = ['orders', 'billing'];
    const runOnCluster = (args: readonly string[], input?: string) =>
      run([...args, '--bootstrap-servers', cluster.servers.join(',')], input);
    await runOnCluster(['publish', topic], 'a\n');
    const kill = startMember(clean, { servers: cluster.servers, groupId, topic, sessionTimeoutMs: 120_000 });
    assert.deepEqual(await runOnCluster(['wait', groupId, '--caught-up']), silentSuccess);
    await kill();
    await cluster.stop('SIGTERM');
    await cluster.start();

    const { status, note } = JSON.parse(
      (await runOnCluster(['groups', groupId, '--format', 'json'])).stdout.split('\n')[0] ?? '',
    );
    assert.deepEqual(
      [status, note],
      ['stopped', 'Was a member before the cluster started, and has not connected since.'],
    );
  });

  it('exits with 1 for a group that does not exist, and with 2 for invalid arguments', async () => {
    const missing = await run(['wait', 'no-such-group', '--timeout', '0s']);
    assert.equal(missing.code, 1);
    assert.match(
      missing.stderr,
      /^eddy: the group "no-such-group" was not ready within 0s\. It does not exist/,
    );
    for (const args of [[], ['a', 'b'], ['a', '--timeout', '30'], ['a', '--timeout', '2h']])
      assert.equal((await run(['wait', ...args])).code, 2, args.join(' '));
  });
});
