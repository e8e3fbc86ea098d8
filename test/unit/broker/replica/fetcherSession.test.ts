/**
 * A follower's session with its leader (KIP-227): what its fetches name, and how it finds out that the leader
 * knows less.
 */
import assert from 'node:assert/strict';
import { errorCodes } from '../../../../src/protocol/errors.ts';
import { answerAll, askedBy, namedBy, TestFollower, topic, written } from './follower.ts';

const sessionId = 9;

/** Follows partitions 0 to 2, and the leader has answered the first fetch. */
function inSession(): TestFollower {
  const follower = new TestFollower();
  for (const index of [1, 2]) follower.follow(5, follower.partitionOf(index));
  assert.deepEqual(namedBy(follower.latest), [0, 1, 2]);
  answerAll(follower.latest, [], sessionId);
  return follower;
}

describe('the session of a follower', () => {
  it('names every partition once, and then those of which the last answer spoke', () => {
    const follower = inSession();
    const { request } = follower.latest;
    assert.deepEqual([request.sessionId, request.sessionEpoch, namedBy(follower.latest)], [9, 1, []]);
    answerAll(follower.latest, [{ records: written(['a'], 5, 0), highWatermark: 0 }], sessionId);
    assert.deepEqual(
      [namedBy(follower.latest), askedBy(follower.latest).fetchOffset, follower.latest.request.sessionEpoch],
      [[0], 1, 2],
    );
  });

  it('takes up a new partition at once, and lets go of one that it no longer follows', () => {
    const follower = inSession();
    follower.follow(5, follower.partitionOf(3));
    assert.deepEqual([namedBy(follower.latest), follower.latest.request.sessionEpoch], [[3], 2]);
    follower.fetcher.remove(follower.partition);
    follower.fetcher.restart();
    const { forgottenTopicsData } = follower.latest.request;
    assert.deepEqual(forgottenTopicsData, [{ topic: '', topicId: topic.id, partitions: [0] }]);
  });

  it('does not let go of a partition that went and came back between two fetches', () => {
    const follower = inSession();
    follower.fetcher.remove(follower.partition);
    follower.follow(6);
    assert.deepEqual([namedBy(follower.latest), follower.latest.request.forgottenTopicsData], [[0], []]);
  });

  it('says when its log begins later than before', () => {
    const follower = inSession();
    answerAll(follower.latest, [{ records: written(['a', 'b'], 5, 0), highWatermark: 2 }], sessionId);
    answerAll(follower.latest, [], sessionId);
    follower.partition.dropBefore(1);
    follower.fetcher.markChanged(follower.partition);
    answerAll(follower.latest, [], sessionId);
    assert.deepEqual([namedBy(follower.latest), askedBy(follower.latest).logStartOffset], [[0], 1]);
  });

  it('begins anew when an answer is lost: what it told is not known here', () => {
    const follower = inSession();
    follower.latest.reply(undefined);
    follower.timers.advanceTo(200);
    const { request } = follower.latest;
    assert.deepEqual([request.sessionId, request.sessionEpoch, namedBy(follower.latest)], [0, 0, [0, 1, 2]]);
  });

  it('begins anew when an older answer is lost than the one it waits for', () => {
    const follower = inSession();
    const older = follower.latest;
    follower.fetcher.restart();
    older.reply(undefined);
    answerAll(follower.latest, [], sessionId);
    assert.deepEqual([follower.latest.request.sessionEpoch, namedBy(follower.latest)], [0, [0, 1, 2]]);
  });

  it('begins anew at once when the leader does not know it', () => {
    const follower = inSession();
    follower.latest.reply({ errorCode: errorCodes.FETCH_SESSION_ID_NOT_FOUND, responses: [] });
    assert.deepEqual([follower.latest.request.sessionEpoch, namedBy(follower.latest)], [0, [0, 1, 2]]);
  });

  it('begins anew with another registration of its broker: the leader counts the old one no more', () => {
    const follower = inSession();
    follower.brokerEpoch = 8;
    answerAll(follower.latest, [], sessionId);
    const { replicaState } = follower.latest.request;
    assert.deepEqual([replicaState.replicaEpoch, namedBy(follower.latest)], [8, [0, 1, 2]]);
  });

  it('passes over an answer that a later fetch has overtaken: that one has said anew what there is', () => {
    const follower = inSession();
    const older = follower.latest;
    follower.follow(6);
    answerAll(older, [{ records: written(['a'], 5, 0), highWatermark: 1 }], sessionId);
    assert.deepEqual([follower.values, follower.partition.highWatermark], [[], 0]);
    assert.deepEqual([namedBy(follower.latest), askedBy(follower.latest).highWatermark], [[0], 0]);
  });

  it('leaves out a partition that had an error for a moment, while the others go on', () => {
    const follower = inSession();
    answerAll(follower.latest, [{ errorCode: errorCodes.UNKNOWN_LEADER_EPOCH }], sessionId);
    const { forgottenTopicsData } = follower.latest.request;
    assert.deepEqual([namedBy(follower.latest), forgottenTopicsData[0]?.partitions], [[], [0]]);
    follower.timers.advanceTo(200);
    assert.deepEqual(namedBy(follower.latest), [0]);
  });
});
