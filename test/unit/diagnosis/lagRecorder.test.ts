import assert from 'node:assert/strict';
import { buildLagPoints } from '../../../src/dashboard/groups/rates.ts';
import { toLagSamples } from '../../../src/dashboard/groups/toLagSamples.ts';
import { type LagMeasurement, LagRecorder } from '../../../src/diagnosis/lag/lagRecorder.ts';
import { historySpanMs } from '../../../src/diagnosis/lag/lagSeries.ts';
import type { PartitionProgress } from '../../../src/diagnosis/progress/groupProgress.ts';

const topic = 'orders';

/** The groups have committed offset 0. The first message of each partition has the timestamp 0. */
function measure(second: number, ends: readonly number[], groupIds = ['billing']): LagMeasurement {
  const at = second * 1_000;
  const partitions = ends.map(
    (waiting, partition) => ({ topic, partition, waiting, oldestAgeMs: at }) as PartitionProgress,
  );
  const offsets = ends.map((_, partition) => ({ topic, partition, offset: 0 }));
  return {
    at,
    aheadMs: 0,
    source: {
      now: at,
      countPartitions: () => ends.length,
      getRange: ({ partition }) => ({ start: 0, end: ends[partition] ?? 0, lastStable: 0 }),
    },
    groups: groupIds.map((groupId) => ({ groupId, offsets })),
    progress: groupIds.map((groupId) => ({ groupId, partitions })),
  };
}

function readPoints(recorder: LagRecorder, second: number, groupId = 'billing') {
  const now = second * 1_000;
  return buildLagPoints(toLagSamples(recorder.read(groupId, topic, historySpanMs, now), now), -1);
}

function readTotals(...args: Parameters<typeof readPoints>): readonly (number | null)[] {
  return readPoints(...args).map(({ total }) => total);
}

describe('LagRecorder', () => {
  it('stores an idle time as one period, in which the oldest message gets older', () => {
    const recorder = new LagRecorder();
    for (const second of [1, 2]) recorder.record(measure(second, [5]));
    recorder.confirm(3_000);
    recorder.record(measure(4, [8]));
    assert.equal(recorder.read('billing', topic, historySpanMs, 4_000).length, 2);
    assert.deepEqual(readTotals(recorder, 4), [5, 5, 5, 8]);
    assert.deepEqual(
      readPoints(recorder, 4).flatMap(({ ages }) => ages),
      [1_000, 2_000, 3_000, 4_000],
    );
  });

  it('returns every second of the last 15 minutes', () => {
    const recorder = new LagRecorder();
    for (let second = 1; second <= 2_000; second++) recorder.record(measure(second, [second]));
    assert.deepEqual(
      readTotals(recorder, 2_000),
      Array.from({ length: 901 }, (_, index) => 1_100 + index),
    );
  });

  it('has unknown lag while a group is missing, and retains the lag when a topic grows', () => {
    const recorder = new LagRecorder();
    for (const item of [measure(1, [5]), measure(2, [5], []), measure(3, [5, 1])]) recorder.record(item);
    assert.deepEqual(readTotals(recorder, 3), [5, null, 6]);
  });

  it('starts again if the clock is set back or the topic is deleted', () => {
    const recorder = new LagRecorder();
    for (const item of [measure(9, [5]), measure(3, [6])]) recorder.record(item);
    assert.deepEqual(readTotals(recorder, 3), [6]);
    recorder.deleteTopic(topic);
    assert.deepEqual(readTotals(recorder, 3), []);
  });

  it('lowers the resolution at its limit, and returns only measured values', () => {
    const recorder = new LagRecorder(12_000);
    const groupIds = ['billing', 'shipping', 'audit'];
    for (let second = 1; second <= 900; second++) recorder.record(measure(second, [second], groupIds));
    for (const groupId of groupIds) {
      const [first, ...points] = readPoints(recorder, 900, groupId);
      assert.deepEqual([first?.total, points.at(-1)?.total], [1, 900]);
      assert.ok(points.length > 20 && points.length < 70, `${points.length} points`);
      for (const { at, total, produced, isConnected } of points)
        assert.deepEqual([total, produced, isConnected], [at / 1_000, 1, true]);
    }
  });

  it('drops a missing group first if there are too many groups', () => {
    const recorder = new LagRecorder(1_600);
    recorder.record(measure(1, [5], ['old', 'billing']));
    recorder.record(measure(2, [5], ['billing', 'new']));
    assert.deepEqual(
      ['old', 'billing', 'new'].map((id) => readTotals(recorder, 2, id)),
      [[], [5, 5], [5]],
    );
  });
});
