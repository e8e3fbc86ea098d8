/** Tests what the transaction coordinator does when it aborts a timed-out transaction. */
import assert from 'node:assert/strict';
import { MetadataImage } from '../../../../../src/cluster/broker/controller/metadataImage.ts';
import { Timers } from '../../../../../src/cluster/broker/timers.ts';
import { MarkerSender } from '../../../../../src/cluster/broker/transaction/markerSender.ts';
import {
  newTransaction,
  type ProducerIdAndEpoch,
} from '../../../../../src/cluster/broker/transaction/transactionMetadata.ts';
import { transactionRecord } from '../../../../../src/cluster/broker/transaction/transactionRecord.ts';
import { TransactionShard } from '../../../../../src/cluster/broker/transaction/transactionShard.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';

describe('TransactionShard', () => {
  let timers: Timers;
  let shard: TransactionShard;
  /** The callbacks of pending appends. */
  let pendingAppends: ((error: number) => void)[];
  let transactionVersion: number;
  let nextProducerId: number;

  beforeEach(() => {
    transactionVersion = 2;
    nextProducerId = 7;
    timers = new Timers(0);
    pendingAppends = [];
    shard = createShard();
    const producer = { producerId: 7, producerEpoch: 0 };
    shard.initProducerId({ transactionalId: 'a', timeoutMs: 100, expected: undefined }, () => undefined);
    completeAppend(errorCodes.NONE);
    shard.addPartitions('a', producer, new Map([['orders', new Set([0])]]), 0, () => undefined);
    completeAppend(errorCodes.NONE);
    timers.advanceTo(100);
    assert.equal(pendingAppends.length, 1, 'the abort is being written');
  });

  function createShard(): TransactionShard {
    return new TransactionShard({
      timers,
      append: (_records, done) => void pendingAppends.push(done),
      markers: new MarkerSender({ image: new MetadataImage(), timers, peers: { send: () => undefined } }, 0),
      maxTimeoutMs: 1_000,
      expirationMs: 1_000,
      getTransactionVersion: () => transactionVersion,
      allocateProducerId: (done) => done(nextProducerId++),
    });
  }

  function completeAppend(error: number): void {
    pendingAppends.shift()?.(error);
  }

  it('does not retry the abort after it is unloaded', () => {
    shard.onUnloaded();
    completeAppend(errorCodes.NOT_LEADER_OR_FOLLOWER);
    assert.equal(timers.nextDeadline(), undefined);
  });

  /** Loads an ongoing transaction without partitions, lets it time out, and completes the abort. */
  function timeOut(producer: ProducerIdAndEpoch): void {
    shard.onUnloaded();
    pendingAppends = [];
    shard = createShard();
    const ongoing = { ...newTransaction('a', 0), ...producer, state: 'Ongoing', startedAt: 0 } as const;
    const { key, value } = transactionRecord(ongoing);
    shard.replay(key, value);
    shard.onLoaded();
    timers.advanceTo(200);
    while (pendingAppends.length > 0) completeAppend(errorCodes.NONE);
    assert.equal(shard.transaction('a')?.state, 'CompleteAbort');
  }

  it('gives the producer a new ID if the timeout uses up its last epoch', () => {
    const producer = { producerId: 7, producerEpoch: 0x7ffe };
    timeOut(producer);
    const results: unknown[] = [];
    shard.end('a', { ...producer, isCommit: false, version: 2 }, (result) => results.push(result));
    assert.deepEqual(results, [{ errorCode: errorCodes.NONE, producerId: 8, producerEpoch: 0 }]);
  });

  it('fences the producer permanently before transaction version 2', () => {
    transactionVersion = 1;
    const expected = { producerId: 7, producerEpoch: 0 };
    timeOut(expected);
    const results: number[] = [];
    shard.initProducerId({ transactionalId: 'a', timeoutMs: 100, expected }, ({ errorCode }) =>
      results.push(errorCode),
    );
    assert.deepEqual(results, [errorCodes.PRODUCER_FENCED]);
  });

  for (const isCommit of [false, true]) {
    it(`does not give a fenced producer the epoch of a successor without KIP-890, isCommit=${isCommit}`, () => {
      const completeAppends = (): void => {
        while (pendingAppends.length > 0) completeAppend(errorCodes.NONE);
      };
      const request = { transactionalId: 'b', timeoutMs: 100, expected: undefined };
      const producers: ProducerIdAndEpoch[] = [];
      for (let count = 0; count < 2; count++) {
        shard.initProducerId(request, (producer) => producers.push(producer));
        completeAppends();
      }
      const [fenced, successor] = producers;
      assert.ok(fenced !== undefined && successor !== undefined);
      shard.addPartitions('b', successor, new Map([['orders', new Set([0])]]), 0, () => undefined);
      completeAppends();
      shard.end('b', { ...successor, isCommit, version: 0 }, () => undefined);
      completeAppends();
      const results: number[] = [];
      shard.end('b', { ...fenced, isCommit, version: 2 }, ({ errorCode }) => results.push(errorCode));
      assert.deepEqual(results, [errorCodes.PRODUCER_FENCED]);
    });
  }

  it('retries the abort after a backoff', () => {
    completeAppend(errorCodes.NOT_ENOUGH_REPLICAS);
    timers.advanceTo(110);
    assert.equal(pendingAppends.length, 0);
    timers.advanceTo(200);
    assert.equal(pendingAppends.length, 1);
    completeAppend(errorCodes.NONE);
    assert.equal(shard.transaction('a')?.state, 'PrepareAbort');
  });
});
