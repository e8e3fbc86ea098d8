/**
 * Tests the follower side of a fetch session (KIP-227): which partitions it lists, and when it starts a new
 * session.
 */
import assert from 'node:assert/strict';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import {
  leaderBatches,
  requestedPartition,
  requestedPartitionIds,
  respondWithPartitions,
  TestFollower,
  topic,
} from './testFollower.ts';

const sessionId = 9;

/** Creates a follower of partitions 0 to 2 whose first fetch has received a response. */
function startSession(): TestFollower {
  const follower = new TestFollower();
  for (const index of [1, 2]) follower.follow(5, follower.createPartition(index));
  assert.deepEqual(requestedPartitionIds(follower.latestFetch), [0, 1, 2]);
  respondWithPartitions(follower.latestFetch, [], sessionId);
  return follower;
}

describe('ReplicaFetcher: fetch sessions', () => {
  it('lists every partition once, and then only those in the last response', () => {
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

  it('adds a new partition immediately, and forgets one that it no longer follows', () => {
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

  it('does not forget a partition that was removed and added again between two fetches', () => {
    const follower = startSession();
    follower.fetcher.remove(follower.partition);
    follower.follow(6);
    assert.deepEqual(
      [requestedPartitionIds(follower.latestFetch), follower.latestFetch.request.forgottenTopicsData],
      [[0], []],
    );
  });

  it('reports an increased log start offset', () => {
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

  it('starts a new session when a response is lost, because its contents are unknown', () => {
    const follower = startSession();
    follower.latestFetch.reply(undefined);
    follower.timers.advanceTo(200);
    const { request } = follower.latestFetch;
    assert.deepEqual(
      [request.sessionId, request.sessionEpoch, requestedPartitionIds(follower.latestFetch)],
      [0, 0, [0, 1, 2]],
    );
  });

  it('starts a new session when the response to an earlier fetch is lost', () => {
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

  it('starts a new session immediately after FETCH_SESSION_ID_NOT_FOUND', () => {
    const follower = startSession();
    follower.latestFetch.reply({ errorCode: errorCodes.FETCH_SESSION_ID_NOT_FOUND, responses: [] });
    assert.deepEqual(
      [follower.latestFetch.request.sessionEpoch, requestedPartitionIds(follower.latestFetch)],
      [0, [0, 1, 2]],
    );
  });

  it('starts a new session when its broker epoch changes, because the leader ignores the old epoch', () => {
    const follower = startSession();
    follower.brokerEpoch = 8;
    respondWithPartitions(follower.latestFetch, [], sessionId);
    const { replicaState } = follower.latestFetch.request;
    assert.deepEqual(
      [replicaState.replicaEpoch, requestedPartitionIds(follower.latestFetch)],
      [8, [0, 1, 2]],
    );
  });

  it('ignores a response that a later fetch has superseded', () => {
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

  it('temporarily omits a partition after an error, and keeps fetching the others', () => {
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
