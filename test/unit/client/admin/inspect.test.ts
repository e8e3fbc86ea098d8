/** The quorum in our words. */
import assert from 'node:assert/strict';
import { toQuorumInfo } from '../../../../src/client/admin/inspect.ts';

function replica(replicaId: number, logEndOffset: number, lastFetchTimestamp = 5) {
  return { replicaId, replicaDirectoryId: '', logEndOffset, lastFetchTimestamp, lastCaughtUpTimestamp: -1 };
}

describe('quorumInfo', () => {
  const quorum = {
    partitionIndex: 0,
    errorCode: 0,
    errorMessage: null,
    leaderId: 2,
    leaderEpoch: 7,
    highWatermark: 98,
    currentVoters: [replica(3, -1), replica(2, 100), replica(1, 97)],
    observers: [replica(4, 100)],
  };

  it('counts lag from the end of the leader, and says nothing of what it does not know', () => {
    const info = toQuorumInfo(quorum);
    assert.deepEqual([info.leader, info.epoch, info.highWatermark], [2, 7, 98]);
    assert.deepEqual(
      info.voters.map(({ id, logEndOffset, lag }) => [id, logEndOffset, lag]),
      [
        [1, 97, 3],
        [2, 100, 0],
        [3, undefined, undefined],
      ],
    );
    assert.deepEqual(
      info.observers.map(({ id, lag, lastFetchTimestamp, lastCaughtUpTimestamp }) => [
        id,
        lag,
        lastFetchTimestamp,
        lastCaughtUpTimestamp,
      ]),
      [[4, 0, 5, undefined]],
    );
  });
});
