/** Tests the conversion of a DescribeQuorum response. */
import assert from 'node:assert/strict';
import { toQuorumInfo } from '../../../../src/client/admin/inspect.ts';

function replica(replicaId: number, logEndOffset: number, lastFetchTimestamp = 5) {
  return { replicaId, replicaDirectoryId: '', logEndOffset, lastFetchTimestamp, lastCaughtUpTimestamp: -1 };
}

describe('toQuorumInfo', () => {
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

  it('computes lag from the log end offset of the leader and leaves unknown values undefined', () => {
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
