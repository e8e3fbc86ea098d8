/** Tests the memory accounting of logs. A shared buffer is counted once, until no log references it. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { LogHost } from '../../../../../src/cluster/broker/log/logHost.ts';
import { LogMemory } from '../../../../../src/cluster/broker/log/logMemory.ts';
import { createBatch } from '../testCluster.ts';

const noon = 1_700_000_000_000;
const configs = { ...defaultLogConfig, segmentBytes: 4096 };

/** Recomputes the memory usage from the buffers of the segments. These include the writers' chunks. */
function recountBytes(logs: readonly Log[]): number {
  const buffers = new Set(logs.flatMap(({ segments }) => segments.flatMap(({ buffers }) => [...buffers])));
  return [...buffers].reduce((sum, { byteLength }) => sum + byteLength, 0);
}

function append(log: Log, bytes: number): void {
  const result = log.appendAsLeader(createBatch(['x'.repeat(bytes)], noon), 0, noon, 'client');
  assert.equal(result.error, 0);
}

function copyAll(from: Log, to: Log): void {
  to.appendAsFollower(from.read(to.logEndOffset, 2 ** 30, from.logEndOffset, true).records);
}

describe('LogMemory', () => {
  it('replaces released memory with ordinary buffers, which trigger the garbage collection', () => {
    const memory = new LogMemory();
    const allocatesOrdinaryBuffer = (): boolean => memory.allocate(1_024).buffer instanceof ArrayBuffer;
    const { buffer } = memory.allocate(2_048);
    memory.retain(buffer);
    assert.equal(allocatesOrdinaryBuffer(), false);
    memory.release(buffer);
    assert.deepEqual(Array.from({ length: 3 }, allocatesOrdinaryBuffer), [true, true, false]);
  });

  it('replaces only enough of a large release to trigger one garbage collection', () => {
    const memory = new LogMemory();
    const mebibyte = 1_024 * 1_024;
    const { buffer } = memory.allocate(200 * mebibyte);
    memory.retain(buffer);
    memory.release(buffer);
    const replacements = Array.from({ length: 3 }, () => memory.allocate(64 * mebibyte).buffer);
    assert.deepEqual(
      replacements.map((replacement) => replacement instanceof ArrayBuffer),
      [true, true, false],
    );
  });

  it('counts a shared buffer once, until the last replica releases it', () => {
    const memory = new LogMemory();
    const host = new LogHost({ memory });
    const [leader, follower] = [new Log({ configs, host }), new Log({ configs, host })];
    for (let count = 0; count < 20; count++) append(leader, 1000);
    const leaderOnlyBytes = memory.heldBytes;
    assert.ok(leaderOnlyBytes >= leader.sizeBytes, `${leaderOnlyBytes} bytes for ${leader.sizeBytes}`);
    copyAll(leader, follower);
    assert.equal(memory.heldBytes, leaderOnlyBytes);
    leader.truncateFullyAndStartAt(20);
    assert.equal(memory.heldBytes, recountBytes([follower]));
    assert.ok(memory.heldBytes >= follower.sizeBytes);
    follower.truncateFullyAndStartAt(20);
    assert.equal(memory.heldBytes, 0);
  });

  it('allocates a separate buffer for a large batch, and releases it with its segment', () => {
    const memory = new LogMemory();
    const host = new LogHost({ memory });
    const log = new Log({ configs: { ...configs, segmentBytes: 200_100 }, host });
    append(log, 200_000);
    append(log, 10);
    append(log, 100);
    assert.equal(log.segments.length, 2);
    const before = memory.heldBytes;
    log.advanceLogStartOffset(1);
    assert.ok(before - memory.heldBytes > 200_000);
  });

  it('stays accurate after any sequence of operations', async () => {
    const step = fc.oneof(
      fc.record({ kind: fc.constant('append' as const), value: fc.integer({ min: 1, max: 3000 }) }),
      fc.record({ kind: fc.constant('copy' as const), value: fc.constant(0) }),
      fc.record({ kind: fc.constant('advance' as const), value: fc.integer({ min: 0, max: 30 }) }),
      fc.record({ kind: fc.constant('truncate' as const), value: fc.integer({ min: 0, max: 30 }) }),
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40, size: 'max' }), (steps) => {
        const memory = new LogMemory();
        const host = new LogHost({ memory });
        const [leader, follower] = [new Log({ configs, host }), new Log({ configs, host })];
        for (const { kind, value } of steps) {
          if (kind === 'append') append(leader, value);
          else if (kind === 'copy' && follower.logEndOffset < leader.logStartOffset) {
            follower.truncateFullyAndStartAt(leader.logStartOffset);
          } else if (kind === 'copy') copyAll(leader, follower);
          else if (kind === 'advance') leader.advanceLogStartOffset(Math.min(value, leader.logEndOffset));
          else follower.truncateTo(Math.max(value, follower.logStartOffset));
          // A writer may still hold one chunk without any batches, up to the maximum chunk size.
          const extra = memory.heldBytes - recountBytes([leader, follower]);
          assert.ok(extra >= 0 && extra <= 1024 * 1024, `${extra} bytes too many after ${kind}`);
        }
        for (const log of [leader, follower]) log.truncateFullyAndStartAt(0);
        assert.equal(memory.heldBytes, 0);
      }),
    );
  });
});
