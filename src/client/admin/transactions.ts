/** Lists open transactions from their coordinators, and aborts a transaction on behalf of its producer. */
import { retry } from '../../base/async/retry.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import { describeTransactionsApi } from '../../formats/protocol/messages/describeTransactions.ts';
import { findCoordinatorApi } from '../../formats/protocol/messages/findCoordinator.ts';
import { initProducerIdApi } from '../../formats/protocol/messages/initProducerId.ts';
import { listTransactionsApi } from '../../formats/protocol/messages/listTransactions.ts';
import type { Decoded } from '../../formats/protocol/schema.ts';
import type { OpenTransaction } from '../adminService.ts';
import type { BrokerAddress } from '../connection/brokerConnection.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { type Permission, toKafkaError } from '../errors.ts';
import type { BrokerInfo } from '../model.ts';
import type { OpenCluster } from '../openCluster.ts';

/** The Kafka transaction states that block `read_committed` consumers. */
const states: ReadonlyMap<string, OpenTransaction['state']> = new Map([
  ['Ongoing', 'open'],
  ['PrepareCommit', 'committing'],
  ['PrepareAbort', 'aborting'],
]);
/** The first version of ListTransactions that can filter by duration. */
const minDurationFilterVersion = 1;
/** The FindCoordinator key type for transactions. */
const transactionKeyType = 1;
/**
 * The transaction timeout of the new producer that fences the old producer. The new producer never writes
 * records. The value still matters, because Kafka's coordinator also uses it as the timeout for writes to the
 * transaction log.
 */
const transactionTimeoutMs = 30_000;

const retryLimits = { maxAttempts: 40, delayMs: 250 };

export async function describeOpenTransactions(
  open: OpenCluster,
  minAgeMs: number,
): Promise<readonly OpenTransaction[]> {
  const { brokers } = await open.cachedMetadata([]);
  const settled = await Promise.allSettled(
    brokers.map((broker) => listOpenTransactions(open.pool, broker, minAgeMs)),
  );
  const lists = settled.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  const failure = settled.find((result) => result.status === 'rejected');
  if (lists.length === 0 && failure !== undefined) throw failure.reason;
  return lists.flat().toSorted((a, b) => a.startedAt - b.startedAt);
}

async function listOpenTransactions(
  pool: ConnectionPool,
  broker: BrokerInfo,
  minAgeMs: number,
): Promise<readonly OpenTransaction[]> {
  const canFilter = (await pool.version(listTransactionsApi, broker)) >= minDurationFilterVersion;
  const listed = await pool.request(listTransactionsApi, broker, {
    stateFilters: [...states.keys()],
    ...(canFilter ? { durationFilter: minAgeMs } : {}),
  });
  pool.check(listed.errorCode, undefined, { operation: 'Describe' });
  const transactionalIds = listed.transactionStates.map(({ transactionalId }) => transactionalId);
  if (transactionalIds.length === 0) return [];
  const described = await pool.request(describeTransactionsApi, broker, { transactionalIds });
  return toOpenTransactions(described).filter(
    ({ startedAt }) => canFilter || Date.now() - startedAt >= minAgeMs,
  );
}

export async function findOpenTransaction(
  { pool }: Pick<OpenCluster, 'pool'>,
  transactionalId: string,
): Promise<OpenTransaction | undefined> {
  const permission = { operation: 'Describe', transactionalId } as const;
  const coordinator = await findCoordinator(pool, permission);
  const request = { transactionalIds: [transactionalId] };
  const described = await pool.request(describeTransactionsApi, coordinator, request);
  const errorCode = described.transactionStates[0]?.errorCode ?? -1;
  if (errorCode === errorCodes.TRANSACTIONAL_ID_NOT_FOUND) return undefined;
  pool.check(errorCode, undefined, permission);
  return toOpenTransactions(described)[0];
}

function toOpenTransactions(
  described: Decoded<typeof describeTransactionsApi.response>,
): readonly OpenTransaction[] {
  return described.transactionStates.flatMap((transaction) => {
    const state = states.get(transaction.transactionState);
    // The transaction may have ended since it was listed.
    if (transaction.errorCode !== errorCodes.NONE || state === undefined) return [];
    const { transactionalId, transactionStartTimeMs: startedAt, topics } = transaction;
    return [{ transactionalId, state, startedAt, topics }];
  });
}

/**
 * Works like Kafka's `forceTerminateTransaction`: initializing a new producer with the transactional ID ends
 * the old producer's transaction.
 */
export async function abortTransaction(
  { pool }: OpenCluster,
  transactionalId: string,
  { awaitsMarkers = true } = {},
): Promise<void> {
  // The coordinator returns CONCURRENT_TRANSACTIONS until every partition has the transaction marker.
  const isRetriable = (error: unknown) => toKafkaError(error).retriable;
  await retry(() => fenceProducer(pool, transactionalId, awaitsMarkers), {
    ...retryLimits,
    signal: pool.signal,
    isRetriable,
  });
}

async function fenceProducer(
  pool: ConnectionPool,
  transactionalId: string,
  awaitsMarkers: boolean,
): Promise<void> {
  const permission = { operation: 'Write', transactionalId } as const;
  const coordinator = await findCoordinator(pool, permission);
  const { errorCode } = await pool.request(initProducerIdApi, coordinator, {
    transactionalId,
    transactionTimeoutMs,
  });
  if (errorCode === errorCodes.CONCURRENT_TRANSACTIONS && !awaitsMarkers) {
    // The coordinator also returns this code while it is busy with a request of the producer.
    if ((await findOpenTransaction({ pool }, transactionalId))?.state === 'aborting') return;
  }
  pool.check(errorCode, undefined, permission);
}

async function findCoordinator(
  pool: ConnectionPool,
  permission: Permission & { readonly transactionalId: string },
): Promise<BrokerAddress> {
  const coordinator = await pool.request(findCoordinatorApi, 'any', {
    key: permission.transactionalId,
    keyType: transactionKeyType,
  });
  pool.check(coordinator.errorCode, coordinator.errorMessage, permission);
  return coordinator;
}
