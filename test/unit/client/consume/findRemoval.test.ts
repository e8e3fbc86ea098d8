import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { findRemoval } from '../../../../src/client/consume/findRemoval.ts';
import { describeRemoval } from '../../../../src/cluster/diagnosis/describeRemoval.ts';
import type { RemovalCause } from '../../../../src/cluster/removalCause.ts';

function explain(...ranges: [low: number, high: number, cause?: RemovalCause][]): string | undefined {
  const partitions = ranges.map(([low, high, cause], partition) => {
    const removal = { cause, hasSeedFiles: cause !== undefined };
    return { topic: 'orders', partition, low, high, count: high - low, isApproximate: false, removal };
  });
  const removal = findRemoval(partitions, partitions);
  return removal && describeRemoval(removal, englishLocalizer);
}

describe('findRemoval', () => {
  it('ignores an unused topic, and one that still has messages', () => {
    assert.equal(explain([0, 0]), undefined);
    assert.equal(explain([3, 3], [1, 2]), undefined);
  });

  it('names a cause only if it applies to every emptied partition', () => {
    assert.match(explain([0, 0], [3, 3, 'retention.bytes']) ?? '', /retention\.bytes.*apply --seed/);
    assert.equal(explain([1, 1], [3, 3, 'retention.ms']), 'Earlier messages were removed.');
  });

  it('does not advise to seed again after a reset', () => {
    assert.equal(explain([3, 3, 'reset']), 'Earlier messages were removed by a reset of the cluster.');
  });
});
