/** Tests the conclusions from a series of commits: the committers and the interval. */
import assert from 'node:assert/strict';
import { CommitHistory } from '../../../../../src/cluster/diagnosis/progress/commitHistory.ts';
import { CommitInterval } from '../../../../../src/cluster/diagnosis/progress/commitInterval.ts';

describe('CommitHistory', () => {
  /** Each commit has its index as offset and as time. */
  function commitFrom(...connectionIds: readonly (number | undefined)[]): CommitHistory {
    const history = new CommitHistory();
    for (const [index, connectionId] of connectionIds.entries()) history.add(index, index, connectionId);
    return history;
  }

  it('knows the offset only after the last of the consecutive commits of a connection', () => {
    const history = commitFrom(1, undefined, undefined, 2, 2);
    assert.deepEqual(
      [0, 1, 2, 3, 4].map((at) => history.findOffsetAt(at)),
      [undefined, 1, 2, undefined, 4],
    );
  });

  it('reports connections that commit in turn, for 30 seconds', () => {
    const history = commitFrom(9, 1, 2, 2, 1);
    assert.deepEqual(
      [30_003, 30_004].map((now) => history.hasSeveralCommitters(now)),
      [true, false],
    );
  });

  it('does not take restarts or offset resets for several committers', () => {
    for (const ids of [[], [1, 1, 1], [1, 2, 3], [1, undefined, 1], [undefined, 1]])
      assert.equal(commitFrom(...ids).hasSeveralCommitters(3), false, String(ids));
  });
});

describe('CommitInterval', () => {
  let interval: CommitInterval;
  beforeEach(() => {
    interval = new CommitInterval();
  });

  function add(at: number, ownedMs: number, messageAgeMs?: number): number {
    const wait = {
      from: 0,
      since: at - 1,
      initialMembers: [],
      ownedAt: 0,
      pausedMs: 0,
      updatedAt: 0,
      restarts: 0,
    };
    interval.add({ ...wait, ownedMs, messageAgeMs }, at);
    return interval.durationMs;
  }

  it('uses the age of the message only for the first wait', () => {
    assert.deepEqual([add(1, 10, 50), add(2, 10, 90)], [50, 50]);
  });

  it('ignores waits and ages above five minutes', () => {
    assert.deepEqual([add(1, 300_001), add(2, 10, 300_001), add(3, 300_000)], [0, 10, 300_000]);
  });

  it('is the longest wait of the last eight commits, each of which can cover many partitions', () => {
    for (const ownedMs of [20, 90, 30]) add(0, ownedMs);
    assert.deepEqual(
      [1, 2, 3, 4, 5, 6, 7, 8].map((at) => add(at, 10)),
      [90, 90, 90, 90, 90, 90, 90, 10],
    );
  });
});
