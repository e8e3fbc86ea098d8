/** Tests the reuse of buffers, and the limit of the spare ones. */
import assert from 'node:assert/strict';
import { BufferLease } from '../../../../../src/cluster/broker/log/bufferLease.ts';
import { LogBufferPool } from '../../../../../src/cluster/broker/log/logBufferPool.ts';

const mebibyte = 1024 * 1024;

describe('LogBufferPool', () => {
  let pool: LogBufferPool;
  beforeEach(() => {
    pool = new LogBufferPool({ overwritesReleased: true });
  });

  function lease(...views: readonly Buffer[]): BufferLease {
    const created = new BufferLease();
    for (const view of views) created.add(pool, view);
    return created;
  }

  it('reuses a buffer for a similar size after the last lease, even if another is released twice', () => {
    const bytes = pool.allocate(1_000).fill(1);
    const [first, second] = [lease(bytes), lease(bytes)];
    first.release();
    first.release();
    assert.equal(bytes[0], 1);
    second.release();
    assert.notEqual(bytes[0], 1);
    assert.equal(pool.allocate(1_010).buffer, bytes.buffer);
    assert.notEqual(pool.allocate(1_010).buffer, bytes.buffer);
  });

  it('never changes an excluded, a foreign or a very large buffer', () => {
    const excluded = pool.allocate(100).fill(1);
    const views = [excluded, Buffer.alloc(100, 1), pool.allocate(5 * mebibyte).fill(1)];
    const leased = lease(...views);
    pool.exclude(excluded.buffer);
    leased.release();
    for (const view of views) assert.equal(view[0], 1);
  });

  it('retains 32 MiB of spare buffers, and drops the sizes that are no longer used', () => {
    const outdated = pool.allocate(100);
    const allocateMany = (): Buffer[] => Array.from({ length: 40 }, () => pool.allocate(mebibyte));
    const views = allocateMany();
    lease(outdated, ...views).release();
    const released = new Set(views.map(({ buffer }) => buffer));
    assert.equal(allocateMany().filter(({ buffer }) => released.has(buffer)).length, 32);
    assert.notEqual(pool.allocate(100).buffer, outdated.buffer);
  });
});
