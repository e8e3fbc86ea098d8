/** Tests which replica a start copies from. */
import assert from 'node:assert/strict';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { findMostUpToDateLog } from '../../../../../src/cluster/broker/storage/syncReplicaLogs.ts';
import { createBatch, createLog, noon } from '../log/batches.ts';

/** Creates a log with one record for each leader epoch in the list. */
function createReplica(...epochs: readonly number[]): Log {
  const log = createLog();
  for (const epoch of epochs) log.appendAsLeader(createBatch('a'), epoch, noon, 'client');
  return log;
}

function assertPreferred(preferred: Log, other: Log): void {
  assert.equal(findMostUpToDateLog([preferred, other]), preferred);
  assert.equal(findMostUpToDateLog([other, preferred]), preferred);
}

describe('findMostUpToDateLog', () => {
  it('prefers a later epoch to a longer log', () => {
    assertPreferred(createReplica(0, 1), createReplica(0, 0, 0));
  });

  it('prefers the longer log in the same epoch', () => {
    assertPreferred(createReplica(0, 1, 1), createReplica(0, 1));
  });

  it('picks the first of equal logs', () => {
    const first = createReplica(0);
    assert.equal(findMostUpToDateLog([first, createReplica(0)]), first);
  });
});
