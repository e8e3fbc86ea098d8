import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { scaleRuns } from '../../../../shortRun.ts';
import {
  allBatches,
  append,
  createBatch,
  createLog,
  endTransaction,
  noon,
  sequencedBatch,
  type TestProducer,
} from './batches.ts';

const {
  NONE,
  OUT_OF_ORDER_SEQUENCE_NUMBER,
  INVALID_PRODUCER_EPOCH,
  INVALID_TXN_STATE,
  TRANSACTION_COORDINATOR_FENCED,
} = errorCodes;

const send = (log: Log, producer: TestProducer, sequence: number, count = 1): number =>
  log.appendAsLeader(sequencedBatch(producer, sequence, count), 0, noon, 'client').error;
const lastSequence = 0x7fffffff;

describe('idempotent producers', () => {
  it('accepts any first sequence from an unknown producer, and continues from it', () => {
    const log = createLog();
    assert.deepEqual(
      [
        send(log, { id: 1 }, 16),
        send(log, { id: 1 }, 17, 3),
        send(log, { id: 1 }, 20),
        send(log, { id: 2 }, 0),
      ],
      [NONE, NONE, NONE, NONE],
    );
  });

  it('returns the original offsets for a duplicate of the last five batches, without appending', () => {
    const log = createLog();
    const batches = [0, 3, 6, 9, 12, 15].map((sequence) => sequencedBatch({ id: 7 }, sequence, 3));
    append(log, createBatch('before'), ...batches);
    const { sizeBytes } = log;
    batches.forEach((batch, index) => {
      const result = log.appendAsLeader(batch, 0, noon, 'client');
      if (index === 0) {
        assert.equal(result.error, OUT_OF_ORDER_SEQUENCE_NUMBER);
        return;
      }
      assert.deepEqual(
        [result.error, result.duplicate, result.firstOffset, result.lastOffset, result.logAppendTime],
        [NONE, true, 1 + index * 3, 3 + index * 3, noon],
      );
    });
    assert.equal(log.sizeBytes, sizeBytes);
    assert.equal(send(log, { id: 7 }, 18), NONE);
  });

  it('rejects sequence gaps and inexact duplicates', () => {
    const log = createLog();
    assert.equal(send(log, { id: 1 }, 0, 2), NONE);
    for (const [sequence, count] of [
      [3, 1],
      [5, 1],
      [1, 1],
      [0, 1],
      [0, 3],
    ] as const) {
      assert.equal(
        send(log, { id: 1 }, sequence, count),
        OUT_OF_ORDER_SEQUENCE_NUMBER,
        `${count} from ${sequence}`,
      );
    }
    assert.equal(send(log, { id: 1 }, 2), NONE);
  });

  it('restarts at sequence 0 with a new epoch, and fences the old epoch', () => {
    const log = createLog();
    assert.equal(send(log, { id: 1 }, 0), NONE);
    assert.equal(send(log, { id: 1, epoch: 1 }, 1), OUT_OF_ORDER_SEQUENCE_NUMBER);
    assert.equal(send(log, { id: 1, epoch: 1 }, 0), NONE);
    assert.equal(send(log, { id: 1, epoch: 0 }, 1), INVALID_PRODUCER_EPOCH);
    assert.equal(send(log, { id: 1, epoch: 0 }, 0), INVALID_PRODUCER_EPOCH, 'a duplicate of an old epoch');
  });

  it('wraps the sequence from 2^31-1 to 0, between batches and within a batch', () => {
    const log = createLog();
    assert.equal(send(log, { id: 1, epoch: 15 }, lastSequence), NONE);
    assert.equal(send(log, { id: 1, epoch: 15 }, 1), OUT_OF_ORDER_SEQUENCE_NUMBER);
    assert.equal(send(log, { id: 1, epoch: 15 }, 0), NONE);
    assert.equal(send(log, { id: 2 }, lastSequence - 10, 21), NONE);
    assert.equal(send(log, { id: 2 }, 10), NONE);
    const repeated = log.appendAsLeader(sequencedBatch({ id: 2 }, lastSequence - 10, 21), 0, noon, 'client');
    assert.deepEqual([repeated.error, repeated.duplicate, repeated.firstOffset], [NONE, true, 2]);
  });

  it('tracks producers on followers without validation, because the leader has validated them', () => {
    const leader = createLog();
    append(leader, sequencedBatch({ id: 1 }, 0));
    const [batch] = allBatches(leader);
    const follower = createLog();
    assert.ok(batch !== undefined);
    follower.appendAsFollower([batch]);
    const other = createLog();
    append(other, createBatch('x'), sequencedBatch({ id: 1 }, 5));
    const [, gap] = allBatches(other);
    assert.ok(gap !== undefined);
    follower.appendAsFollower([gap]);
    assert.equal(send(follower, { id: 1 }, 6), NONE);
    assert.equal(send(follower, { id: 1 }, 8), OUT_OF_ORDER_SEQUENCE_NUMBER);
  });

  it('expires an idle producer unless it has an open transaction', () => {
    const log = createLog({ producerIdExpirationMs: 1000 });
    append(log, sequencedBatch({ id: 1 }, 0), sequencedBatch({ id: 2, transactional: true }, 0));
    log.enforceRetention(noon + 999, 0);
    assert.equal(log.producers.activeProducers().length, 2);
    log.enforceRetention(noon + 1000, 0);
    assert.deepEqual(
      log.producers.activeProducers().map(({ producerId }) => producerId),
      [2],
    );
    assert.equal(send(log, { id: 1 }, 50), NONE);
  });

  it('keeps the producer state after its records are deleted', () => {
    const log = createLog();
    append(log, sequencedBatch({ id: 1 }, 0));
    log.advanceLogStartOffset(1);
    assert.equal(send(log, { id: 1 }, 5), OUT_OF_ORDER_SEQUENCE_NUMBER);
  });

  it('rebuilds the producer state from the remaining batches after truncation', () => {
    const log = createLog();
    append(log, sequencedBatch({ id: 1 }, 0), sequencedBatch({ id: 1 }, 1), sequencedBatch({ id: 2 }, 0));
    log.truncateTo(1);
    assert.deepEqual(
      log.producers.activeProducers().map(({ producerId, lastSequence: last }) => [producerId, last]),
      [[1, 0]],
    );
    assert.equal(send(log, { id: 1 }, 1), NONE);
  });

  it('limits the number of producers, and evicts the least recently active one first', () => {
    const log = createLog();
    append(log, sequencedBatch({ id: 0, transactional: true }, 0));
    for (let id = 1; id <= 10_001; id++) {
      append(log, sequencedBatch({ id }, 0));
      if (id === 5000) append(log, sequencedBatch({ id: 1 }, 1));
    }
    const known = new Set(log.producers.activeProducers().map(({ producerId }) => producerId));
    assert.deepEqual(
      [known.size, known.has(0), known.has(1), known.has(2), known.has(3)],
      [10_000, true, true, false, false],
    );
  });
});

describe('transactions in a log', () => {
  it('starts a transaction with the first transactional batch, and ends it with a marker', () => {
    const log = createLog();
    const producer = { id: 1, epoch: 3, transactional: true };
    append(log, createBatch('x'), sequencedBatch(producer, 0, 2), sequencedBatch(producer, 2));
    assert.ok(log.producers.hasOngoingTransaction(1, 3) && !log.producers.hasOngoingTransaction(1, 2));
    assert.deepEqual(log.producers.activeProducers(), [
      {
        producerId: 1,
        producerEpoch: 3,
        lastSequence: 2,
        lastTimestamp: noon,
        coordinatorEpoch: -1,
        currentTransactionFirstOffset: 1,
      },
    ]);
    assert.deepEqual([log.lastStableOffset(4), log.lastStableOffset(1), log.lastStableOffset(0)], [1, 1, 0]);
    assert.equal(endTransaction(log, producer, 'commit', 15).lastOffset, 4);
    assert.deepEqual(log.producers.activeProducers(), [
      {
        producerId: 1,
        producerEpoch: 3,
        lastSequence: 2,
        lastTimestamp: noon,
        coordinatorEpoch: 15,
        currentTransactionFirstOffset: -1,
      },
    ]);
  });

  it('treats a transaction as unstable until its marker is below the high watermark', () => {
    const log = createLog();
    append(log, sequencedBatch({ id: 1, transactional: true }, 0));
    endTransaction(log, { id: 1 }, 'commit');
    append(log, createBatch('x'));
    assert.deepEqual([log.lastStableOffset(1), log.lastStableOffset(2), log.lastStableOffset(3)], [0, 2, 3]);
  });

  it('holds the last stable offset at the earliest open transaction', () => {
    const log = createLog();
    const [a, b, c] = [1, 2, 3].map((id) => ({ id, transactional: true })) as [
      TestProducer,
      TestProducer,
      TestProducer,
    ];
    append(log, sequencedBatch(a, 0), sequencedBatch(b, 0), createBatch('x'), sequencedBatch(c, 0));
    endTransaction(log, b, 'commit');
    assert.equal(log.lastStableOffset(5), 0);
    endTransaction(log, a, 'abort');
    assert.equal(log.lastStableOffset(6), 3);
    endTransaction(log, c, 'commit');
    assert.equal(log.lastStableOffset(7), 7);
  });

  it('never returns a last stable offset below the log start offset', () => {
    const log = createLog();
    append(log, sequencedBatch({ id: 1, transactional: true }, 0, 3), createBatch('x'));
    log.advanceLogStartOffset(2);
    assert.equal(log.lastStableOffset(4), 2);
  });

  it('rejects non-transactional records from a producer with an open transaction', () => {
    const log = createLog();
    assert.equal(send(log, { id: 1, transactional: true }, 0), NONE);
    assert.equal(send(log, { id: 1 }, 1), INVALID_TXN_STATE);
  });

  it('fences by the producer epoch and the coordinator epoch of a marker', () => {
    const log = createLog();
    assert.equal(send(log, { id: 1, transactional: true }, 0), NONE);
    assert.equal(endTransaction(log, { id: 1, epoch: 1 }, 'abort', 5).error, NONE);
    assert.equal(send(log, { id: 1, transactional: true }, 1), INVALID_PRODUCER_EPOCH);
    assert.equal(send(log, { id: 1, epoch: 1, transactional: true }, 2), OUT_OF_ORDER_SEQUENCE_NUMBER);
    assert.equal(endTransaction(log, { id: 1, epoch: 0 }, 'abort', 5).error, INVALID_PRODUCER_EPOCH);
    assert.equal(endTransaction(log, { id: 1, epoch: 1 }, 'abort', 4).error, TRANSACTION_COORDINATOR_FENCED);
    assert.equal(send(log, { id: 1, epoch: 1, transactional: true }, 0), NONE);
  });

  it('accepts a marker for an unknown producer, and fences its older epochs', () => {
    const log = createLog();
    assert.equal(endTransaction(log, { id: 1, epoch: 2 }, 'commit').error, NONE);
    assert.equal(send(log, { id: 1, epoch: 0 }, 0), INVALID_PRODUCER_EPOCH);
    assert.equal(send(log, { id: 1, epoch: 2 }, 17), OUT_OF_ORDER_SEQUENCE_NUMBER);
    assert.equal(send(log, { id: 1, epoch: 2 }, 0), NONE);
  });

  it('keeps the sequence across a marker of the same epoch', () => {
    const log = createLog();
    const producer = { id: 1, transactional: true };
    assert.equal(send(log, producer, 0, 2), NONE);
    endTransaction(log, producer, 'commit');
    assert.equal(send(log, producer, 0), OUT_OF_ORDER_SEQUENCE_NUMBER);
    assert.equal(send(log, producer, 2), NONE);
  });

  it('lists the aborted transactions that overlap a fetch range', () => {
    const log = createLog();
    const [a, b] = [1, 2].map((id) => ({ id, transactional: true })) as [TestProducer, TestProducer];
    append(log, sequencedBatch(a, 0), sequencedBatch(b, 0), sequencedBatch(a, 1));
    endTransaction(log, b, 'abort');
    append(log, createBatch('x'));
    endTransaction(log, a, 'abort');
    const abortedB = { producerId: 2, firstOffset: 1, lastOffset: 3, lastStableOffset: 0 };
    const abortedA = { producerId: 1, firstOffset: 0, lastOffset: 5, lastStableOffset: 6 };
    assert.deepEqual(log.producers.abortedTransactions(0, 6), [abortedB, abortedA]);
    assert.deepEqual(log.producers.abortedTransactions(4, 6), [abortedA]);
    assert.deepEqual(log.producers.abortedTransactions(0, 1), [abortedA]);
    assert.deepEqual(log.producers.abortedTransactions(6, 9), []);
    log.advanceLogStartOffset(4);
    assert.deepEqual(log.producers.abortedTransactions(0, 6), [abortedA]);
    log.truncateTo(5);
    assert.deepEqual(log.producers.abortedTransactions(0, 6), []);
  });
});

describe('random transactions', () => {
  type Event = { readonly id: number; readonly kind: 'data' | 'commit' | 'abort' };
  const event: fc.Arbitrary<Event> = fc.record({
    id: fc.integer({ min: 1, max: 4 }),
    kind: fc.constantFrom('data', 'data', 'data', 'commit', 'abort'),
  });

  /**
   * Computes the last stable offset and the aborted transactions directly from the events. The index of an
   * event is its offset.
   */
  const computeExpected = (events: readonly Event[], highWatermark: number) => {
    const open = new Map<number, number>();
    const aborted: string[] = [];
    let stable = highWatermark;
    events.forEach(({ id, kind }, offset) => {
      if (kind === 'data') {
        if (!open.has(id)) open.set(id, offset);
        return;
      }
      const first = open.get(id);
      if (first !== undefined && offset >= highWatermark) stable = Math.min(stable, first);
      if (first !== undefined && kind === 'abort') aborted.push(`${id} ${first}-${offset}`);
      open.delete(id);
    });
    return { stable: Math.min(stable, ...open.values()), aborted };
  };

  it('matches the expected last stable offset and aborted transactions on the leader, on a follower and after truncation', async () => {
    await fc.assert(
      fc.property(
        fc.array(event, { maxLength: 40, size: 'max' }),
        fc.nat(100),
        fc.nat(100),
        (events, cut, watermark) => {
          const leader = createLog({ segmentBytes: 700 });
          const sequences = new Map<number, number>();
          for (const { id, kind } of events) {
            const producer = { id, transactional: true };
            const sequence = sequences.get(id) ?? 0;
            if (kind !== 'data') endTransaction(leader, producer, kind);
            else append(leader, sequencedBatch(producer, sequence));
            if (kind === 'data') sequences.set(id, sequence + 1);
          }
          const follower = createLog();
          follower.appendAsFollower(allBatches(leader));
          const compare = (log: Log, history: readonly Event[]): void => {
            const highWatermark = Math.min(watermark, history.length);
            const expected = computeExpected(history, highWatermark);
            assert.equal(log.lastStableOffset(highWatermark), expected.stable);
            const transactions = log.producers.abortedTransactions(0, history.length + 1);
            const overlapping = transactions.map(
              ({ producerId, firstOffset, lastOffset }) => `${producerId} ${firstOffset}-${lastOffset}`,
            );
            assert.deepEqual(overlapping, expected.aborted);
          };
          compare(leader, events);
          compare(follower, events);
          assert.deepEqual(follower.producers.activeProducers(), leader.producers.activeProducers());
          const end = Math.min(cut, events.length);
          follower.truncateTo(end);
          compare(follower, events.slice(0, end));
        },
      ),
      { numRuns: scaleRuns(300) },
    );
  });
});
