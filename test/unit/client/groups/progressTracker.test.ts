import assert from 'node:assert/strict';
import { ProgressTracker } from '../../../../src/client/groups/progressTracker.ts';
import { FakeGroupService, topic } from './fakeGroupService.ts';

const messages = { topic, partitions: [{ partition: 0, first: 2, last: 2 }], at: 0 };

describe('ProgressTracker', () => {
  let service: FakeGroupService;
  let tracker: ProgressTracker;
  let now: number;

  beforeEach(() => {
    service = new FakeGroupService();
    now = 0;
    tracker = new ProgressTracker(service, () => now);
    tracker.add('send', messages);
  });

  /** Returns the state, the elapsed time and the next offset after an update at each time. */
  async function progressAt(...timesMs: readonly number[]) {
    for (now of timesMs) await tracker.update([service.group]);
    const { state, elapsedMs, next } = tracker.progress[0]?.groups[0] ?? {};
    return [state, elapsedMs, next?.offset];
  }

  it('retains the time at which it first observed the commit', async () => {
    assert.deepEqual(await progressAt(10), ['waiting', 10, undefined]);
    service.committed = 3;
    assert.deepEqual(await progressAt(40, 5_000), ['committed', 40, undefined]);
  });

  it('distinguishes a stall on the message from a stall on an earlier one', async () => {
    service.committed = 1;
    assert.deepEqual(await progressAt(0, 9_000), ['stuckEarlier', 9_000, 1]);
    service.committed = 2;
    assert.deepEqual(await progressAt(10_000), ['waiting', 10_000, undefined]);
    assert.deepEqual(await progressAt(19_000), ['stuck', 19_000, 2]);
  });

  it('reports a group without members as stopped, and a skip as skipped', async () => {
    service.clientId = undefined;
    assert.deepEqual(await progressAt(0, 60_000), ['stopped', 60_000, 2]);
    service.committed = 3;
    tracker.markSkipped('stock', { topic, partition: 0, offset: 2 });
    assert.equal((await progressAt(61_000))[0], 'skipped');
  });

  it('reports a group without an offset as stuck only on the first message of a partition', async () => {
    service.committed = undefined;
    assert.equal((await progressAt(0, 20_000))[0], 'noOffset');
    tracker.add('send', { ...messages, partitions: [{ partition: 0, first: 0, last: 0 }] });
    assert.deepEqual(await progressAt(21_000, 30_000), ['stuck', 30_000, 0]);
  });

  it('uses the start offset of a share group, and ignores an offset beyond the end', async () => {
    service.committed = 50;
    assert.equal((await progressAt(0))[0], 'waiting');
    Object.assign(service, { type: 'share', committed: 2 });
    assert.equal((await progressAt(0, 60_000))[0], 'waiting');
    service.committed = 3;
    assert.equal((await progressAt(61_000))[0], 'committed');
  });

  it('samples a group only until it has committed', async () => {
    await progressAt(0);
    await tracker.sample('send', [0, 0, 0, 0], new AbortController().signal, () => {
      service.committed = 3;
    });
    assert.equal(service.describes, 2);
  });

  it('limits the groups, the sends and the time', async () => {
    await tracker.update(
      Array.from({ length: 13 }, (_, index) => ({ ...service.group, groupId: `g${index}` })),
    );
    assert.deepEqual([tracker.progress[0]?.groups.length, tracker.progress[0]?.omittedGroups], [10, 3]);
    for (let index = 0; index < 25; index++) tracker.add(`${index}`, messages);
    assert.equal(tracker.progress.length, 20);
    await progressAt(0);
    assert.deepEqual(await progressAt(30 * 60_000), ['waiting', 0, undefined]);
    assert.equal(tracker.progress[0]?.isFollowed, false);
  });
});
