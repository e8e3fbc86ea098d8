/** Tests how the free disk space changes the limit. The sizes are in GiB. */
import assert from 'node:assert/strict';
import type { Disk } from '../../../../src/cluster/broker/disk.ts';
import { DiskBudget } from '../../../../src/cluster/broker/diskBudget.ts';

const gibibyte = 2 ** 30;

function createBudget(limit: number | undefined) {
  const log = { sizeBytes: 0 };
  const disk = { partitions: [{ topicId: 'a', partition: 0, log }] } as unknown as Disk;
  let freeBytes: number | undefined;
  let nowMs = 0;
  const options = { limitBytes: limit && limit * gibibyte, readFreeBytes: () => freeBytes };
  const budget = new DiskBudget(
    options,
    () => [disk, disk, disk],
    () => nowMs,
  );
  const measure = ({ stored, free }: { stored: number; free?: number }) => {
    log.sizeBytes = stored * gibibyte;
    freeBytes = free && free * gibibyte;
    nowMs += 1_000;
    budget.measureIfDue();
    return [budget.limitBytes && budget.limitBytes / gibibyte, budget.cause];
  };
  return { budget, measure };
}

describe('DiskBudget', () => {
  it('freezes the limit above the present size while less than 5 GiB are free', () => {
    const { measure } = createBudget(10);
    assert.deepEqual(measure({ stored: 3, free: 5 }), [10, 'diskLimit']);
    assert.deepEqual(measure({ stored: 3, free: 4.9 }), [3.125, 'freeSpace']);
    assert.deepEqual(measure({ stored: 2.9, free: 1 }), [3.125, 'freeSpace']);
    assert.deepEqual(measure({ stored: 3, free: 6 }), [10, 'diskLimit']);
  });

  it('allows 1 GiB on an almost full disk, but never more than the disk limit', () => {
    assert.deepEqual(createBudget(10).measure({ stored: 0, free: 4 }), [1, 'freeSpace']);
    assert.deepEqual(createBudget(0.5).measure({ stored: 0, free: 4 }), [0.5, 'diskLimit']);
  });

  it('ignores the free space if it is unknown, or if the memory limit applies', () => {
    assert.deepEqual(createBudget(10).measure({ stored: 3 }), [10, 'diskLimit']);
    assert.deepEqual(createBudget(undefined).measure({ stored: 3, free: 1 }), [undefined, undefined]);
  });

  it('divides the spare space among the replicas', () => {
    const { budget, measure } = createBudget(10);
    measure({ stored: 3, free: 11 });
    assert.equal(budget.estimateRoomBytes(), 2 * gibibyte);
  });
});
