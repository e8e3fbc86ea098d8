/** Tests the fetch requests of a follower, and how it handles responses, including stale ones. */
import assert from 'node:assert/strict';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import {
  leaderBatches,
  requestedPartition,
  respond,
  singleLeaderBatch,
  TestFollower,
} from './testFollower.ts';

describe('ReplicaFetcher', () => {
  it('fetches from its log end offset, with its last fetched epoch and the current leader epoch', () => {
    const follower = new TestFollower({ 3: ['a', 'b'], 4: ['c'] });
    const { request } = follower.latestFetch;
    assert.deepEqual(request.replicaState, { replicaId: 2, replicaEpoch: 7 });
    const { fetchOffset, lastFetchedEpoch, currentLeaderEpoch, logStartOffset } = requestedPartition(
      follower.latestFetch,
    );
    assert.deepEqual([fetchOffset, lastFetchedEpoch, currentLeaderEpoch, logStartOffset], [3, 4, 5, 0]);
  });

  it('appends the records, updates the high watermark, and acknowledges them with the next fetch', () => {
    const follower = new TestFollower();
    respond(follower.latestFetch, { records: leaderBatches(['a', 'b'], 5, 0), highWatermark: 1 });
    assert.deepEqual(follower.values, ['a', 'b']);
    assert.equal(follower.partition.highWatermark, 1);
    assert.deepEqual([follower.fetches.length, requestedPartition(follower.latestFetch).fetchOffset], [2, 2]);
  });

  it('never advances the high watermark beyond its log end offset', () => {
    const follower = new TestFollower();
    respond(follower.latestFetch, { records: leaderBatches(['a'], 5, 0), highWatermark: 9 });
    assert.equal(follower.partition.highWatermark, 1);
  });

  it('fetches again immediately after a response, and after a backoff on failure', () => {
    const follower = new TestFollower();
    respond(follower.latestFetch, {});
    assert.equal(follower.fetches.length, 2);
    respond(follower.latestFetch, { errorCode: errorCodes.UNKNOWN_LEADER_EPOCH });
    assert.equal(follower.fetches.length, 2);
    follower.timers.advanceTo(200);
    assert.equal(follower.fetches.length, 3);
    follower.latestFetch.reply(undefined);
    follower.timers.advanceTo(400);
    assert.equal(follower.fetches.length, 4);
  });

  it('accepts batches after a gap that compaction left in the log of the leader', () => {
    const follower = new TestFollower({ 5: ['a'] });
    respond(follower.latestFetch, { records: leaderBatches(['d'], 5, 3), highWatermark: 4 });
    assert.deepEqual(follower.values, ['a', 'd']);
    assert.deepEqual(
      [requestedPartition(follower.latestFetch).fetchOffset, follower.partition.highWatermark],
      [4, 4],
    );
  });

  it('stops fetching when it has no partitions', () => {
    const follower = new TestFollower();
    assert.equal(follower.fetcher.remove(follower.partition), true);
    assert.equal(follower.fetcher.remove(follower.partition), false);
    respond(follower.latestFetch, { records: leaderBatches(['a'], 5, 0) });
    follower.timers.advanceTo(10_000);
    assert.equal(follower.fetches.length, 1);
    assert.deepEqual([follower.values, follower.fetcher.isIdle], [[], true]);
  });
});

describe('a follower whose log has diverged from the leader', () => {
  it('truncates by leader epoch instead of by high watermark', () => {
    const follower = new TestFollower({ 3: ['a', 'b', 'c', 'd'] });
    respond(follower.latestFetch, { divergingEpoch: { epoch: 3, endOffset: 2 } });
    assert.deepEqual(follower.values, ['a', 'b']);
    assert.deepEqual(
      [
        requestedPartition(follower.latestFetch).fetchOffset,
        requestedPartition(follower.latestFetch).lastFetchedEpoch,
      ],
      [2, 3],
    );
  });

  it('steps back through the epochs until both logs have one in common (KIP-279)', () => {
    const follower = new TestFollower({ 1: ['a'], 3: ['b', 'c'], 4: ['d'] });
    respond(follower.latestFetch, { divergingEpoch: { epoch: 2, endOffset: 9 } });
    assert.deepEqual(follower.values, ['a']);
    assert.equal(requestedPartition(follower.latestFetch).lastFetchedEpoch, 1);
  });

  it('keeps all records of an epoch that is longer on the leader', () => {
    const follower = new TestFollower({ 3: ['a', 'b'], 4: ['c'] });
    respond(follower.latestFetch, { divergingEpoch: { epoch: 3, endOffset: 8 } });
    assert.deepEqual(follower.values, ['a', 'b']);
  });

  it('removes an empty epoch in which it was the leader, so that it can make progress', () => {
    const follower = new TestFollower({ 3: ['a', 'b'] });
    follower.log.epochs.assign(4, 2);
    follower.fetcher.restart();
    assert.equal(requestedPartition(follower.latestFetch).lastFetchedEpoch, 4);
    respond(follower.latestFetch, { divergingEpoch: { epoch: 3, endOffset: 2 } });
    assert.deepEqual(follower.values, ['a', 'b']);
    assert.equal(requestedPartition(follower.latestFetch).lastFetchedEpoch, 3);
  });

  it('backs off if there is nothing to truncate, to avoid repeating the same request in a tight loop', () => {
    const follower = new TestFollower({ 3: ['a', 'b'] });
    respond(follower.latestFetch, { divergingEpoch: { epoch: 3, endOffset: 2 } });
    assert.deepEqual([follower.values, follower.fetches.length], [['a', 'b'], 1]);
    follower.timers.advanceTo(200);
    assert.equal(follower.fetches.length, 2);
  });

  it('backs off if the leader rejects the records that it has just sent', () => {
    const follower = new TestFollower({ 3: ['a', 'b'] });
    const divergingEpoch = { epoch: 3, endOffset: 1 };
    respond(follower.latestFetch, { divergingEpoch });
    respond(follower.latestFetch, { records: leaderBatches(['c'], 4, 1) });
    assert.equal(follower.fetches.length, 3);
    respond(follower.latestFetch, { divergingEpoch });
    assert.deepEqual([follower.values, follower.fetches.length], [['a'], 3]);
    follower.timers.advanceTo(200);
    assert.equal(follower.fetches.length, 4);
  });

  it('backs off if it can neither append a fetched batch nor discard its log', () => {
    const follower = new TestFollower({ 3: ['a', 'b'] });
    respond(follower.latestFetch, { records: singleLeaderBatch(['x', 'y', 'z'], 3, 1), logStartOffset: 0 });
    assert.deepEqual([follower.values, follower.fetches.length], [['a', 'b'], 1]);
    follower.timers.advanceTo(200);
    assert.equal(follower.fetches.length, 2);
  });

  it('restarts at the log start offset of the leader if that is beyond its log end offset', () => {
    const follower = new TestFollower({ 3: ['a', 'b'] });
    const errorCode = errorCodes.OFFSET_OUT_OF_RANGE;
    respond(follower.latestFetch, { errorCode, logStartOffset: 7, highWatermark: 9 });
    follower.timers.advanceTo(200);
    assert.equal(requestedPartition(follower.latestFetch).fetchOffset, 7);
    respond(follower.latestFetch, { records: leaderBatches(['h'], 5, 7), highWatermark: 8 });
    assert.deepEqual(follower.values, ['h']);
  });

  it('restarts at the log start offset of the leader if a fetched batch spans its log end offset', () => {
    const follower = new TestFollower({ 3: ['a', 'b'] });
    const overlappingBatch = singleLeaderBatch(['x', 'y', 'z'], 5, 1);
    respond(follower.latestFetch, { records: overlappingBatch, logStartOffset: 2, highWatermark: 4 });
    follower.timers.advanceTo(200);
    respond(follower.latestFetch, { records: overlappingBatch, logStartOffset: 2, highWatermark: 4 });
    assert.equal(follower.partition.log.logStartOffset, 2);
    assert.equal(follower.partition.log.logEndOffset, 4);
  });
});

describe('a follower whose log is empty and ends after the log of the leader', () => {
  it('restarts at the log start offset of the leader', () => {
    const follower = new TestFollower();
    follower.partition.truncateFullyAndStartAt(7);
    follower.fetcher.restart();
    respond(follower.latestFetch, {
      errorCode: errorCodes.OFFSET_OUT_OF_RANGE,
      logStartOffset: 2,
      highWatermark: 3,
    });
    follower.timers.advanceTo(200);
    assert.equal(requestedPartition(follower.latestFetch).fetchOffset, 2);
  });
});

describe('a stale fetch response', () => {
  it('does not append records that another response has already delivered', () => {
    const follower = new TestFollower();
    const staleFetch = follower.latestFetch;
    follower.fetcher.restart();
    respond(follower.latestFetch, { records: leaderBatches(['a', 'b'], 5, 0), highWatermark: 0 });
    respond(staleFetch, { records: leaderBatches(['a'], 5, 0), highWatermark: 0 });
    assert.deepEqual(follower.values, ['a', 'b']);
    assert.equal(follower.fetches.length, 3, 'the older loop has ended');
  });

  it('does not truncate records that were appended and acknowledged in the meantime', () => {
    const follower = new TestFollower({ 3: ['a', 'b', 'c'] });
    const staleFetch = follower.latestFetch;
    follower.fetcher.restart();
    const divergence = { divergingEpoch: { epoch: 3, endOffset: 2 } };
    respond(follower.latestFetch, divergence);
    respond(follower.latestFetch, { records: leaderBatches(['x', 'y'], 5, 2), highWatermark: 2 });
    assert.deepEqual(follower.values, ['a', 'b', 'x', 'y']);
    assert.equal(
      requestedPartition(follower.latestFetch).fetchOffset,
      4,
      'this fetch acknowledges all four records',
    );
    respond(staleFetch, divergence);
    assert.deepEqual(follower.values, ['a', 'b', 'x', 'y']);
  });

  it('is ignored if the leader epoch has changed since the request', () => {
    const follower = new TestFollower({ 3: ['a'] });
    const staleFetch = follower.latestFetch;
    follower.follow(6);
    respond(staleFetch, { records: leaderBatches(['old'], 5, 1), highWatermark: 1 });
    assert.deepEqual(follower.values, ['a']);
    assert.equal(follower.partition.highWatermark, 0);
    respond(staleFetch, { divergingEpoch: { epoch: 3, endOffset: 0 } });
    assert.deepEqual(follower.values, ['a']);
  });

  it('does not empty a log that has grown since it was out of range', () => {
    const follower = new TestFollower();
    const staleFetch = follower.latestFetch;
    follower.fetcher.restart();
    respond(follower.latestFetch, { records: leaderBatches(['a', 'b'], 5, 0), highWatermark: 2 });
    respond(staleFetch, { errorCode: errorCodes.OFFSET_OUT_OF_RANGE, logStartOffset: 3 });
    assert.deepEqual(follower.values, ['a', 'b']);
  });
});
