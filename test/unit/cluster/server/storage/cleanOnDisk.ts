import assert from 'node:assert/strict';
import { findCleanableRange } from '../../../../../src/cluster/broker/log/cleanableRange.ts';
import { CleaningRound } from '../../../../../src/cluster/broker/log/cleaningRound.ts';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import type { Persistence } from '../../../../../src/cluster/server/storage/persistence.ts';
import { noon } from '../../broker/log/batches.ts';

export function startRound(log: Log): CleaningRound {
  const range = findCleanableRange(log, log.logEndOffset, noon) ?? assert.fail();
  return new CleaningRound(log, range, noon);
}

/** Runs a complete cleaning round, and performs the writes that it waits for. */
export async function cleanOnDisk(log: Log, persistence: Persistence): Promise<void> {
  const round = startRound(log);
  while (round.step()) {
    persistence.startWriting();
    await persistence.written();
  }
}
