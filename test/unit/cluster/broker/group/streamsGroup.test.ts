/** Tests Streams groups (KIP-1071): joining, task assignment, revocation, fencing and failover. */
import assert from 'node:assert/strict';
import { groupId, ShardHarness } from './shardHarness.ts';
import { FakeTopics, settle, streamsOptions, TestStreamThread, wordCount } from './streamsHarness.ts';

const allTasks = ['0_0', '0_1', '1_0', '1_1'];

const getGroupState = ({ harness }: TestStreamThread): string => {
  const options = { includeAuthorizedOperations: false, includeTopologyDescription: false };
  return harness.shard.describeStreamsGroup(groupId, options).groupState;
};

describe('Streams group', () => {
  it('creates internal topics and then assigns tasks', () => {
    const topics = new FakeTopics({ words: 2 });
    const thread = new TestStreamThread(new ShardHarness(streamsOptions(topics)), 'a');
    assert.deepEqual(thread.active, []);
    assert.equal(getGroupState(thread), 'NotReady');
    assert.deepEqual(
      topics.created.map(({ name, numPartitions }) => [name, numPartitions]),
      [
        ['by-word', 2],
        ['counts', 2],
      ],
    );
    thread.heartbeat();
    assert.deepEqual(thread.active, allTasks);
    assert.equal(getGroupState(thread), 'Stable');
  });

  it('assigns tasks after the initial rebalance delay', () => {
    const topics = new FakeTopics({ words: 2, 'by-word': 2, counts: 2 });
    const harness = new ShardHarness(
      streamsOptions(topics, { 'streams.initial.rebalance.delay.ms': '3000' }),
    );
    const threads = [new TestStreamThread(harness, 'a'), new TestStreamThread(harness, 'b')];
    const [first, second] = threads as [TestStreamThread, TestStreamThread];
    assert.match(first.response?.status?.[0]?.statusDetail ?? '', /initial rebalance delay/);
    harness.advance(3_000);
    first.heartbeat();
    second.heartbeat();
    assert.deepEqual([first.active.length, second.active.length], [2, 2], 'nothing had to move');
  });

  it('respects the assignment interval', () => {
    const topics = new FakeTopics({ words: 2, 'by-word': 2, counts: 2 });
    const harness = new ShardHarness(streamsOptions(topics, { 'streams.assignment.interval.ms': '1000' }));
    const first = new TestStreamThread(harness, 'a');
    const second = new TestStreamThread(harness, 'b');
    assert.match(second.response?.status?.[0]?.statusDetail ?? '', /assignment interval/);
    harness.advance(1_000);
    settle(first, second);
    assert.deepEqual([first.active.length, second.active.length], [2, 2]);
  });

  it('reassigns when a topic gets more partitions', () => {
    const topics = new FakeTopics({ words: 2, 'by-word': 2, counts: 2 });
    const thread = new TestStreamThread(new ShardHarness(streamsOptions(topics)), 'a');
    topics.counts.set('words', 3);
    thread.heartbeat();
    assert.equal(thread.response?.status?.[0]?.statusCode, 2, 'the internal topics have too few partitions');
    for (const name of ['by-word', 'counts']) topics.counts.set(name, 3);
    thread.heartbeat();
    assert.deepEqual(thread.active, ['0_0', '0_1', '0_2', '1_0', '1_1', '1_2']);
  });

  it('removes members that time out or do not revoke tasks in time', () => {
    const topics = new FakeTopics({ words: 2, 'by-word': 2, counts: 2 });
    const harness = new ShardHarness(streamsOptions(topics));
    const silent = new TestStreamThread(harness, 'a');
    const nonRevoking = new TestStreamThread(harness, 'b');
    settle(silent, nonRevoking);
    for (let round = 0; round < 10; round += 1) {
      nonRevoking.heartbeat();
      harness.advance(5_000);
    }
    nonRevoking.heartbeat();
    assert.deepEqual(nonRevoking.active, allTasks);
    const third = new TestStreamThread(harness, 'c');
    nonRevoking.skipsAcknowledgement = true;
    for (let round = 0; round < 13; round += 1) {
      nonRevoking.heartbeat();
      third.heartbeat();
      harness.advance(5_000);
    }
    assert.equal(nonRevoking.error, 'UNKNOWN_MEMBER_ID');
    assert.deepEqual(third.active, allTasks);
  });

  it('continues unchanged after a coordinator failover', () => {
    const topics = new FakeTopics({ words: 2, 'by-word': 2, counts: 2 });
    const options = streamsOptions(topics, { 'streams.num.standby.replicas': '1' });
    const harness = new ShardHarness(options);
    const threads = [new TestStreamThread(harness, 'a'), new TestStreamThread(harness, 'b')];
    settle(...threads);
    const before = threads.map(({ epoch, active, standby }) => ({ epoch, active, standby }));
    const next = harness.restart(options);
    for (const thread of threads) thread.harness = next;
    settle(...threads);
    assert.deepEqual(
      threads.map(({ epoch, active, standby }) => ({ epoch, active, standby })),
      before,
    );
  });

  it('rolls back a change if the append fails', () => {
    const topics = new FakeTopics({ words: 2, 'by-word': 2, counts: 2 });
    const harness = new ShardHarness(streamsOptions(topics));
    harness.appendErrorCode = 19;
    const thread = new TestStreamThread(harness, 'a');
    assert.equal(thread.error, 'COORDINATOR_NOT_AVAILABLE');
    assert.deepEqual(harness.shard.listGroups({ states: [], types: [] }), []);
    harness.appendErrorCode = 0;
    thread.heartbeat({ topology: wordCount, rebalanceTimeoutMs: 1 });
    assert.deepEqual(thread.active, allTasks);
  });

  it('resends the assignment after a lost response', () => {
    const topics = new FakeTopics({ words: 2, 'by-word': 2, counts: 2 });
    const harness = new ShardHarness(streamsOptions(topics));
    const first = new TestStreamThread(harness, 'a');
    const second = new TestStreamThread(harness, 'b');
    first.heartbeat();
    const { epoch } = first;
    const owned = { activeTasks: first.response?.activeTasks ?? [], standbyTasks: [], warmupTasks: [] };
    first.heartbeat();
    assert.ok(first.epoch > epoch);
    first.heartbeat({ memberEpoch: epoch, ...owned });
    assert.deepEqual([first.error, first.response?.activeTasks], ['NONE', owned.activeTasks]);
    settle(first, second);
    assert.equal(getGroupState(first), 'Stable');
  });

  it('rejects a topology change in an existing group', () => {
    const topics = new FakeTopics({ words: 2, 'by-word': 2, counts: 2 });
    const harness = new ShardHarness(streamsOptions(topics));
    const first = new TestStreamThread(harness, 'a');
    const [reading] = wordCount.subtopologies;
    assert.ok(reading);
    const other = { epoch: 0, subtopologies: [{ ...reading, repartitionSinkTopics: [] }] };
    const second = new TestStreamThread(harness, 'b', { topology: other });
    assert.deepEqual(
      [second.error, second.response?.errorMessage],
      ['INVALID_REQUEST', 'Topology updates are not supported yet.'],
    );
    const swapped = { ...wordCount, subtopologies: wordCount.subtopologies.toReversed() };
    assert.equal(new TestStreamThread(harness, 'c', { topology: swapped }).error, 'NONE');
    first.leave();
  });

  it('rejects unknown tasks and duplicate task offsets', () => {
    const topics = new FakeTopics({ words: 2, 'by-word': 2, counts: 2 });
    const thread = new TestStreamThread(new ShardHarness(streamsOptions(topics)), 'a');
    const reportTask = (subtopologyId: string, partition: number) =>
      thread.heartbeat({ activeTasks: [{ subtopologyId, partitions: [partition] }] });
    reportTask('9', 0);
    assert.equal(thread.response?.errorMessage, 'Subtopology 9 does not exist in the topology.');
    reportTask('1', 2);
    assert.match(thread.response?.errorMessage ?? '', /^Task 2 for subtopology 1 is invalid/);
    const offset = { subtopologyId: '1', partition: 0, offset: 5 };
    thread.heartbeat({ taskOffsets: [offset, offset] });
    assert.equal(thread.error, 'INVALID_REQUEST');
  });
});
