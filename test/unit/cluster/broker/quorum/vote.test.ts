/** Tests when a node in each role grants a vote or a pre-vote (KIP-595, KIP-996). */
import assert from 'node:assert/strict';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { QuorumHarness } from './quorumHarness.ts';

const emptyLog = { offset: 0, epoch: 0 };

describe('Vote', () => {
  it('grants the vote to only one candidate per epoch, and saves it', () => {
    const harness = new QuorumHarness().start();
    const granted = harness.vote({ from: 2, epoch: 1, log: emptyLog });
    assert.deepEqual(granted, {
      partitionIndex: 0,
      errorCode: errorCodes.NONE,
      leaderId: -1,
      leaderEpoch: 1,
      voteGranted: true,
    });
    assert.deepEqual(harness.saved, { epoch: 1, votedId: 2, leaderId: -1 });
    assert.equal(harness.vote({ from: 3, epoch: 1, log: emptyLog }).voteGranted, false);
    assert.equal(harness.vote({ from: 2, epoch: 1, log: emptyLog }).voteGranted, true);
    assert.equal(harness.vote({ from: 3, epoch: 2, log: emptyLog }).voteGranted, true);
    assert.deepEqual(harness.saved, { epoch: 2, votedId: 3, leaderId: -1 });
  });

  it('remembers the vote across a restart', () => {
    const saved = { epoch: 4, votedId: 2, leaderId: -1 };
    const harness = new QuorumHarness({ saved }).start();
    assert.equal(harness.vote({ from: 3, epoch: 4, log: emptyLog }).voteGranted, false);
    assert.equal(harness.vote({ from: 2, epoch: 4, log: emptyLog }).voteGranted, true);
  });

  it('rejects a candidate whose log is behind, comparing epochs before offsets', () => {
    const cases: readonly [log: { offset: number; epoch: number }, granted: boolean][] = [
      [{ offset: 2, epoch: 2 }, false],
      [{ offset: 3, epoch: 2 }, true],
      [{ offset: 4, epoch: 2 }, true],
      [{ offset: 9, epoch: 1 }, false],
      [{ offset: 1, epoch: 3 }, true],
    ];
    for (const [log, granted] of cases) {
      for (const preVote of [false, true]) {
        const harness = new QuorumHarness({ logEpochs: [1, 1, 2] }).start();
        const response = harness.vote({ from: 2, epoch: 5, log, preVote });
        assert.equal(response.voteGranted, granted, `${JSON.stringify(log)}, preVote ${preVote}`);
        assert.equal(response.errorCode, errorCodes.NONE);
      }
    }
  });

  it('rejects an old epoch', () => {
    const harness = new QuorumHarness().start().becomeFollower(3, 7);
    const response = harness.vote({ from: 2, epoch: 6, log: emptyLog });
    assert.equal(response.errorCode, errorCodes.FENCED_LEADER_EPOCH);
    assert.equal(response.voteGranted, false);
    assert.deepEqual([response.leaderId, response.leaderEpoch], [3, 7]);
  });

  it('rejects non-voters, requests for another node and invalid requests', () => {
    const harness = new QuorumHarness().start();
    const voteErrorCode = (request: Parameters<typeof harness.vote>[0]): number =>
      harness.vote(request).errorCode;
    assert.equal(voteErrorCode({ from: 9, epoch: 1, log: emptyLog }), errorCodes.INCONSISTENT_VOTER_SET);
    assert.equal(voteErrorCode({ from: 1, epoch: 1, log: emptyLog }), errorCodes.INCONSISTENT_VOTER_SET);
    assert.equal(voteErrorCode({ from: -1, epoch: 1, log: emptyLog }), errorCodes.INVALID_REQUEST);
    assert.equal(
      voteErrorCode({ from: 2, epoch: 1, log: { offset: -1, epoch: 0 } }),
      errorCodes.INVALID_REQUEST,
    );
    assert.equal(
      voteErrorCode({ from: 2, epoch: 1, log: { offset: 1, epoch: 1 } }),
      errorCodes.INVALID_REQUEST,
    );
    assert.equal(voteErrorCode({ from: 2, epoch: 1, log: emptyLog, to: 3 }), errorCodes.INVALID_VOTER_KEY);
    const topics = [{ topicName: 'orders', partitions: [] }];
    const responses: unknown[] = [];
    harness.node.handleVote({ clusterId: null, voterId: 1, topics }, (response) => responses.push(response));
    assert.deepEqual(responses, [{ errorCode: errorCodes.INVALID_REQUEST, topics: [] }]);
    assert.equal(harness.saved?.votedId ?? -1, -1);
  });

  it('makes a leader step down only for a higher epoch', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    assert.equal(harness.vote({ from: 3, epoch: 1, log: { offset: 9, epoch: 0 } }).voteGranted, false);
    assert.equal(harness.node.isLeader, true);
    assert.equal(harness.vote({ from: 3, epoch: 2, log: { offset: 9, epoch: 1 } }).voteGranted, true);
    assert.equal(harness.node.isLeader, false);
    assert.equal(harness.node.leaderId, -1);
    assert.equal(harness.node.epoch, 2);
  });
});

describe('PreVote', () => {
  it('does not change the state of the receiving node', () => {
    const harness = new QuorumHarness().start();
    for (const from of [2, 3]) {
      assert.equal(harness.vote({ from, epoch: 0, log: emptyLog, preVote: true }).voteGranted, true);
    }
    assert.equal(harness.saved, undefined);
    assert.equal(harness.node.epoch, 0);
  });

  it('is rejected by a follower only while its leader responds', () => {
    const harness = new QuorumHarness().start().becomeFollower(2, 1);
    const preVote = (): boolean =>
      harness.vote({ from: 3, epoch: 1, log: { offset: 9, epoch: 1 }, preVote: true }).voteGranted;
    assert.equal(preVote(), true, 'the leader has not responded yet');
    harness.respondToFetch({ leaderId: 2, epoch: 1 });
    assert.equal(preVote(), false, 'the leader responds');
    harness.takeRequest('Fetch').reply(undefined);
    assert.equal(preVote(), true, 'the connection broke');
    assert.equal(harness.node.leaderId, 2, 'the leader is unchanged');
  });

  it('is rejected by the leader', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    const response = harness.vote({ from: 3, epoch: 1, log: { offset: 9, epoch: 1 }, preVote: true });
    assert.deepEqual([response.voteGranted, response.leaderId, response.leaderEpoch], [false, 1, 1]);
    assert.equal(harness.node.isLeader, true);
  });

  it('is valid in an epoch that already has records, unlike a vote', () => {
    const harness = new QuorumHarness({ logEpochs: [1] }).start();
    const log = { offset: 1, epoch: 1 };
    assert.equal(harness.vote({ from: 2, epoch: 1, log, preVote: true }).voteGranted, true);
    assert.equal(harness.vote({ from: 2, epoch: 1, log }).errorCode, errorCodes.INVALID_REQUEST);
  });

  it('is granted by a candidate or resigned node based on the log alone, although it has already voted', () => {
    const candidate = new QuorumHarness().start();
    candidate.advance(100);
    candidate.respondToVote(true);
    const resigned = new QuorumHarness({ saved: { epoch: 1, votedId: 1, leaderId: 1 } }).start();
    for (const harness of [candidate, resigned]) {
      assert.equal(harness.node.epoch, 1);
      assert.equal(harness.vote({ from: 2, epoch: 1, log: emptyLog, preVote: true }).voteGranted, true);
      assert.equal(harness.vote({ from: 2, epoch: 1, log: emptyLog }).voteGranted, false);
    }
  });
});
