/**
 * Tests memory reporting: a log line when a condition starts or ends, and an update when the usage changes.
 */
import assert from 'node:assert/strict';
import type { MemoryUsage } from '../../../../../src/cluster/broker/memoryLimit.ts';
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
    assert.equal(monitor.check({ ...normalUsage, heldBytes: normalUsage.heldBytes + 1 }, 5_000), undefined);
    assert.equal(monitor.check(increasedUsage, 999), undefined);
    assert.deepEqual(monitor.check(increasedUsage, 1_000), { lines: [] });
  });

  it('logs only the first deletion of records', () => {
    const monitor = new MemoryMonitor();
    monitor.check(normalUsage, 0);
    const dropping = { ...normalUsage, heldBytes: 60 * mebibyte, droppedBytes: 1, trimmedTopic: 'load' };
    assert.deepEqual(monitor.check(dropping, 1_000)?.lines, [
      'memory: 60 of 64 MiB in use; the oldest messages are now deleted, first from load',
    ]);
    assert.deepEqual(monitor.check({ ...dropping, droppedBytes: 9 * mebibyte }, 2_000)?.lines, []);
  });

  it('logs when producers are rejected, and when they are accepted again', () => {
    const monitor = new MemoryMonitor();
    monitor.check(normalUsage, 0);
    const full = { ...normalUsage, heldBytes: 64 * mebibyte, refusing: true };
    assert.match(monitor.check(full, 1_000)?.lines[0] ?? '', /producers get errors/);
    assert.equal(monitor.check(full, 2_000), undefined);
    assert.match(monitor.check(normalUsage, 3_000)?.lines[0] ?? '', /in use; producers can publish again/);
  });
});
