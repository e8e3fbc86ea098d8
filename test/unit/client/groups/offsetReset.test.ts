/** Tests the target offsets of a reset, which must stay within the log. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import {
  describeMoveToEnd,
  planReset,
  type ResetPartition,
  type ResetTarget,
} from '../../../../src/client/groups/offsetReset.ts';

const partition: ResetPartition = { topic: 'a', partition: 0, low: 10, high: 100, committed: 40, atTime: 70 };
const planFor = (target: ResetTarget, change: Partial<ResetPartition> = {}) =>
  planReset([{ ...partition, ...change }], target)[0];

describe('planReset', () => {
  it('resets to the earliest or latest offset, a time, an offset or a shift', () => {
    assert.equal(planFor({ kind: 'earliest' })?.to, 10);
    assert.equal(planFor({ kind: 'latest' })?.to, 100);
    assert.equal(planFor({ kind: 'time', timestamp: 1 })?.to, 70);
    assert.equal(planFor({ kind: 'time', timestamp: 1 }, { atTime: undefined })?.to, 100);
    assert.equal(planFor({ kind: 'offset', offset: 55 })?.to, 55);
    assert.equal(planFor({ kind: 'shift', by: -5 })?.to, 35);
    assert.equal(planFor({ kind: 'shift', by: -5 }, { committed: undefined })?.to, 95);
  });

  it('flags a target that was clamped', () => {
    assert.deepEqual(planFor({ kind: 'offset', offset: 5 }), {
      topic: 'a',
      partition: 0,
      from: 40,
      to: 10,
      lag: 90,
      clamped: true,
    });
    assert.equal(planFor({ kind: 'shift', by: 1_000 })?.clamped, true);
    assert.equal(planFor({ kind: 'latest' })?.clamped, false);
  });

  it('keeps offsets in range and sorts by topic and partition', async () => {
    const partitions = fc.array(
      fc.record({
        topic: fc.constantFrom('a', 'b'),
        partition: fc.nat(5),
        low: fc.nat(50),
        high: fc.integer({ min: 50, max: 99 }),
        committed: fc.option(fc.nat(120), { nil: undefined }),
      }),
    );
    await fc.assert(
      fc.property(partitions, fc.integer({ min: -200, max: 200 }), (all, by) => {
        const rows = planReset(all, { kind: 'shift', by });
        assert.equal(rows.length, all.length);
        for (const row of rows) assert.ok(row.to >= 0 && row.to <= 99);
        const keys = rows.map((row) => `${row.topic}${row.partition}`);
        assert.deepEqual(keys, keys.toSorted());
      }),
    );
  });
});

describe('describeMoveToEnd', () => {
  const warn = (target: ResetTarget, ...changes: readonly Partial<ResetPartition>[]): string => {
    const partitions = changes.map((change) => ({ ...partition, atTime: undefined, ...change }));
    return describeMoveToEnd(partitions, target, englishLocalizer) ?? '';
  };

  it('reports the reason, and counts the unread messages that still exist', () => {
    assert.match(warn({ kind: 'offset', offset: 20_261_230 }, {}), /write 2026-12-30.*up to 60/);
    assert.match(warn({ kind: 'offset', offset: 20_269_999 }, { committed: 120 }), /end\. The.*no messages/);
    assert.match(warn({ kind: 'time', timestamp: 9e12 }, {}, { committed: undefined }), /future.*up to 150/);
    assert.match(warn({ kind: 'time', timestamp: 1 }, { committed: 0 }), /no message since.*up to 90/);
  });

  it('returns nothing if the end was requested, or one partition has the position', () => {
    assert.equal(warn({ kind: 'latest' }, {}), '');
    assert.equal(warn({ kind: 'offset', offset: 100 }, {}, { high: 50 }), '');
    assert.equal(warn({ kind: 'time', timestamp: 1 }, {}, { atTime: 70 }), '');
  });
});
