/**
 * What a user is told of the memory: a line when something begins or ends, figures when they have changed.
 */
import assert from 'node:assert/strict';
import type { MemoryUsage } from '../../../src/broker/memoryLimit.ts';
import { MemoryMonitor } from '../../../src/server/memoryMonitor.ts';

const mebibyte = 1024 * 1024;
const calm: MemoryUsage = {
  limitBytes: 64 * mebibyte,
  heldBytes: 10 * mebibyte,
  droppedBytes: 0,
  refusing: false,
};

describe('memory watch', () => {
  it('tells figures first, and again when they differ by a mebibyte, at most once a second', () => {
    const watch = new MemoryMonitor();
    assert.deepEqual(watch.check(calm, 0), { lines: [] });
    const more = { ...calm, heldBytes: 12 * mebibyte };
    assert.equal(watch.check({ ...calm, heldBytes: calm.heldBytes + 1 }, 5_000), undefined);
    assert.equal(watch.check(more, 999), undefined);
    assert.deepEqual(watch.check(more, 1_000), { lines: [] });
  });

  it('has a line for the first record that goes, and none for the next', () => {
    const watch = new MemoryMonitor();
    watch.check(calm, 0);
    const dropping = { ...calm, heldBytes: 60 * mebibyte, droppedBytes: 1 };
    assert.deepEqual(watch.check(dropping, 1_000)?.lines, [
      'memory: 60 of 64 MiB in use; the oldest messages are now deleted',
    ]);
    assert.deepEqual(watch.check({ ...dropping, droppedBytes: 9 * mebibyte }, 2_000)?.lines, []);
  });

  it('has a line when producers are refused, and one when they are served again', () => {
    const watch = new MemoryMonitor();
    watch.check(calm, 0);
    const full = { ...calm, heldBytes: 64 * mebibyte, refusing: true };
    assert.match(watch.check(full, 1_000)?.lines[0] ?? '', /producers get errors/);
    assert.equal(watch.check(full, 2_000), undefined);
    assert.match(watch.check(calm, 3_000)?.lines[0] ?? '', /in use; producers can publish again/);
  });
});
