/**
 * A follower's session with its leader (KIP-227): what its fetches name, and how it finds out that the leader
 * knows less.
 */
import assert from 'node:assert/strict';
import { errorCodes } from '../../../../src/protocol/errors.ts';
import {
  leaderBatches,
  requestedPartition,
  requestedPartitionIds,
  respondWithPartitions,
  TestFollower,
  topic,
} from './follower.ts';

const sessionId = 9;

/** Follows partitions 0 to 2, and the leader has answered the first fetch. */
function startSession(): TestFollower {
  const follower = new TestFollower();
  for (const index of [1, 2]) follower.follow(5, follower.createPartition(index));
  assert.deepEqual(requestedPartitionIds(follower.latestFetch), [0, 1, 2]);
  respondWithPartitions(follower.latestFetch, [], sessionId);
  return follower;
}

describe('the session of a follower', () => {
  it('names every partition once, and then those of which the last answer spoke', () => {
    const follower = startSession();
    const { request } = follower.latestFetch;
    assert.deepEqual(
      [request.sessionId, request.sessionEpoch, requestedPartitionIds(follower.latestFetch)],
      [9, 1, []],
    );
    respondWithPartitions(
      follower.latestFetch,
      [{ records: leaderBatches(['a'], 5, 0), highWatermark: 0 }],
      sessionId,
    );
    assert.deepEqual(
      [
        requestedPartitionIds(follower.latestFetch),
        requestedPartition(follower.latestFetch).fetchOffset,
        follower.latestFetch.request.sessionEpoch,
      ],
      [[0], 1, 2],
    );
  });

  it('takes up a new partition at once, and lets go of one that it no longer follows', () => {
    const follower = startSession();
    follower.follow(5, follower.createPartition(3));
    assert.deepEqual(
      [requestedPartitionIds(follower.latestFetch), follower.latestFetch.request.sessionEpoch],
      [[3], 2],
    );
    follower.fetcher.remove(follower.partition);
    follower.fetcher.restart();
    const { forgottenTopicsData } = follower.latestFetch.request;
    assert.deepEqual(forgottenTopicsData, [{ topic: '', topicId: topic.id, partitions: [0] }]);
  });

  it('does not let go of a partition that went and came back between two fetches', () => {
    const follower = startSession();
    follower.fetcher.remove(follower.partition);
    follower.follow(6);
    assert.deepEqual(
      [requestedPartitionIds(follower.latestFetch), follower.latestFetch.request.forgottenTopicsData],
      [[0], []],
    );
  });

  it('says when its log begins later than before', () => {
    const follower = startSession();
    respondWithPartitions(
      follower.latestFetch,
      [{ records: leaderBatches(['a', 'b'], 5, 0), highWatermark: 2 }],
      sessionId,
    );
    respondWithPartitions(follower.latestFetch, [], sessionId);
    follower.partition.dropBefore(1);
    follower.fetcher.markChanged(follower.partition);
    respondWithPartitions(follower.latestFetch, [], sessionId);
    assert.deepEqual(
      [requestedPartitionIds(follower.latestFetch), requestedPartition(follower.latestFetch).logStartOffset],
      [[0], 1],
    );
  });

  it('begins anew when an answer is lost: what it told is not known here', () => {
    const follower = startSession();
    follower.latestFetch.reply(undefined);
    follower.timers.advanceTo(200);
    const { request } = follower.latestFetch;
    assert.deepEqual(
      [request.sessionId, request.sessionEpoch, requestedPartitionIds(follower.latestFetch)],
      [0, 0, [0, 1, 2]],
    );
  });

  it('begins anew when an older answer is lost than the one it waits for', () => {
    const follower = startSession();
    const older = follower.latestFetch;
    follower.fetcher.restart();
    older.reply(undefined);
    respondWithPartitions(follower.latestFetch, [], sessionId);
    assert.deepEqual(
      [follower.latestFetch.request.sessionEpoch, requestedPartitionIds(follower.latestFetch)],
      [0, [0, 1, 2]],
    );
  });

  it('begins anew at once when the leader does not know it', () => {
    const follower = startSession();
    follower.latestFetch.reply({ errorCode: errorCodes.FETCH_SESSION_ID_NOT_FOUND, responses: [] });
    assert.deepEqual(
      [follower.latestFetch.request.sessionEpoch, requestedPartitionIds(follower.latestFetch)],
      [0, [0, 1, 2]],
    );
  });

  it('begins anew with another registration of its broker: the leader counts the old one no more', () => {
    const follower = startSession();
    follower.brokerEpoch = 8;
    respondWithPartitions(follower.latestFetch, [], sessionId);
    const { replicaState } = follower.latestFetch.request;
    assert.deepEqual(
      [replicaState.replicaEpoch, requestedPartitionIds(follower.latestFetch)],
      [8, [0, 1, 2]],
    );
  });

  it('passes over an answer that a later fetch has overtaken: that one has said anew what there is', () => {
    const follower = startSession();
    const older = follower.latestFetch;
    follower.follow(6);
    respondWithPartitions(older, [{ records: leaderBatches(['a'], 5, 0), highWatermark: 1 }], sessionId);
    assert.deepEqual([follower.values, follower.partition.highWatermark], [[], 0]);
    assert.deepEqual(
      [requestedPartitionIds(follower.latestFetch), requestedPartition(follower.latestFetch).highWatermark],
      [[0], 0],
    );
  });

  it('leaves out a partition that had an error for a moment, while the others go on', () => {
    const follower = startSession();
    respondWithPartitions(follower.latestFetch, [{ errorCode: errorCodes.UNKNOWN_LEADER_EPOCH }], sessionId);
    const { forgottenTopicsData } = follower.latestFetch.request;
    assert.deepEqual(
      [requestedPartitionIds(follower.latestFetch), forgottenTopicsData[0]?.partitions],
      [[], [0]],
    );
    follower.timers.advanceTo(200);
    assert.deepEqual(requestedPartitionIds(follower.latestFetch), [0]);
  });
});
