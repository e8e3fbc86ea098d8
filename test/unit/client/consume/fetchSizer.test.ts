import assert from 'node:assert/strict';
import { FetchSizer } from '../../../../src/client/consume/fetchSizer.ts';

const kibibyte = 1024;
const partitionCount = 24;
const limits = { maxBytes: 16_384 * kibibyte, partitionMaxBytes: 256 * kibibyte };

/** Returns the duration of each of ten full responses. */
function transfer(sizer: FetchSizer, bytesPerMs: number, busyCount = partitionCount): readonly number[] {
  return Array.from({ length: 10 }, () => {
    const { maxBytes, partitionMaxBytes } = sizer.getSizes(partitionCount);
    const sizeBytes = Math.min(maxBytes, busyCount * partitionMaxBytes);
    const elapsedMs = 80 + sizeBytes / bytesPerMs;
    sizer.update([Buffer.alloc(sizeBytes)], elapsedMs, partitionCount);
    return elapsedMs;
  });
}

describe('FetchSizer', () => {
  it('keeps each response below two seconds at 4 Mbit/s', () => {
    assert.ok(Math.max(...transfer(new FetchSizer(limits), 500)) < 2_000);
  });

  it('reaches the limits on a fast link, even if only one partition has messages', () => {
    const sizer = new FetchSizer(limits);
    transfer(sizer, 100_000, 1);
    assert.deepEqual(sizer.getSizes(partitionCount), limits);
  });

  it('divides a cap among the partitions', () => {
    const sizer = new FetchSizer(limits);
    transfer(sizer, 100_000);
    assert.deepEqual(sizer.getSizes(10, 1_000_000), { maxBytes: 1_000_000, partitionMaxBytes: 100_000 });
  });

  it('shrinks after one response when the link slows down', () => {
    const sizer = new FetchSizer(limits);
    transfer(sizer, 100_000);
    assert.ok(Math.max(...transfer(sizer, 500).slice(1)) < 2_000);
  });

  it('does not grow with nearly empty responses', () => {
    const sizer = new FetchSizer(limits);
    sizer.update([Buffer.alloc(100), Buffer.alloc(0)], 1, partitionCount);
    assert.equal(sizer.getSizes(partitionCount).maxBytes, 512 * kibibyte);
  });

  it('exceeds the partition limit for whole batches, if one of each partition fits the allowance', () => {
    const sizer = new FetchSizer(limits, 10_000_000);
    const batch = Buffer.alloc(400_000);
    batch.writeInt32BE(batch.length - 12, 8);
    sizer.update([batch], 1_500, partitionCount);
    assert.equal(sizer.getSizes(partitionCount).partitionMaxBytes, batch.length);
    assert.equal(sizer.getSizes(100).partitionMaxBytes, limits.partitionMaxBytes);
  });

  it('leaves room for a whole batch in each partition', () => {
    const sizer = new FetchSizer(limits);
    const batch = Buffer.alloc(100_000);
    batch.writeInt32BE(batch.length - 12, 8);
    sizer.update([batch], 1_500, partitionCount);
    assert.equal(sizer.getSizes(partitionCount).partitionMaxBytes, batch.length);
  });
});
