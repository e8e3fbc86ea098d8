/**
 * Transactions that have not ended: which there are, told by their coordinators, and how one is ended from
 * outside.
 */
import { retry } from '../../base/retry.ts';
import { errorCodes } from '../../protocol/errors.ts';
import { describeTransactionsApi } from '../../protocol/messages/describeTransactions.ts';
import { findCoordinatorApi } from '../../protocol/messages/findCoordinator.ts';
import { initProducerIdApi } from '../../protocol/messages/initProducerId.ts';
import { listTransactionsApi } from '../../protocol/messages/listTransactions.ts';
import type { OpenTransaction } from '../adminService.ts';
import type { Wire } from '../connection/wire.ts';
import { toKafkaError } from '../errors.ts';
import type { BrokerInfo } from '../model.ts';
import type { OpenCluster } from '../openCluster.ts';

/** Kafka's names of the states that hold up readers. */
const states: ReadonlyMap<string, OpenTransaction['state']> = new Map([
  ['Ongoing', 'open'],
  ['PrepareCommit', 'committing'],
  ['PrepareAbort', 'aborting'],
]);
/** Of ListTransactions; before, brokers cannot leave out those that have just begun. */
const durationFilterSince = 1;
/** Kafka's number of what FindCoordinator is asked for. */
const transactionKey = 1;
/**
 * Of the producer that takes the place of the old one, and never writes. So long Kafka's coordinator also
 * waits for its own log.
 */
const transactionTimeoutMs = 30_000;

const retryLimits = { maxAttempts: 40, delayMs: 250 };

export async function describeOpenTransactions(
  open: OpenCluster,
  minimumAge: number,
): Promise<readonly OpenTransaction[]> {
  const { brokers } = await open.recent();
  const settled = await Promise.allSettled(brokers.map((broker) => openAt(open.wire, broker, minimumAge)));
  const lists = settled.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []));
  const failure = settled.find((answer) => answer.status === 'rejected');
  if (lists.length === 0 && failure !== undefined) throw failure.reason;
  return lists.flat().toSorted((one, other) => one.startedAt - other.startedAt);
}

async function openAt(
  wire: Wire,
  broker: BrokerInfo,
  minimumAge: number,
): Promise<readonly OpenTransaction[]> {
  const canFilter = (await wire.version(listTransactionsApi, broker)) >= durationFilterSince;
  const listed = await wire.request(listTransactionsApi, broker, {
    stateFilters: [...states.keys()],
    ...(canFilter ? { durationFilter: minimumAge } : {}),
  });
  wire.check(listed.errorCode, undefined, { operation: 'Describe' });
  const transactionalIds = listed.transactionStates.map(({ transactionalId }) => transactionalId);
  if (transactionalIds.length === 0) return [];
  const described = await wire.request(describeTransactionsApi, broker, { transactionalIds });
  return described.transactionStates.flatMap((one) => {
    const state = states.get(one.transactionState);
    // It may have ended since it was listed.
    if (one.errorCode !== errorCodes.NONE || state === undefined) return [];
    const { transactionalId, transactionStartTimeMs: startedAt, topics } = one;
    if (!canFilter && Date.now() - startedAt < minimumAge) return [];
    return [{ transactionalId, state, startedAt, topics }];
  });
}

/**
 * As Kafka's `forceTerminateTransaction`: a new producer begins with the transactional id, which ends what
 * the old one has left.
 */
export async function abortTransaction({ wire }: OpenCluster, transactionalId: string): Promise<void> {
  // The coordinator returns CONCURRENT_TRANSACTIONS until every partition has the transaction marker.
  const isRetriable = (error: unknown) => toKafkaError(error).retriable;
  await retry(() => replaceProducer(wire, transactionalId), {
    ...retryLimits,
    signal: wire.signal,
    isRetriable,
  });
}

async function replaceProducer(wire: Wire, transactionalId: string): Promise<void> {
  const needed = { operation: 'Write', transactionalId } as const;
  const found = await wire.request(findCoordinatorApi, 'any', {
    key: transactionalId,
    keyType: transactionKey,
  });
  wire.check(found.errorCode, found.errorMessage, needed);
  const { errorCode } = await wire.request(initProducerIdApi, found, {
    transactionalId,
    transactionTimeoutMs,
  });
  wire.check(errorCode, undefined, needed);
}
