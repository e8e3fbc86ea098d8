import assert from 'node:assert/strict';
import type {
  GroupProgress,
  PartitionProgress,
} from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { judgeStalls } from '../../../../../src/cluster/diagnosis/progress/judgeStalls.ts';

function judge(...changes: readonly Partial<PartitionProgress>[]): readonly string[] {
  const partitions: readonly Partial<PartitionProgress>[] = changes.map((change, partition) => ({
    topic: 'orders',
    partition,
    next: 4,
    status: 'retrying',
    ...change,
  }));
  return judgeStalls({ progress: { partitions } as GroupProgress }).map(({ stall }) => stall.state);
}

describe('judgeStalls', () => {
  it('finds a stall in a retry and in an overdue commit', () => {
    assert.deepEqual(judge({}), ['stuck']);
    assert.deepEqual(judge({ status: 'not-committing' }), ['stuck']);
  });

  it('ignores a partition that is being read, and a slow batch', () => {
    const fact = { type: 'slowOrBlocked', count: 5, isReceived: true, isOverdue: true } as const;
    assert.deepEqual(judge({ status: 'reading' }, { status: 'not-committing', fact }), []);
  });

  it('blames only the oldest message of a topic', () => {
    const states = judge(
      { oldestAgeMs: 60_000 },
      { oldestAgeMs: 20_000 },
      { topic: 'refunds', oldestAgeMs: 20_000 },
    );
    assert.deepEqual(states, ['stuck', 'stuckEarlier', 'stuck']);
  });
});
