/**
 * Tests how a follower fetches a snapshot in chunks when the leader has deleted the records that it needs
 * (KIP-630).
 */
import assert from 'node:assert/strict';
import { InvariantError } from '../../../../../src/cluster/broker/assert.ts';
import { encodeSnapshot } from '../../../../../src/cluster/broker/quorum/snapshot.ts';
import {
  fetchSnapshotRequest,
  type SnapshotChunk,
} from '../../../../../src/cluster/broker/quorum/snapshotMessages.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { createEpochBatches, QuorumHarness, timeouts } from './quorumHarness.ts';

const leader = { leaderId: 2, epoch: 5 };
const snapshot = encodeSnapshot(
  { offset: 10, epoch: 4 },
  { lastContainedLogTimestamp: 900, records: ['a', 'b', 'c'].map((text) => Buffer.from(text)) },
);
const { offset, epoch } = snapshot;
const snapshotId = { endOffset: offset, epoch };

/**
 * Creates a leader of epoch 1 with `count` committed records, all replaced by a snapshot at offset `count`.
 */
function leaderWithSnapshot(count = 4): QuorumHarness {
  const harness = new QuorumHarness().start().becomeLeader();
  for (let index = 1; index < count; index++) harness.node.append([Buffer.from(`${index}`)]);
  harness.fetch({ from: 2, epoch: 1, log: { offset: count, epoch: 1 }, maxWaitMs: 0 });
  createSnapshot(harness, count - 1, 'first');
  createSnapshot(harness, count, 'second');
  return harness;
}

function createSnapshot({ node }: QuorumHarness, end: number, text: string): void {
  node.createSnapshot(
    { offset: end, epoch: 1 },
    { lastContainedLogTimestamp: 0, records: [Buffer.from(text)] },
  );
}

function chunkBytes({ unalignedRecords }: SnapshotChunk): Buffer {
  return Buffer.isBuffer(unalignedRecords) ? unalignedRecords : Buffer.concat([...unalignedRecords]);
}

describe('createSnapshot', () => {
  it('requires a committed end offset and the epoch of the last included record', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    harness.node.append([Buffer.from('a')]);
    assert.throws(() => createSnapshot(harness, 2, 'not committed'), InvariantError);
    harness.fetch({ from: 2, epoch: 1, log: { offset: 2, epoch: 1 } });
    const contents = { lastContainedLogTimestamp: 0, records: [] };
    assert.throws(() => harness.node.createSnapshot({ offset: 2, epoch: 3 }, contents), InvariantError);
    createSnapshot(harness, 2, 'committed');
    assert.equal(harness.snapshots.latest?.offset, 2);
  });

  it('deletes the log before the oldest retained snapshot', () => {
    const harness = leaderWithSnapshot(4);
    assert.deepEqual(
      harness.snapshots.all.map(({ offset: end }) => end),
      [4],
    );
    assert.equal(harness.log.logStartOffset, 4);
    assert.equal(harness.log.sizeBytes < 500, true);
  });
});

describe('a leader with a snapshot', () => {
  it('returns the snapshot ID to a follower that needs earlier records', () => {
    const harness = leaderWithSnapshot();
    for (const log of [
      { offset: 0, epoch: 0 },
      { offset: 3, epoch: 1 },
      { offset: 4, epoch: 0 },
    ]) {
      const [response] = harness.fetch({ from: 3, epoch: 1, log });
      assert.deepEqual(response?.snapshotId, { endOffset: 4, epoch: 1 }, JSON.stringify(log));
      assert.equal(response?.errorCode, errorCodes.NONE);
      assert.equal(response?.logStartOffset, 4);
    }
    assert.equal(
      harness.node.describe().voters[2]?.logEndOffset,
      -1,
      'the log end offset of the follower is still unknown',
    );
  });

  it('serves fetches at or after the end of the snapshot from the log', () => {
    const harness = leaderWithSnapshot();
    harness.node.append([Buffer.from('next')]);
    const [response] = harness.fetch({ from: 3, epoch: 1, log: { offset: 4, epoch: 1 } });
    assert.equal(response?.snapshotId, undefined);
    assert.equal((response?.records as readonly Buffer[] | undefined)?.length, 1);
    const [ahead] = harness.fetch({ from: 3, epoch: 1, log: { offset: 9, epoch: 1 } });
    assert.deepEqual(ahead?.divergingEpoch, { epoch: 1, endOffset: 5 });
  });

  it('returns the snapshot in chunks of the requested size', () => {
    const harness = leaderWithSnapshot();
    const snapshotBytes = harness.snapshots.latest?.bytes ?? Buffer.alloc(0);
    const chunks: Buffer[] = [];
    for (let position = 0; position < snapshotBytes.length; position += 50) {
      const chunk = harness.fetchSnapshot({
        from: 3,
        epoch: 1,
        id: { offset: 4, epoch: 1 },
        position,
        maxBytes: 50,
      });
      assert.deepEqual([chunk.errorCode, chunk.position, chunk.size], [0, position, snapshotBytes.length]);
      assert.deepEqual(chunk.snapshotId, { endOffset: 4, epoch: 1 });
      chunks.push(chunkBytes(chunk));
    }
    assert.ok(Buffer.concat(chunks).equals(snapshotBytes));
  });

  it("rejects invalid requests with Kafka's errors, and includes the current leader", () => {
    const harness = leaderWithSnapshot();
    const size = harness.snapshots.latest?.bytes.length ?? 0;
    const id = { offset: 4, epoch: 1 };
    const fetchErrorCode = (overrides: Partial<Parameters<QuorumHarness['fetchSnapshot']>[0]>): number => {
      const chunk = harness.fetchSnapshot({ from: 3, epoch: 1, id, ...overrides });
      assert.deepEqual(chunk.currentLeader, { leaderId: 1, leaderEpoch: 1 });
      return chunk.errorCode;
    };
    assert.equal(fetchErrorCode({ epoch: 0 }), errorCodes.FENCED_LEADER_EPOCH);
    assert.equal(fetchErrorCode({ epoch: 2 }), errorCodes.UNKNOWN_LEADER_EPOCH);
    assert.equal(fetchErrorCode({ id: { offset: 3, epoch: 1 } }), errorCodes.SNAPSHOT_NOT_FOUND);
    assert.equal(fetchErrorCode({ id: { offset: 4, epoch: 2 } }), errorCodes.SNAPSHOT_NOT_FOUND);
    assert.equal(fetchErrorCode({ position: -1 }), errorCodes.POSITION_OUT_OF_RANGE);
    assert.equal(fetchErrorCode({ position: size }), errorCodes.POSITION_OUT_OF_RANGE);
    assert.equal(fetchErrorCode({ position: size - 1 }), errorCodes.NONE);
    const follower = new QuorumHarness().start().becomeFollower(2, 1);
    const { errorCode, currentLeader } = follower.fetchSnapshot({ from: 3, epoch: 1, id });
    assert.equal(errorCode, errorCodes.NOT_LEADER_OR_FOLLOWER);
    assert.deepEqual(currentLeader, { leaderId: 2, leaderEpoch: 1 });
  });

  it('rejects requests for anything but the metadata partition', () => {
    const harness = leaderWithSnapshot();
    const { body } = fetchSnapshotRequest(3, 1, { offset: 4, epoch: 1 }, 0, 100);
    const results: unknown[] = [];
    const sendRequest = (topics: typeof body.topics): void =>
      harness.node.handleFetchSnapshot({ ...body, topics }, (response) =>
        results.push([
          response.errorCode,
          response.topics[0]?.name,
          response.topics[0]?.partitions[0]?.errorCode,
        ]),
      );
    const [topic] = body.topics;
    assert.ok(topic !== undefined);
    sendRequest([]);
    sendRequest([topic, topic]);
    sendRequest([{ ...topic, name: 'orders' }]);
    assert.deepEqual(results, [
      [errorCodes.INVALID_REQUEST, undefined, undefined],
      [errorCodes.INVALID_REQUEST, undefined, undefined],
      [errorCodes.NONE, 'orders', errorCodes.UNKNOWN_TOPIC_OR_PARTITION],
    ]);
  });

  it('counts a voter that fetches the snapshot as alive', () => {
    const harness = leaderWithSnapshot();
    for (let round = 0; round < 5; round++) {
      harness.advance(timeouts.fetchTimeoutMs);
      harness.fetchSnapshot({ from: 3, epoch: 1, id: { offset: 4, epoch: 1 }, maxBytes: 1 });
    }
    assert.equal(harness.node.isLeader, true);
    harness.advance(2 * timeouts.fetchTimeoutMs);
    assert.equal(harness.node.isLeader, false);
  });
});

describe('a follower that is redirected to a snapshot', () => {
  function redirectedFollower(logEpochs: readonly number[] = [], fetchMaxBytes = 60): QuorumHarness {
    const saved = { epoch: 5, votedId: -1, leaderId: 2 };
    const harness = new QuorumHarness({ logEpochs, saved, fetchMaxBytes }).start();
    harness.respondToFetch(leader, { snapshotId });
    return harness;
  }

  function fetchAll(harness: QuorumHarness): void {
    const chunks = Math.ceil(snapshot.bytes.length / 60);
    for (let chunk = 0; chunk < chunks; chunk++) harness.respondToFetchSnapshot(leader, snapshot);
  }

  it('fetches the snapshot in chunks, replaces its log, and resumes fetching after it', () => {
    const harness = redirectedFollower([1, 1, 3]);
    fetchAll(harness);
    assert.deepEqual(harness.events, ['leader 2 epoch 5', 'snapshot 10@4 a,b,c']);
    assert.equal(harness.node.highWatermark, 10);
    assert.deepEqual([harness.log.logStartOffset, harness.log.logEndOffset], [10, 10]);
    const request = harness.takeRequest('Fetch');
    const partition = request.body.topics[0]?.partitions[0];
    assert.deepEqual(
      [
        partition?.fetchOffset,
        partition?.lastFetchedEpoch,
        partition?.logStartOffset,
        partition?.highWatermark,
      ],
      [10, 4, 10, 10],
    );
  });

  it('delivers the records after the snapshot once and in order', () => {
    const harness = redirectedFollower();
    fetchAll(harness);
    harness.respondToFetch(leader, { records: createEpochBatches([5, 5], 10), highWatermark: 12 });
    assert.deepEqual(harness.events.slice(2), ['10@5 record 10', '11@5 record 11']);
    assert.equal(harness.node.logEndOffset, 12);
  });

  it('uses the end of the snapshot as its log end in vote requests', () => {
    const harness = redirectedFollower();
    fetchAll(harness);
    harness.becomeFollower(3, 6);
    harness.advance(2 * timeouts.fetchTimeoutMs);
    const partition = harness.takeRequest('Vote').body.topics[0]?.partitions[0];
    assert.deepEqual([partition?.lastOffset, partition?.lastOffsetEpoch], [10, 4]);
  });

  it('resumes fetching the log if the leader has deleted the snapshot in the meantime', () => {
    const harness = redirectedFollower([1]);
    harness.respondToFetchSnapshot(leader, snapshot);
    harness.respondToFetchSnapshot(leader, snapshot, { errorCode: errorCodes.SNAPSHOT_NOT_FOUND });
    assert.deepEqual(harness.drainSent(), []);
    harness.advance(timeouts.retryBackoffMs);
    assert.equal(harness.takeRequest('Fetch').body.topics[0]?.partitions[0]?.fetchOffset, 1);
    assert.equal(harness.snapshots.latest, undefined);
  });

  it('starts an election if the leader fails during the download', () => {
    const harness = redirectedFollower();
    harness.respondToFetchSnapshot(leader, snapshot);
    harness.takeRequest('FetchSnapshot').reply(undefined);
    harness.advance(0);
    assert.deepEqual(harness.drainSent(), ['2: PreVote', '3: PreVote']);
  });

  it('keeps its log if the snapshot is corrupt', () => {
    const damaged = { ...snapshot, bytes: Buffer.from(snapshot.bytes).fill(7, 100, 110) };
    const harness = redirectedFollower([1, 1], 10_000);
    harness.respondToFetchSnapshot(leader, damaged);
    assert.equal(harness.takeRequest('Fetch').body.topics[0]?.partitions[0]?.fetchOffset, 2);
    assert.deepEqual([harness.log.logEndOffset, harness.snapshots.latest], [2, undefined]);
    assert.deepEqual(harness.events, ['leader 2 epoch 5']);
  });

  it('does not mix chunks of different snapshots', () => {
    for (const mismatch of [
      { snapshotId: { endOffset: 11, epoch: 4 } },
      { position: 0 },
      { unalignedRecords: Buffer.alloc(0) },
      { size: 61 },
    ]) {
      const harness = redirectedFollower([1]);
      harness.respondToFetchSnapshot(leader, snapshot);
      harness.respondToFetchSnapshot(leader, snapshot, mismatch);
      assert.deepEqual(harness.drainSent(), ['2: Fetch'], JSON.stringify(mismatch));
      assert.equal(harness.snapshots.latest, undefined);
    }
  });

  it('throws an invariant error instead of discarding committed records', () => {
    const harness = new QuorumHarness({
      logEpochs: Array.from({ length: 12 }, () => 4),
      saved: { epoch: 5, votedId: -1, leaderId: 2 },
    }).start();
    harness.respondToFetch(leader, { records: [], highWatermark: 12 });
    harness.respondToFetch(leader, { snapshotId });
    assert.throws(() => harness.respondToFetchSnapshot(leader, snapshot), InvariantError);
  });
});

describe('a node that starts with a snapshot', () => {
  it('loads the snapshot, treats it as committed, and continues with the log after it', () => {
    const harness = new QuorumHarness({ snapshot, saved: { epoch: 5, votedId: -1, leaderId: 2 } });
    harness.log.truncateFullyAndStartAt(10);
    harness.log.appendAsFollower(createEpochBatches([5, 5], 10));
    harness.start();
    assert.deepEqual(harness.events, ['snapshot 10@4 a,b,c', 'leader 2 epoch 5']);
    assert.equal(harness.node.highWatermark, 10);
    harness.respondToFetch(leader, { records: [], highWatermark: 11 });
    assert.deepEqual(harness.events.slice(2), ['10@5 record 10']);
  });

  it('discards a log that ends before the snapshot because of a crash', () => {
    const { log, node } = new QuorumHarness({ snapshot, logEpochs: [1, 1, 1] });
    assert.deepEqual([log.logStartOffset, node.logEndOffset], [10, 10]);
  });

  it('redirects followers that lack the earlier records to the snapshot when it leads', () => {
    const harness = new QuorumHarness({ snapshot }).start().becomeLeader();
    assert.equal(harness.node.logEndOffset, 11);
    const [response] = harness.fetch({ from: 3, epoch: harness.node.epoch, log: { offset: 0, epoch: 0 } });
    assert.deepEqual(response?.snapshotId, snapshotId);
  });
});
