/** Tests when the usage of the limits is reported, and its log lines. */
import assert from 'node:assert/strict';
import type { LimitUsage } from '../../../../../src/base/kafka/limitStatus.ts';
import { UsageMonitor } from '../../../../../src/cluster/server/events/usageMonitor.ts';

const mebibyte = 2 ** 20;
const inMemory = { limitBytes: 16 * mebibyte, heldBytes: mebibyte };
const inFiles = { ...inMemory, diskBytes: 3, overflow: { limitBytes: 64 * mebibyte, heldBytes: 1 } };

/** Returns the lines of each report, one second apart. */
function report(...usages: readonly LimitUsage[]): readonly (readonly string[] | undefined)[] {
  const monitor = new UsageMonitor();
  return usages.map((usage, index) => monitor.check(usage, index * 1_000)?.lines);
}

describe('UsageMonitor', () => {
  it('reports a change of at least 1 MiB in memory or in files', () => {
    const grown = [1, mebibyte].map((bytes) => ({ ...inMemory, heldBytes: mebibyte + bytes }));
    assert.deepEqual(report(inMemory, ...grown), [[], undefined, []]);
    assert.deepEqual(report(inFiles, { ...inFiles, diskBytes: 2 * mebibyte }, inMemory).slice(1), [[], []]);
  });

  it('reports at most once per second', () => {
    const monitor = new UsageMonitor();
    monitor.check(inMemory, 0);
    assert.equal(monitor.check(inFiles, 999), undefined);
  });

  it('logs the first use of the disk and low disk space once', () => {
    const low = { ...inFiles, lowFreeBytes: 100 * mebibyte };
    assert.deepEqual(report(inFiles, inFiles, low, low), [
      ['the memory limit of 16 MiB is reached, so new messages go to temporary files, up to 64 MiB'],
      undefined,
      ['the disk has only 100 MiB free'],
      undefined,
    ]);
  });

  it('logs the start and the end of the rejections', () => {
    const full = { ...inMemory, full: { cause: { type: 'freeSpace' }, isTemporary: true } } as const;
    const [first, second, third] = report(
      full,
      { ...full, full: { ...full.full, replicatedBytes: 1 } },
      inMemory,
    );
    assert.match(first?.join() ?? '', /^The cluster is full, and rejects writes\. The disk is almost full\./);
    assert.deepEqual([second, third], [undefined, ['the cluster accepts writes again']]);
  });
});
