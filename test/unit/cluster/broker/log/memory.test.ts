/** Tests that a chunk is garbage-collected once no segment or reader references it. */
// @slow

import assert from 'node:assert/strict';
import { setImmediate as turn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Disk } from '../../../../../src/cluster/broker/disk.ts';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { noon } from './batches.ts';
import { appendKeyed, clean, compactedLog, keyedBatch } from './compactionHelpers.ts';

const removalMethods: Readonly<Record<string, (log: Log) => void>> = {
  compaction: (log) => clean(log),
  retention: (log) => {
    log.updateConfigs({ ...log.configs, cleanupPolicy: ['delete'], retentionBytes: 0 });
    log.enforceRetention(noon, log.logEndOffset);
  },
  DeleteRecords: (log) => log.advanceLogStartOffset(log.logEndOffset - 1),
  truncation: (log) => log.truncateTo(0),
};

describe('Log: garbage collection', () => {
  setFlagsFromString('--expose-gc');
  const collect: () => void = runInNewContext('gc');

  /**
   * Waits one event loop turn first, because a dereferenced WeakRef keeps its target alive until the turn
   * ends.
   */
  const areAlive = async (chunks: readonly WeakRef<ArrayBufferLike>[]): Promise<boolean[]> => {
    await turn();
    collect();
    return chunks.map((chunk) => chunk.deref() !== undefined);
  };

  for (const [name, free] of Object.entries(removalMethods)) {
    it(`frees memory after ${name}, once no response references it`, async () => {
      const log = fillLog(compactedLog());
      const chunk = firstChunk(log);
      const responses = [log.read(0, 100, log.logEndOffset, true).records];
      free(log);
      assert.deepEqual(await areAlive([chunk]), [true], 'a pending response still references it');
      assert.equal(responses.pop()?.length, 1);
      assert.deepEqual(await areAlive([chunk]), [false]);
    });
  }

  it('frees memory when the partition is deleted', async () => {
    const disk = new Disk({ compression: undefined, random: () => 0 });
    const chunk = firstChunk(
      fillLog(disk.openLog({ id: 't', name: 'orders' }, 0, compactedLog().configs).log),
    );
    assert.deepEqual(await areAlive([chunk]), [true]);
    disk.deleteLog('t', 0);
    assert.deepEqual(await areAlive([chunk]), [false]);
  });
});

/** Appends batches with the same key that are large enough to get their own buffers. */
function fillLog(log: Log): Log {
  for (let index = 0; index < 4; index++) appendKeyed(log, keyedBatch(`a:${'v'.repeat(100_000)}`));
  return log;
}

function firstChunk(log: Log): WeakRef<ArrayBufferLike> {
  const [buffer] = log.segments[0]?.buffers ?? [];
  assert.ok(buffer !== undefined);
  return new WeakRef(buffer);
}
