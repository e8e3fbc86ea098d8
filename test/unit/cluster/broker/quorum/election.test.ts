/** Tests how a node starts, wins, loses and retries an election (KIP-595, with the pre-vote of KIP-996). */
import assert from 'node:assert/strict';
import { voteResponse } from '../../../../../src/cluster/broker/quorum/messages.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { QuorumHarness, timeouts } from './quorumHarness.ts';

describe('election', () => {
  it('starts after a random delay of one to two election timeouts without a leader', () => {
    for (const [random, waitMs] of [
      [0, 100],
      [0.5, 150],
      [0.99, 199],
    ] as const) {
      const harness = new QuorumHarness({ random: () => random }).start();
      harness.advance(waitMs - 1);
      assert.deepEqual(harness.drainSent(), []);
      harness.advance(1);
      assert.deepEqual(harness.drainSent(), ['2: PreVote', '3: PreVote']);
      assert.equal(harness.node.epoch, 0, 'a pre-vote does not start a new epoch');
      assert.equal(harness.saved, undefined);
    }
  });

  it('needs a majority for the pre-vote and for the vote, and saves its state before it requests votes', () => {
    const harness = new QuorumHarness().start();
    harness.advance(100);
    harness.respondToVote(true);
    assert.deepEqual(harness.saved, { epoch: 1, votedId: 1, leaderId: -1 });
    harness.takeRequest('Vote');
    assert.equal(harness.node.isLeader, false);
    harness.respondToVote(true);
    assert.equal(harness.node.isLeader, true);
    assert.equal(harness.node.leaderId, 1);
    assert.deepEqual(harness.saved, { epoch: 1, votedId: 1, leaderId: 1 });
    assert.deepEqual(harness.drainSent(), ['3: Vote', '2: BeginQuorumEpoch', '3: BeginQuorumEpoch']);
  });

  it('elects a single voter before start returns', () => {
    const harness = new QuorumHarness({ voters: [1] }).start();
    assert.equal(harness.node.isLeader, true);
    assert.deepEqual([harness.node.epoch, harness.node.highWatermark, harness.node.logEndOffset], [1, 1, 1]);
    assert.deepEqual(harness.events, ['leader 1 epoch 1']);
    harness.advance(100_000);
    assert.equal(harness.node.isLeader, true, 'it stays leader without other voters');
    const restarted = new QuorumHarness({
      voters: [1],
      saved: { epoch: 1, votedId: 1, leaderId: 1 },
      logEpochs: [1],
    });
    restarted.start();
    assert.deepEqual(
      [restarted.node.epoch, restarted.node.isLeader, restarted.node.highWatermark],
      [2, true, 2],
    );
    assert.deepEqual(restarted.events, ['0@1 record 0', 'leader 1 epoch 2']);
  });

  it('retries a vote request whose response was lost', () => {
    const harness = new QuorumHarness().start();
    harness.advance(100);
    harness.takeRequest('Vote').reply(undefined);
    harness.drainSent();
    harness.advance(timeouts.retryBackoffMs);
    assert.deepEqual(harness.drainSent(), ['2: PreVote']);
  });

  it('does not count a voter twice', () => {
    const harness = new QuorumHarness({ voters: [1, 2, 3, 4, 5] }).start();
    harness.advance(100);
    const { reply } = harness.takeRequest('Vote');
    const granted = voteResponse({ leaderId: -1, epoch: 0 }, errorCodes.NONE, true);
    reply(granted);
    reply(granted);
    assert.equal(harness.node.epoch, 0, 'two of five are not a majority');
  });

  it('returns to the known leader or to waiting when the pre-vote fails', () => {
    const following = new QuorumHarness().start().becomeFollower(2, 3);
    following.advance(timeouts.fetchTimeoutMs);
    assert.deepEqual(following.drainSent(), ['2: Fetch', '2: PreVote', '3: PreVote']);
    following.advance(timeouts.electionTimeoutMs);
    assert.deepEqual(following.drainSent(), ['2: Fetch'], 'it tries the leader again');
    assert.equal(following.node.epoch, 3, 'the epoch is unchanged');

    const waiting = new QuorumHarness().start();
    waiting.advance(100);
    waiting.respondToVote(false);
    waiting.respondToVote(false);
    assert.deepEqual(waiting.drainSent(), []);
    waiting.advance(99);
    assert.deepEqual(waiting.drainSent(), []);
    waiting.advance(1);
    assert.deepEqual(waiting.drainSent(), ['2: PreVote', '3: PreVote']);
  });

  it('backs off for a random time after losing as a candidate, then starts with a pre-vote again', () => {
    const harness = new QuorumHarness({ random: () => 0.5 }).start();
    harness.advance(150);
    harness.respondToVote(true);
    harness.takeRequest('Vote');
    harness.respondToVote(false);
    harness.respondToVote(false);
    assert.deepEqual(harness.drainSent(), []);
    harness.advance(50);
    assert.deepEqual(harness.drainSent(), []);
    harness.advance(1);
    assert.deepEqual(harness.drainSent(), ['2: PreVote', '3: PreVote']);
    assert.equal(harness.node.epoch, 1);
  });

  it('ends when another node has won', () => {
    const harness = new QuorumHarness().start();
    harness.advance(100);
    harness.respondToVote(true);
    harness.takeRequest('Vote');
    harness
      .takeRequest('Vote')
      .reply(voteResponse({ leaderId: 3, epoch: 4 }, errorCodes.FENCED_LEADER_EPOCH, false));
    assert.deepEqual([harness.node.leaderId, harness.node.epoch], [3, 4]);
    assert.deepEqual(harness.saved, { epoch: 4, votedId: -1, leaderId: 3 });
  });

  it('ignores a response to a request that was sent in a previous role', () => {
    const harness = new QuorumHarness().start();
    harness.advance(100);
    const staleRequest = harness.takeRequest('Vote');
    harness.becomeFollower(2, 1);
    staleRequest.reply(voteResponse({ leaderId: -1, epoch: 0 }, errorCodes.NONE, true));
    assert.deepEqual([harness.node.leaderId, harness.node.epoch], [2, 1]);
  });

  it('is not postponed indefinitely by epochs that increase without a leader', () => {
    const harness = new QuorumHarness().start();
    harness.advance(60);
    harness.vote({ from: 2, epoch: 1, log: { offset: 0, epoch: 0 }, preVote: true });
    harness.advance(39);
    assert.deepEqual(harness.drainSent(), []);
    harness.advance(1);
    assert.deepEqual(harness.drainSent(), ['2: PreVote', '3: PreVote']);
  });
});

describe('a restarted node', () => {
  it('resigns if it was the leader, and neither leads nor votes in that epoch', () => {
    const harness = new QuorumHarness({ saved: { epoch: 6, votedId: 1, leaderId: 1 } }).start();
    assert.equal(harness.node.isLeader, false);
    assert.equal(harness.node.leaderId, -1);
    assert.deepEqual(harness.drainSent(), ['2: EndQuorumEpoch', '3: EndQuorumEpoch']);
    assert.equal(harness.vote({ from: 2, epoch: 6, log: { offset: 9, epoch: 5 } }).voteGranted, false);
    harness.advance(100);
    assert.equal(harness.node.epoch, 7);
    assert.deepEqual(harness.saved, { epoch: 7, votedId: -1, leaderId: -1 });
  });

  it('fetches from its leader immediately if it was a follower', () => {
    const harness = new QuorumHarness({
      saved: { epoch: 6, votedId: 3, leaderId: 3 },
      logEpochs: [5, 6],
    }).start();
    const { to, body } = harness.takeRequest('Fetch');
    const partition = body.topics[0]?.partitions[0];
    assert.deepEqual(
      [to, partition?.currentLeaderEpoch, partition?.fetchOffset, partition?.lastFetchedEpoch],
      [3, 6, 2, 6],
    );
    assert.equal(body.replicaState.replicaId, 1);
  });

  it('uses the epoch of its log if that is higher than the saved epoch', () => {
    const harness = new QuorumHarness({
      saved: { epoch: 2, votedId: 1, leaderId: 1 },
      logEpochs: [1, 4],
    }).start();
    assert.deepEqual([harness.node.epoch, harness.node.leaderId], [4, -1]);
    assert.deepEqual(harness.drainSent(), []);
  });

  it('does not follow itself when other nodes still report it as the leader', () => {
    const harness = new QuorumHarness({ saved: { epoch: 6, votedId: 1, leaderId: 1 } }).start();
    const topics = [
      {
        topicName: '__cluster_metadata',
        partitions: [{ partitionIndex: 0, errorCode: 0, leaderId: 1, leaderEpoch: 6 }],
      },
    ];
    harness.takeRequest('EndQuorumEpoch').reply({ errorCode: 0, topics });
    assert.deepEqual([harness.node.leaderId, harness.node.epoch], [-1, 6]);
  });
});
