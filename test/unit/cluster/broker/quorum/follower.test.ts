/** Tests how a follower replicates the leader's log, truncates on divergence and detects a failed leader. */
import assert from 'node:assert/strict';
import { InvariantError } from '../../../../../src/cluster/broker/assert.ts';
import { fetchResponse } from '../../../../../src/cluster/broker/quorum/messages.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { createEpochBatches, QuorumHarness, timeouts } from './quorumHarness.ts';

const leader = { leaderId: 2, epoch: 5 };

function startFollower(logEpochs: readonly number[] = []): QuorumHarness {
  const saved = { epoch: 5, votedId: -1, leaderId: 2 };
  return new QuorumHarness({ logEpochs, saved }).start();
}

/** Returns the epoch of each record in the log. */
function recordEpochs(harness: QuorumHarness): readonly (number | undefined)[] {
  return Array.from({ length: harness.node.logEndOffset }, (_, offset) =>
    harness.log.epochs.epochForOffset(offset),
  );
}

describe('a follower', () => {
  it('appends fetched records, updates the high watermark, and fetches from the new log end offset', () => {
    const harness = startFollower([1]);
    harness.respondToFetch(leader, { records: createEpochBatches([1, 5], 1), highWatermark: 2 });
    assert.deepEqual(recordEpochs(harness), [1, 1, 5]);
    assert.equal(harness.node.highWatermark, 2);
    assert.deepEqual(harness.events, ['leader 2 epoch 5', '0@1 record 0', '1@1 record 1']);
    const partition = harness.takeRequest('Fetch').body.topics[0]?.partitions[0];
    assert.deepEqual(
      [
        partition?.fetchOffset,
        partition?.lastFetchedEpoch,
        partition?.highWatermark,
        partition?.currentLeaderEpoch,
      ],
      [3, 5, 2, 5],
    );
  });

  it('never advances the high watermark beyond its log end offset', () => {
    const harness = startFollower();
    harness.respondToFetch(leader, { records: createEpochBatches([1]), highWatermark: 7 });
    assert.equal(harness.node.highWatermark, 1);
    harness.respondToFetch(leader, { records: createEpochBatches([1], 1), highWatermark: 7 });
    assert.equal(harness.node.highWatermark, 2);
    harness.respondToFetch(leader, { highWatermark: -1 });
    harness.respondToFetch(leader, { highWatermark: 0 });
    assert.equal(harness.node.highWatermark, 2, 'the high watermark never decreases');
  });

  it('truncates a diverging log to the smaller end offset of the last common epoch', () => {
    const cases: readonly [
      ours: number[],
      diverging: { epoch: number; endOffset: number },
      kept: number[],
    ][] = [
      [[1, 1, 3, 3], { epoch: 1, endOffset: 2 }, [1, 1]],
      [[1, 1, 1, 3], { epoch: 1, endOffset: 2 }, [1, 1]],
      [[1, 3, 3, 3], { epoch: 2, endOffset: 4 }, [1]],
      [[1, 1, 3, 3], { epoch: 3, endOffset: 3 }, [1, 1, 3]],
      [[2, 2], { epoch: 1, endOffset: 5 }, []],
    ];
    for (const [localEpochs, divergingEpoch, remaining] of cases) {
      const harness = startFollower(localEpochs);
      harness.respondToFetch(leader, { divergingEpoch });
      assert.deepEqual(recordEpochs(harness), remaining);
      const partition = harness.takeRequest('Fetch').body.topics[0]?.partitions[0];
      assert.deepEqual(
        [partition?.fetchOffset, partition?.lastFetchedEpoch],
        [remaining.length, remaining.at(-1) ?? 0],
      );
    }
  });

  it('throws an invariant error instead of truncating committed records', () => {
    const harness = startFollower();
    harness.respondToFetch(leader, { records: createEpochBatches([1, 1]), highWatermark: 2 });
    const truncateCommitted = (): void =>
      harness.respondToFetch(leader, { divergingEpoch: { epoch: 1, endOffset: 1 } });
    assert.throws(truncateCommitted, InvariantError);
  });

  it('retries a failed fetch after a backoff', () => {
    const failures: readonly ((harness: QuorumHarness) => void)[] = [
      (harness) => harness.takeRequest('Fetch').reply(undefined),
      (harness) => harness.respondToFetch(leader, { errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER }),
    ];
    for (const fail of failures) {
      const harness = startFollower();
      fail(harness);
      harness.advance(timeouts.retryBackoffMs - 1);
      assert.deepEqual(harness.drainSent(), []);
      harness.advance(1);
      assert.deepEqual(harness.drainSent(), ['2: Fetch']);
    }
  });

  it('starts an election when the leader does not respond within the fetch timeout', () => {
    const harness = startFollower();
    harness.advance(150);
    harness.respondToFetch(leader);
    harness.advance(timeouts.fetchTimeoutMs - 1);
    assert.deepEqual(harness.drainSent(), ['2: Fetch']);
    harness.advance(1);
    assert.deepEqual(harness.drainSent(), ['2: PreVote', '3: PreVote']);
    assert.equal(harness.node.leaderId, 2, 'it still knows the last leader');
  });

  it('starts an election after a per-voter delay when the connection to the leader breaks', () => {
    for (const [nodeId, delayMs] of [
      [1, 0],
      [3, timeouts.retryBackoffMs],
    ] as const) {
      const harness = new QuorumHarness({ nodeId, saved: { epoch: 5, votedId: -1, leaderId: 2 } }).start();
      harness.respondToFetch(leader);
      harness.takeRequest('Fetch').reply(undefined);
      harness.advance(delayMs);
      assert.deepEqual(harness.drainSent().toSorted(), ['2: PreVote', `${4 - nodeId}: PreVote`].toSorted());
    }
  });

  it('waits for the fetch timeout if the leader has never responded', () => {
    const harness = startFollower();
    harness.takeRequest('Fetch').reply(undefined);
    harness.advance(timeouts.fetchTimeoutMs - 1);
    assert.deepEqual(harness.drainSent(), ['2: Fetch']);
  });

  it('follows the new leader that the old leader reports', () => {
    const harness = startFollower();
    harness.respondToFetch({ leaderId: 3, epoch: 6 }, { errorCode: errorCodes.FENCED_LEADER_EPOCH });
    assert.deepEqual([harness.node.leaderId, harness.node.epoch], [3, 6]);
    assert.deepEqual(harness.drainSent(), ['3: Fetch']);
    assert.deepEqual(harness.saved, { epoch: 6, votedId: -1, leaderId: 3 });
  });

  it('ignores the records in a response from an older epoch', () => {
    const harness = startFollower();
    const staleRequest = harness.takeRequest('Fetch');
    harness.becomeFollower(2, 6);
    staleRequest.reply(
      fetchResponse(leader, { errorCode: 0, highWatermark: 1, records: createEpochBatches([5]) }),
    );
    assert.equal(harness.node.logEndOffset, 0);
  });
});

describe('BeginQuorumEpoch', () => {
  it('makes the node a follower, and saves the state', () => {
    const harness = new QuorumHarness().start();
    const response = harness.beginQuorumEpoch(3, 4);
    assert.deepEqual(response, { partitionIndex: 0, errorCode: 0, leaderId: 3, leaderEpoch: 4 });
    assert.deepEqual(harness.saved, { epoch: 4, votedId: -1, leaderId: 3 });
    assert.deepEqual(harness.drainSent(), ['3: Fetch']);
    assert.equal(harness.beginQuorumEpoch(3, 4).errorCode, 0, 'a repeated request changes nothing');
    assert.deepEqual(harness.drainSent(), []);
  });

  it('rejects an old epoch, an unknown voter, a second leader and a wrong recipient', () => {
    const harness = startFollower();
    assert.equal(harness.beginQuorumEpoch(2, 4).errorCode, errorCodes.FENCED_LEADER_EPOCH);
    assert.equal(harness.beginQuorumEpoch(9, 6).errorCode, errorCodes.INCONSISTENT_VOTER_SET);
    assert.equal(
      harness.beginQuorumEpoch(3, 5).errorCode,
      errorCodes.INVALID_REQUEST,
      'an epoch has one leader',
    );
    assert.deepEqual([harness.node.leaderId, harness.node.epoch], [2, 5]);
    assert.equal(harness.beginQuorumEpoch(3, 6, 2).errorCode, errorCodes.INVALID_VOTER_KEY);
  });

  it('keeps the vote that was cast in that epoch', () => {
    const harness = new QuorumHarness({ saved: { epoch: 4, votedId: 2, leaderId: -1 } }).start();
    harness.beginQuorumEpoch(3, 4);
    assert.deepEqual(harness.saved, { epoch: 4, votedId: 2, leaderId: 3 });
  });
});

describe('EndQuorumEpoch', () => {
  it('makes the first successor start an election immediately, and the others later', () => {
    const waits = [
      [[1, 3], 0],
      [[3, 1], 50],
      [[3], 100],
    ] as const;
    for (const [successors, waitMs] of waits) {
      const harness = startFollower();
      harness.respondToFetch(leader);
      assert.equal(harness.endQuorumEpoch(2, 5, successors).errorCode, 0);
      harness.drainSent();
      if (waitMs > 0) harness.advance(waitMs - 1);
      assert.deepEqual(harness.drainSent(), []);
      harness.advance(1);
      assert.deepEqual(harness.drainSent(), ['2: PreVote', '3: PreVote']);
    }
  });

  it('allows followers to grant pre-votes', () => {
    const harness = startFollower();
    harness.respondToFetch(leader);
    harness.endQuorumEpoch(2, 5, [3, 1]);
    assert.equal(
      harness.vote({ from: 3, epoch: 5, log: { offset: 0, epoch: 0 }, preVote: true }).voteGranted,
      true,
    );
  });

  it('rejects an old epoch', () => {
    const harness = startFollower();
    assert.equal(harness.endQuorumEpoch(2, 4, [1]).errorCode, errorCodes.FENCED_LEADER_EPOCH);
    harness.drainSent();
    harness.advance(timeouts.fetchTimeoutMs - 1);
    assert.deepEqual(harness.drainSent(), []);
  });
});
