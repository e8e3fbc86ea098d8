/**
 * The transaction coordinator of a node, with one shard for each partition of `__transaction_state` that it
 * leads.
 */

import type { BrokerConfigs } from './config/configs.ts';
import { CoordinatorRuntime, type CoordinatorRuntimeHost } from './coordinatorRuntime.ts';
import type { ClientHold } from './hold/clientHold.ts';
import { transactionTopicName } from './internalTopics.ts';
import type { Peers } from './peers.ts';
import type { ProducerIdManager } from './producerIdManager.ts';
import { MarkerSender } from './transaction/markerSender.ts';
import { TransactionShard } from './transaction/transactionShard.ts';

export interface TransactionCoordinatorHost extends CoordinatorRuntimeHost {
  readonly configs: BrokerConfigs;
  readonly hold: ClientHold;
  readonly producerIds: ProducerIdManager;
}

/**
 * Writes to the transaction log never time out while this node is the leader. The outcome of a transaction
 * must be committed before the transaction markers are sent. Also, a write that timed out could still be
 * committed, so it would not be safe to write the next state change.
 */
const commitTimeoutMs = Number.POSITIVE_INFINITY;

export class TransactionCoordinator extends CoordinatorRuntime<TransactionShard> {
  constructor(host: TransactionCoordinatorHost, peers: Peers) {
    const { image, timers, configs } = host;
    super(host, {
      topic: transactionTopicName,
      commitTimeoutMs,
      createShard: (partition, append) =>
        new TransactionShard({
          timers,
          hold: host.hold,
          append,
          markers: new MarkerSender({ image, timers, peers }, partition.leaderEpoch),
          maxTimeoutMs: configs.number('transaction.max.timeout.ms'),
          expirationMs: configs.number('transactional.id.expiration.ms'),
          getTransactionVersion: () => image.featureLevels.get('transaction.version') ?? 0,
          allocateProducerId: (done) => host.producerIds.allocate(done),
        }),
    });
  }
}
