/** Tests what the transaction coordinator does if it cannot write the abort of a timed-out transaction. */
import assert from 'node:assert/strict';
import { MetadataImage } from '../../../../../src/cluster/broker/controller/metadataImage.ts';
import { Timers } from '../../../../../src/cluster/broker/timers.ts';
import { MarkerSender } from '../../../../../src/cluster/broker/transaction/markerSender.ts';
import { TransactionShard } from '../../../../../src/cluster/broker/transaction/transactionShard.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';

describe('TransactionShard', () => {
  let timers: Timers;
  let shard: TransactionShard;
  /** The callbacks of pending appends. */
  let pendingAppends: ((error: number) => void)[];

  beforeEach(() => {
    timers = new Timers(0);
    pendingAppends = [];
    shard = new TransactionShard({
      timers,
      append: (_records, done) => void pendingAppends.push(done),
      markers: new MarkerSender({ image: new MetadataImage(), timers, peers: { send: () => undefined } }, 0),
      maxTimeoutMs: 1_000,
      expirationMs: 1_000,
      allocateProducerId: (done) => done(7),
    });
    const producer = { producerId: 7, producerEpoch: 0 };
    shard.initProducerId({ transactionalId: 'a', timeoutMs: 100, expected: undefined }, () => undefined);
    completeAppend(errorCodes.NONE);
    shard.addPartitions('a', producer, new Map([['orders', new Set([0])]]), 0, () => undefined);
    completeAppend(errorCodes.NONE);
    timers.advanceTo(100);
    assert.equal(pendingAppends.length, 1, 'the abort is being written');
  });

  function completeAppend(error: number): void {
    pendingAppends.shift()?.(error);
  }

  it('does not retry the abort after it is unloaded', () => {
    shard.onUnloaded();
    completeAppend(errorCodes.NOT_LEADER_OR_FOLLOWER);
    assert.equal(timers.nextDeadline(), undefined);
  });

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
