/**
 * Tests memory reporting: a log line when a condition starts or ends, and an update when the usage changes.
 */
import assert from 'node:assert/strict';
import type { MemoryUsage } from '../../../../../src/cluster/broker/memoryUsage.ts';
import { MemoryMonitor } from '../../../../../src/cluster/server/events/memoryMonitor.ts';

const mebibyte = 1024 * 1024;
const normalUsage: MemoryUsage = {
  limitBytes: 64 * mebibyte,
  heldBytes: 10 * mebibyte,
  droppedBytes: 0,
  refusing: false,
};

describe('MemoryMonitor', () => {
  it('reports the usage initially and when it changes by a mebibyte, at most once per second', () => {
    const monitor = new MemoryMonitor();
    assert.deepEqual(monitor.check(normalUsage, 0), { lines: [] });
    const increasedUsage = { ...normalUsage, heldBytes: 12 * mebibyte };
    assert.equal(monitor.check(increasedUsage, 999), undefined);
    assert.deepEqual(monitor.check(increasedUsage, 1_000), { lines: [] });
    assert.equal(
      monitor.check({ ...increasedUsage, heldBytes: increasedUsage.heldBytes + 1 }, 5_000),
      undefined,
    );
  });

  it('logs each trimmed topic once', () => {
    const monitor = new MemoryMonitor();
    const trim = (...names: string[]): MemoryUsage => ({
      ...normalUsage,
      trimmedTopics: names.map((name) => ({ name, droppedBytes: 1, cause: 'memoryLimit' })),
    });
    const line = 'memory: near the limit of 64 MiB; the oldest messages are now deleted from';
    assert.deepEqual(monitor.check(trim('a'), 0)?.lines, [`${line} a`]);
    assert.deepEqual(monitor.check(trim('a', 'b', 'c'), 1_000)?.lines, [`${line} b`, `${line} c`]);
    assert.equal(monitor.check(trim('a', 'b', 'c'), 2_000), undefined);
  });

  it('logs each stage of low disk space once', () => {
    const monitor = new MemoryMonitor();
    const low = { ...normalUsage, limitCause: 'diskLimit', lowFreeBytes: 4_000 * mebibyte } as const;
    assert.match(monitor.check(low, 0)?.lines[0] ?? '', /only 4000 MiB free; when the disk is almost full/);
    assert.equal(monitor.check({ ...low, lowFreeBytes: 3_000 * mebibyte }, 1_000), undefined);
    assert.match(monitor.check({ ...low, limitCause: 'freeSpace' }, 2_000)?.lines[0] ?? '', /from now on/);
  });

  it('logs when producers are rejected, and when they are accepted again', () => {
    const monitor = new MemoryMonitor();
    monitor.check(normalUsage, 0);
    const full = { ...normalUsage, heldBytes: 64 * mebibyte, refusing: true, rejectionReasons: ['Full.'] };
    assert.match(monitor.check(full, 1_000)?.lines[0] ?? '', /producers get errors: Full/);
    assert.equal(monitor.check(full, 2_000), undefined);
    assert.match(monitor.check(normalUsage, 3_000)?.lines[0] ?? '', /in use; producers can publish again/);
  });
});
