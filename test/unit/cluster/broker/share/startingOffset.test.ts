/** Tests where a share group starts, also with the invalid strategies that earlier releases have stored. */
import assert from 'node:assert/strict';
import type { Partition } from '../../../../../src/cluster/broker/replica/partition.ts';
import { startingOffset } from '../../../../../src/cluster/broker/share/startingOffset.ts';

const now = 200_000_000;
const highWatermark = 7;
const logStartOffset = 3;
/** The search returns its timestamp as the offset. */
const log = { logStartOffset, offsetForTimestamp: (offset: number) => ({ offset }) };
const partition = { log, highWatermark } as unknown as Partition;

describe('startingOffset', () => {
  for (const [strategy, offset] of [
    ['earliest', logStartOffset],
    ['latest', highWatermark],
    ['by_duration:P1DT2H3M4.5S', now - 93_784_500],
    ['by_duration:PT1M-0,25S', now - 59_750],
    ['by_duration:-PT-1H', now - 3_600_000],
    ['by_duration:P100000D', 0],
    ['EARLIEST', logStartOffset],
    ['LATEST', highWatermark],
    ['BY_DURATION:PT1S', now - 1_000],
    ['by_duration:P1H', logStartOffset],
  ] as const) {
    it(`applies ${strategy}`, () => assert.equal(startingOffset(partition, strategy, now), offset));
  }
});
