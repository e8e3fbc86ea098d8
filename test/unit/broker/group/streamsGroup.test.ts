/**
 * Groups of Kafka Streams (KIP-1071): threads that join, share tasks, give them up, are fenced, and come
 * back.
 */
import assert from 'node:assert/strict';
import { groupId, ShardHarness } from './shardHarness.ts';
import { settle, streamsOptions, ThreadOnDesk, Topics, wordCount } from './streamsOnDesk.ts';

const allTasks = ['0_0', '0_1', '1_0', '1_1'];

const stateOf = ({ harness }: ThreadOnDesk): string => {
  const options = { includeAuthorizedOperations: false, includeTopologyDescription: false };
  return harness.shard.describeStreamsGroup(groupId, options).groupState;
};

describe('a group of Kafka Streams', () => {
  it('has its topics created, and then its tasks assigned', () => {
    const topics = new Topics({ words: 2 });
    const thread = new ThreadOnDesk(new ShardHarness(streamsOptions(topics)), 'a');
    assert.deepEqual(thread.active, []);
    assert.equal(stateOf(thread), 'NotReady');
    assert.deepEqual(
      topics.created.map(({ name, numPartitions }) => [name, numPartitions]),
      [
        ['by-word', 2],
        ['counts', 2],
      ],
    );
    thread.beat();
    assert.deepEqual(thread.active, allTasks);
    assert.equal(stateOf(thread), 'Stable');
  });

  it('waits for more members when it is new, and then assigns by itself', () => {
    const topics = new Topics({ words: 2, 'by-word': 2, counts: 2 });
    const harness = new ShardHarness(
      streamsOptions(topics, { 'streams.initial.rebalance.delay.ms': '3000' }),
    );
    const threads = [new ThreadOnDesk(harness, 'a'), new ThreadOnDesk(harness, 'b')];
    const [first, second] = threads as [ThreadOnDesk, ThreadOnDesk];
    assert.match(first.answer?.status?.[0]?.statusDetail ?? '', /initial rebalance delay/);
    harness.advance(3_000);
    first.beat();
    second.beat();
    assert.deepEqual([first.active.length, second.active.length], [2, 2], 'nothing had to move');
  });

  it('does not assign more often than it may', () => {
    const topics = new Topics({ words: 2, 'by-word': 2, counts: 2 });
    const harness = new ShardHarness(streamsOptions(topics, { 'streams.assignment.interval.ms': '1000' }));
    const first = new ThreadOnDesk(harness, 'a');
    const second = new ThreadOnDesk(harness, 'b');
    assert.match(second.answer?.status?.[0]?.statusDetail ?? '', /assignment interval/);
    harness.advance(1_000);
    settle(first, second);
    assert.deepEqual([first.active.length, second.active.length], [2, 2]);
  });

  it('assigns anew when a topic gets more partitions', () => {
    const topics = new Topics({ words: 2, 'by-word': 2, counts: 2 });
    const thread = new ThreadOnDesk(new ShardHarness(streamsOptions(topics)), 'a');
    topics.counts.set('words', 3);
    thread.beat();
    assert.equal(thread.answer?.status?.[0]?.statusCode, 2, 'the internal topics have too few partitions');
    for (const name of ['by-word', 'counts']) topics.counts.set(name, 3);
    thread.beat();
    assert.deepEqual(thread.active, ['0_0', '0_1', '0_2', '1_0', '1_1', '1_2']);
  });

  it('takes out who is not heard of, and who does not return tasks in time', () => {
    const topics = new Topics({ words: 2, 'by-word': 2, counts: 2 });
    const harness = new ShardHarness(streamsOptions(topics));
    const silent = new ThreadOnDesk(harness, 'a');
    const stubborn = new ThreadOnDesk(harness, 'b');
    settle(silent, stubborn);
    for (let round = 0; round < 10; round += 1) {
      stubborn.beat();
      harness.advance(5_000);
    }
    stubborn.beat();
    assert.deepEqual(stubborn.active, allTasks);
    const third = new ThreadOnDesk(harness, 'c');
    stubborn.answersOnly = true;
    for (let round = 0; round < 13; round += 1) {
      stubborn.beat();
      third.beat();
      harness.advance(5_000);
    }
    assert.equal(stubborn.error, 'UNKNOWN_MEMBER_ID');
    assert.deepEqual(third.active, allTasks);
  });

  it('is the same for the next coordinator', () => {
    const topics = new Topics({ words: 2, 'by-word': 2, counts: 2 });
    const options = streamsOptions(topics, { 'streams.num.standby.replicas': '1' });
    const harness = new ShardHarness(options);
    const threads = [new ThreadOnDesk(harness, 'a'), new ThreadOnDesk(harness, 'b')];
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

  it('leaves nothing behind that the log did not take', () => {
    const topics = new Topics({ words: 2, 'by-word': 2, counts: 2 });
    const harness = new ShardHarness(streamsOptions(topics));
    harness.refuses = 19;
    const thread = new ThreadOnDesk(harness, 'a');
    assert.equal(thread.error, 'COORDINATOR_NOT_AVAILABLE');
    assert.deepEqual(harness.shard.listGroups({ states: [], types: [] }), []);
    harness.refuses = 0;
    thread.beat({ topology: wordCount, rebalanceTimeoutMs: 1 });
    assert.deepEqual(thread.active, allTasks);
  });

  it('tells a member again what it may not have heard', () => {
    const topics = new Topics({ words: 2, 'by-word': 2, counts: 2 });
    const harness = new ShardHarness(streamsOptions(topics));
    const first = new ThreadOnDesk(harness, 'a');
    const second = new ThreadOnDesk(harness, 'b');
    first.beat();
    const { epoch } = first;
    const owned = { activeTasks: first.answer?.activeTasks ?? [], standbyTasks: [], warmupTasks: [] };
    first.beat();
    assert.ok(first.epoch > epoch);
    first.beat({ memberEpoch: epoch, ...owned });
    assert.deepEqual([first.error, first.answer?.activeTasks], ['NONE', owned.activeTasks]);
    settle(first, second);
    assert.equal(stateOf(first), 'Stable');
  });

  it('takes another topology only from a new group', () => {
    const topics = new Topics({ words: 2, 'by-word': 2, counts: 2 });
    const harness = new ShardHarness(streamsOptions(topics));
    const first = new ThreadOnDesk(harness, 'a');
    const [reading] = wordCount.subtopologies;
    assert.ok(reading);
    const other = { epoch: 0, subtopologies: [{ ...reading, repartitionSinkTopics: [] }] };
    const second = new ThreadOnDesk(harness, 'b', { topology: other });
    assert.deepEqual(
      [second.error, second.answer?.errorMessage],
      ['INVALID_REQUEST', 'Topology updates are not supported yet.'],
    );
    const swapped = { ...wordCount, subtopologies: wordCount.subtopologies.toReversed() };
    assert.equal(new ThreadOnDesk(harness, 'c', { topology: swapped }).error, 'NONE');
    first.leave();
  });

  it('refuses tasks that there are not, and offsets that are told twice', () => {
    const topics = new Topics({ words: 2, 'by-word': 2, counts: 2 });
    const thread = new ThreadOnDesk(new ShardHarness(streamsOptions(topics)), 'a');
    const own = (subtopologyId: string, partition: number) =>
      thread.beat({ activeTasks: [{ subtopologyId, partitions: [partition] }] });
    own('9', 0);
    assert.equal(thread.answer?.errorMessage, 'Subtopology 9 does not exist in the topology.');
    own('1', 2);
    assert.match(thread.answer?.errorMessage ?? '', /^Task 2 for subtopology 1 is invalid/);
    const offset = { subtopologyId: '1', partition: 0, offset: 5 };
    thread.beat({ taskOffsets: [offset, offset] });
    assert.equal(thread.error, 'INVALID_REQUEST');
  });
});
