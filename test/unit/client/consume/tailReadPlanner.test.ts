/** Tests finding the newest records in partitions with offset gaps and very different timestamps. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { TailReadPlanner } from '../../../../src/client/consume/tailReadPlanner.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { byAge } from '../../../../src/formats/messages/recordList.ts';
import { scaleRuns } from '../../../shortRun.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

interface Log {
  readonly records: readonly StoredRecord[];
  readonly end: number;
}

/** Creates a log with a record at each of the `offsets`. By default, the timestamp equals the offset. */
function log(
  partition: number,
  offsets: readonly number[],
  end: number,
  time = (offset: number) => offset,
): Log {
  return {
    records: offsets.map((offset) => record(offset, { partition, timestamp: time(offset) })),
    end,
  };
}

const sequence = (count: number, from = 0): number[] =>
  Array.from({ length: count }, (_, index) => from + index);

/** Runs a plan to completion. */
function runPlan(count: number, logs: readonly Log[], stable?: number) {
  const partitions = logs.map(({ end }, partition) => ({
    partition,
    low: 0,
    end,
    lastStableOffset: stable ?? end,
  }));
  const plan = new TailReadPlanner(count, partitions);
  const read: StoredRecord[] = [];
  const rounds: number[] = [];
  for (let ranges = plan.next(); ranges.length > 0; ranges = plan.next()) {
    const fetched = ranges.flatMap(({ partition, offset, until }) =>
      (logs[partition]?.records ?? []).filter((stored) => stored.offset >= offset && stored.offset < until),
    );
    read.push(...fetched);
    rounds.push(fetched.length);
    plan.addResults(fetched);
  }
  return { read, rounds, selected: byAge(read).slice(-count) };
}

describe('TailReadPlanner', () => {
  it('reads the last records of a single partition in one round', () => {
    const { selected, rounds } = runPlan(100, [log(0, sequence(1_000), 1_000, () => 7)]);
    assert.deepEqual([rounds, selected[0]?.offset, selected.length], [[100], 900, 100]);
  });

  it('reads all records in one round if only one of fifty partitions has any', () => {
    const logs = sequence(50).map((partition) =>
      log(partition, partition === 7 ? sequence(1_000) : [], partition === 7 ? 1_000 : 0),
    );
    assert.deepEqual(runPlan(5_000, logs).rounds, [1_000]);
  });

  it('selects the records of the busy partition if the others have long been idle', () => {
    const logs = sequence(50).map((partition) =>
      partition === 7
        ? log(7, sequence(20_000), 20_000, (offset) => 1e9 + offset)
        : log(partition, sequence(500), 500),
    );
    const { selected, read, rounds } = runPlan(5_000, logs);
    assert.equal(selected.length, 5_000);
    assert.ok(selected.every(({ partition }) => partition === 7));
    assert.ok(read.length < 13_000 && rounds.length <= 3, `${read.length} in ${rounds.length} rounds`);
  });

  it('finds records across long offset gaps without reading any twice', () => {
    const offsets = [...sequence(100), ...sequence(3, 999_000)];
    const { selected, read, rounds } = runPlan(50, [log(0, offsets, 1_000_000)]);
    assert.equal(selected.length, 50);
    assert.equal(new Set(read).size, read.length);
    assert.ok(rounds.length < 10, `${rounds.length} rounds`);
    assert.equal(runPlan(500, [log(0, offsets, 1_000_000)]).selected.length, 103);
  });

  it('reads past the last stable offset and stops after an empty result', () => {
    const plan = new TailReadPlanner(10, [{ partition: 0, low: 0, end: 100, lastStableOffset: 95 }]);
    assert.deepEqual(plan.next(), [{ partition: 0, offset: 90, until: 100 }]);
    const long = new TailReadPlanner(10, [{ partition: 0, low: 0, end: 100, lastStableOffset: 50 }]);
    assert.deepEqual(long.next(), [{ partition: 0, offset: 90, until: 100 }]);
    long.addResults([]);
    assert.deepEqual(long.next(), []);
  });

  it('uses shorter ranges after shrink()', () => {
    const plan = new TailReadPlanner(100, [
      { partition: 0, low: 0, end: 100_000, lastStableOffset: 100_000 },
    ]);
    plan.next();
    plan.addResults([]);
    const [long] = plan.next();
    assert.deepEqual(long, { partition: 0, offset: 99_100, until: 99_900 });
    plan.shrink();
    const [short] = plan.next();
    assert.equal(short?.until, 99_900);
    assert.ok((short?.offset ?? 0) > 99_800);
  });

  it('returns exactly the newest records, up to the requested count', async () => {
    const partition = fc.record({
      gaps: fc.array(fc.integer({ min: 1, max: 400 }), { maxLength: 60, size: 'max' }),
      pace: fc.integer({ min: 0, max: 1_000 }),
    });
    await fc.assert(
      fc.property(
        fc.array(partition, { minLength: 1, maxLength: 6 }),
        fc.integer({ min: 1, max: 80 }),
        (specs, count) => {
          const logs = specs.map(({ gaps, pace }, index) => {
            let offset = -1;
            const offsets = gaps.map((gap) => (offset += gap));
            return log(
              index,
              offsets,
              offset + 1,
              (recordOffset) => 1_000_000 - (offset - recordOffset) * pace,
            );
          });
          const all = byAge(logs.flatMap(({ records }) => records));
          const { selected } = runPlan(count, logs);
          assert.equal(selected.length, Math.min(count, all.length));
          const times = (records: readonly StoredRecord[]) => records.map(({ timestamp }) => timestamp);
          assert.deepEqual(times(selected), times(all.slice(-count)));
        },
      ),
      { numRuns: scaleRuns(500) },
    );
  });
});
