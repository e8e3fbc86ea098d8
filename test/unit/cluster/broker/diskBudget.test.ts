/** Tests how the free disk space limits topics. The sizes are in GiB. */
import assert from 'node:assert/strict';
import { DiskBudget } from '../../../../src/cluster/broker/diskBudget.ts';
import type { MeasuredTopic } from '../../../../src/cluster/broker/storedTopics.ts';

const gibibyte = 2 ** 30;

function measure(limit: number, free: number | undefined, stored = 3): DiskBudget {
  const options = { limitBytes: limit * gibibyte, readFreeBytes: () => free && free * gibibyte };
  const topic = { id: 'a', sizeBytes: stored * gibibyte } as MeasuredTopic;
  const budget = new DiskBudget(options, { nodeCount: 3, measure: () => [topic] }, () => 0);
  budget.measure();
  return budget;
}

function isGrowthLimited(budget: DiskBudget): boolean {
  budget.adjust('a', 100);
  budget.adjust('a', 100);
  return budget.getGrowthBytes('a') > 0;
}

describe('DiskBudget', () => {
  it('warns below 5 GiB', () => {
    assert.equal(measure(10, 5).lowFreeBytes, undefined);
    assert.equal(measure(10, 4.5).lowFreeBytes, 4.5 * gibibyte);
  });

  it('limits only large topics, and only below 2 GiB', () => {
    assert.equal(isGrowthLimited(measure(10, 2)), false);
    assert.equal(isGrowthLimited(measure(10, 1.9, 1)), true);
    assert.equal(isGrowthLimited(measure(10, 0.4, 0.04)), false);
  });

  it('limits a cluster below 1 GiB only if the disk is about to fill up', () => {
    assert.equal(isGrowthLimited(measure(10, 0.5, 0.99)), false);
    assert.equal(isGrowthLimited(measure(10, 0.49, 0.07)), true);
    assert.equal(measure(10, 1.25, 0).estimateRoomBytes(), gibibyte / 4);
  });

  it('detects a fast load before the next measurement', () => {
    let freeBytes = gibibyte;
    const options = { limitBytes: 10 * gibibyte, readFreeBytes: () => freeBytes };
    const budget = new DiskBudget(options, { nodeCount: 3, measure: () => [] }, () => 0);
    budget.measure();
    freeBytes = gibibyte / 4;
    budget.adjust('a', gibibyte / 4);
    assert.equal(isGrowthLimited(budget), true);
  });

  it('ignores the free space if it is unknown', () => {
    assert.equal(isGrowthLimited(measure(10, undefined)), false);
  });

  it('divides the spare space among the replicas', () => {
    assert.equal(measure(10, 8).estimateRoomBytes(), 2 * gibibyte);
    assert.equal(measure(10, 1.375).estimateRoomBytes(), gibibyte / 8);
  });
});
