/** Tests how a leader responds to fetches, commits records and resigns. */
import assert from 'node:assert/strict';
import { decodeControlKey } from '../../../../../src/formats/protocol/controlRecords.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { leaderChangeMessage } from '../../../../../src/formats/protocol/messages/leaderChangeMessage.ts';
import { isControl, readLeaderEpoch } from '../../../../../src/formats/protocol/recordBatch.ts';
import { decodeRecords } from '../../../../../src/formats/protocol/records.ts';
import { decodeMessage } from '../../../../../src/formats/protocol/schema.ts';
import { type FetchPartitionResponse, QuorumHarness, timeouts } from './quorumHarness.ts';

const record = [Buffer.from('a')];

function concatRecords(response: FetchPartitionResponse | undefined): Buffer {
  return Buffer.concat([...((response?.records ?? []) as readonly Buffer[])]);
}

describe('a new leader', () => {
  it('starts its epoch with a LeaderChange record, and sends BeginQuorumEpoch', () => {
    const harness = new QuorumHarness({
      logEpochs: [1, 1],
      saved: { epoch: 1, votedId: -1, leaderId: -1 },
    }).start();
    harness.becomeLeader();
    assert.equal(harness.node.logEndOffset, 3);
    const [batch] = harness.log.read(2, 1000, 3, true).records;
    assert.ok(batch !== undefined && isControl(batch, 0));
    assert.equal(readLeaderEpoch(batch, 0), 2);
    const [change] = decodeRecords(batch);
    assert.equal(decodeControlKey(change?.key ?? null), 2);
    // Version 0 of Kafka's LeaderChangeMessage, byte by byte: version, leader, voters 1 2 3, granting voters
    // 1 2.
    assert.equal(
      change?.value?.toString('hex'),
      `0000${'00000001'}04${'0000000100'}${'0000000200'}${'0000000300'}03${'0000000100'}${'0000000200'}00`,
    );
    const message = decodeMessage(leaderChangeMessage, 0, change?.value ?? Buffer.alloc(0));
    assert.deepEqual(
      message.voters.map(({ voterId }) => voterId),
      [1, 2, 3],
    );
    assert.deepEqual(harness.drainSent(), ['3: Vote', '2: BeginQuorumEpoch', '3: BeginQuorumEpoch']);
  });

  it('resends BeginQuorumEpoch to voters that do not fetch', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    harness.drainSent();
    harness.advance(timeouts.fetchTimeoutMs / 2 - 1);
    harness.fetch({ from: 2, epoch: 1, log: { offset: 0, epoch: 0 } });
    harness.advance(1);
    assert.deepEqual(harness.drainSent(), ['3: BeginQuorumEpoch']);
  });

  it('commits records of older epochs only together with a record of its own epoch', () => {
    const harness = new QuorumHarness({
      logEpochs: [1, 1, 1],
      saved: { epoch: 1, votedId: -1, leaderId: -1 },
    });
    harness.start().becomeLeader();
    harness.fetch({ from: 2, epoch: 2, log: { offset: 3, epoch: 1 } });
    assert.equal(harness.node.highWatermark, -1, 'three records on a majority, none of this epoch');
    assert.deepEqual(harness.events, ['leader -1 epoch 1', 'leader -1 epoch 2']);
    harness.fetch({ from: 2, epoch: 2, log: { offset: 4, epoch: 2 } });
    assert.equal(harness.node.highWatermark, 4);
    assert.deepEqual(harness.events.slice(2), [
      '0@1 record 0',
      '1@1 record 1',
      '2@1 record 2',
      'leader 1 epoch 2',
    ]);
  });
});

describe('Fetch from a leader', () => {
  it('rejects a wrong epoch, an invalid position and a request to a follower', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    const fetchErrorCode = (epoch: number, log = { offset: 0, epoch: 0 }): number | undefined =>
      harness.fetch({ from: 2, epoch, log })[0]?.errorCode;
    assert.equal(fetchErrorCode(0), errorCodes.FENCED_LEADER_EPOCH);
    assert.equal(fetchErrorCode(2), errorCodes.UNKNOWN_LEADER_EPOCH);
    assert.equal(fetchErrorCode(1, { offset: -1, epoch: 0 }), errorCodes.INVALID_REQUEST);
    assert.equal(fetchErrorCode(1, { offset: 0, epoch: -1 }), errorCodes.INVALID_REQUEST);
    assert.equal(fetchErrorCode(1, { offset: 0, epoch: 2 }), errorCodes.INVALID_REQUEST);
    harness.becomeFollower(3, 2);
    const [response] = harness.fetch({ from: 2, epoch: 2, log: { offset: 0, epoch: 0 } });
    assert.equal(response?.errorCode, errorCodes.NOT_LEADER_OR_FOLLOWER);
    assert.deepEqual(response?.currentLeader, { leaderId: 3, leaderEpoch: 2 });
  });

  it('rejects a request that is not for the metadata topic', () => {
    const harness = new QuorumHarness().start().becomeFollower(2, 1);
    const { body } = harness.takeRequest('Fetch');
    const responses: unknown[] = [];
    harness.node.handleFetch({ ...body, topics: [] }, (response) => responses.push(response));
    assert.deepEqual(responses, [{ errorCode: errorCodes.INVALID_REQUEST, responses: [] }]);
  });

  it('returns records beyond the high watermark, exactly as they are stored', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    harness.node.append([Buffer.from('a'), Buffer.from('b')]);
    const [response] = harness.fetch({ from: 2, epoch: 1, log: { offset: 0, epoch: 0 } });
    assert.deepEqual(concatRecords(response), Buffer.concat([...harness.log.read(0, 1e6, 3, true).records]));
    assert.equal(response?.highWatermark, -1);
    assert.deepEqual(response?.currentLeader, { leaderId: 1, leaderEpoch: 1 });
  });

  it('returns the diverging epoch, and does not count the fetch towards the high watermark', () => {
    const saved = { epoch: 5, votedId: -1, leaderId: -1 };
    const harness = new QuorumHarness({ logEpochs: [1, 1, 3], saved }).start().becomeLeader();
    const fetchDivergingEpoch = (offset: number, epoch: number) => {
      const [response] = harness.fetch({ from: 2, epoch: 6, log: { offset, epoch } });
      assert.deepEqual(response?.records, []);
      return response?.divergingEpoch;
    };
    assert.deepEqual(fetchDivergingEpoch(3, 1), { epoch: 1, endOffset: 2 });
    assert.deepEqual(fetchDivergingEpoch(5, 2), { epoch: 1, endOffset: 2 });
    assert.deepEqual(fetchDivergingEpoch(9, 3), { epoch: 3, endOffset: 3 });
    assert.deepEqual(fetchDivergingEpoch(9, 6), { epoch: 6, endOffset: 4 });
    assert.equal(harness.node.highWatermark, -1);
    const [valid] = harness.fetch({ from: 2, epoch: 6, log: { offset: 2, epoch: 1 } });
    assert.equal(valid?.divergingEpoch, undefined);
    assert.ok(concatRecords(valid).length > 0);
  });

  it('waits for new records, a new high watermark or the maximum wait time', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    const end = { offset: 1, epoch: 1 };
    const waiting = harness.fetch({ from: 2, epoch: 1, log: end, highWatermark: 1 });
    assert.equal(waiting.length, 0);
    harness.advance(49);
    assert.equal(waiting.length, 0);
    harness.advance(1);
    assert.equal(waiting.length, 1);
    assert.equal(waiting[0]?.highWatermark, 1);

    const forRecords = harness.fetch({ from: 2, epoch: 1, log: end, highWatermark: 1 });
    harness.node.append(record);
    assert.ok(concatRecords(forRecords[0]).length > 0);

    const next = { offset: 2, epoch: 1 };
    const forWatermark = harness.fetch({ from: 3, epoch: 1, log: next, highWatermark: 1 });
    assert.equal(forWatermark.length, 1, 'this fetch itself advanced the high watermark (KIP-1166)');
    assert.equal(forWatermark[0]?.highWatermark, 2);
    assert.equal(harness.fetch({ from: 3, epoch: 1, log: next, highWatermark: 2, maxWaitMs: 0 }).length, 1);
  });

  it('completes a pending fetch when leadership ends', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    const waiting = harness.fetch({ from: 2, epoch: 1, log: { offset: 1, epoch: 1 }, highWatermark: 1 });
    harness.becomeFollower(3, 2);
    assert.equal(waiting[0]?.errorCode, errorCodes.FENCED_LEADER_EPOCH);
    assert.deepEqual(waiting[0]?.currentLeader, { leaderId: 3, leaderEpoch: 2 });
  });

  it('does not count the fetch of a non-voter', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    harness.fetch({ from: -1, epoch: 1, log: { offset: 1, epoch: 1 } });
    harness.fetch({ from: 9, epoch: 1, log: { offset: 1, epoch: 1 } });
    assert.equal(harness.node.highWatermark, -1);
  });
});

describe('leadership', () => {
  it('ends when no majority has fetched for 1.5 fetch timeouts', () => {
    const harness = new QuorumHarness({ voters: [1, 2, 3, 4, 5] }).start();
    harness.advance(timeouts.electionTimeoutMs);
    harness.respondToVote(true);
    harness.respondToVote(true);
    harness.takeRequest('Vote');
    harness.takeRequest('Vote');
    harness.respondToVote(true);
    harness.respondToVote(true);
    assert.equal(harness.node.isLeader, true);
    const end = { offset: 1, epoch: 1 };
    harness.advance(299);
    harness.fetch({ from: 2, epoch: 1, log: end });
    harness.fetch({ from: 3, epoch: 1, log: end });
    harness.advance(299);
    assert.equal(harness.node.isLeader, true);
    harness.fetch({ from: 4, epoch: 1, log: end });
    harness.advance(1);
    assert.equal(harness.node.isLeader, false, 'the leader and one follower are not a majority of five');
    assert.equal(harness.node.leaderId, -1);
    assert.deepEqual(harness.events.at(-1), 'leader -1 epoch 1');
    const partition = harness.takeRequest('EndQuorumEpoch').body.topics[0]?.partitions[0];
    assert.deepEqual(partition?.preferredSuccessors.slice(0, 3).sort(), [2, 3, 4]);
  });

  it('is not resumed in the same epoch after the leader resigns', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    harness.advance(300);
    assert.equal(harness.node.append(record), undefined);
    assert.equal(harness.vote({ from: 2, epoch: 1, log: { offset: 9, epoch: 0 } }).voteGranted, false);
    harness.advance(100);
    assert.deepEqual([harness.node.epoch, harness.node.isLeader], [2, false]);
  });

  it('is handed over on shutdown to successors ordered by log length, and the node then sends nothing', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    harness.fetch({ from: 2, epoch: 1, log: { offset: 0, epoch: 0 } });
    harness.fetch({ from: 3, epoch: 1, log: { offset: 1, epoch: 1 } });
    let isCommitted: boolean | undefined;
    harness.node.whenCommitted(harness.node.append(record) ?? -1, (ok) => {
      isCommitted = ok;
    });
    harness.node.shutdown();
    assert.equal(isCommitted, false);
    const { to, body } = harness.takeRequest('EndQuorumEpoch');
    const partition = body.topics[0]?.partitions[0];
    assert.deepEqual([to, partition?.leaderEpoch, partition?.preferredSuccessors], [2, 1, [3, 2]]);
    harness.drainSent();
    harness.advance(10_000);
    assert.deepEqual(harness.drainSent(), []);
    assert.deepEqual(harness.fetch({ from: 2, epoch: 1, log: { offset: 0, epoch: 0 } }), []);
  });

  it('describes the known progress of each voter', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    harness.node.append(record);
    const startMs = harness.timers.now;
    harness.fetch({ from: 2, epoch: 1, log: { offset: 2, epoch: 1 } });
    harness.advance(10);
    harness.fetch({ from: 2, epoch: 1, log: { offset: 1, epoch: 1 } });
    assert.deepEqual(harness.node.describe(), {
      leaderId: 1,
      epoch: 1,
      highWatermark: 2,
      voters: [
        {
          replicaId: 1,
          logEndOffset: 2,
          lastFetchTimestamp: startMs + 10,
          lastCaughtUpTimestamp: startMs + 10,
        },
        { replicaId: 2, logEndOffset: 1, lastFetchTimestamp: startMs + 10, lastCaughtUpTimestamp: startMs },
        { replicaId: 3, logEndOffset: -1, lastFetchTimestamp: -1, lastCaughtUpTimestamp: -1 },
      ],
    });
  });
});
