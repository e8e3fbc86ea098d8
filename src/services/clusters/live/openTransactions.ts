/**
 * Reads the long-running transactions of a cluster and the partitions that they block, for the cluster
 * snapshot.
 */

import { type TopicPartition, toPartitionKey } from '../../../base/kafka/topicPartition.ts';
import { hasElapsed } from '../../../base/time/clock.ts';
import type { AdminService, OpenTransaction } from '../../../client/adminService.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { toKafkaError } from '../../../client/errors.ts';
import type { PartitionOffsets } from '../../../client/model.ts';

export interface OpenTransactions {
  /** The time of the request, in milliseconds since the epoch. */
  readonly at: number;
  /** The open transactions, oldest first. */
  readonly open: readonly OpenTransaction[];
  /** The partitions in which read_committed consumers cannot reach the latest messages. */
  readonly blockedPartitions: readonly BlockedPartition[];
  /** The reason why the cluster does not list transactions. */
  readonly unavailableReason?: 'unsupported' | 'forbidden' | undefined;
}

export interface BlockedPartition extends TopicPartition {
  readonly transactionalId: string;
  /** The age of the transaction at the time of the request. */
  readonly ageSeconds: number;
}

/**
 * The minimum age of a listed transaction. Most transactions end sooner, and listing them would change the
 * list constantly.
 */
const minAgeMs = 2_000;
/** The minimum age at which a transaction is reported as blocking a partition. Shorter waits are normal. */
const minBlockedMs = 10_000;
/** The poll interval while no transaction is open. */
const idlePollIntervalMs = 4_000;

/** @param previous the result of the previous call */
export async function readTransactions(
  service: Pick<ClusterService, 'offsets'> & {
    readonly admin: Pick<AdminService, 'describeOpenTransactions'>;
  },
  previous: OpenTransactions | undefined,
  idleIntervalMs = idlePollIntervalMs,
): Promise<OpenTransactions> {
  const at = Date.now();
  if (previous !== undefined && previous.open.length === 0 && !hasElapsed(idleIntervalMs, previous.at, at))
    return previous;
  try {
    const open = await service.admin.describeOpenTransactions(minAgeMs);
    return { at, open, blockedPartitions: await readBlockedPartitions(service, open, at).catch(() => []) };
  } catch (error) {
    const unavailableReason = toUnavailableReason(toKafkaError(error).name);
    // After a transient error, assume that the transactions are still open.
    return unavailableReason === undefined && previous !== undefined
      ? previous
      : { at, open: [], blockedPartitions: [], unavailableReason };
  }
}

async function readBlockedPartitions(
  service: Pick<ClusterService, 'offsets'>,
  openTransactions: readonly OpenTransaction[],
  at: number,
): Promise<readonly BlockedPartition[]> {
  const longRunning = openTransactions.filter(({ startedAt }) => at - startedAt >= minBlockedMs);
  const topics = [...new Set(longRunning.flatMap((item) => item.topics.map(({ topic }) => topic)))];
  if (topics.length === 0) return [];
  // Read the high watermarks before the last stable offsets. Otherwise, a message that arrives between the
  // two requests would appear to be blocked.
  const highWatermarks = await service.offsets(topics);
  const lastStableOffsets = await service.offsets(topics, { isolation: 'read_committed' });
  const highWatermarkByPartition = new Map(highWatermarks.map((item) => [toPartitionKey(item), item.high]));
  const blockedOffsets = lastStableOffsets.filter(
    (item) => item.high < (highWatermarkByPartition.get(toPartitionKey(item)) ?? 0),
  );
  return longRunning
    .flatMap((transaction) => listPartitionsBlockedBy(transaction, blockedOffsets, at))
    .filter(isFirstForPartition);
}

function listPartitionsBlockedBy(
  { transactionalId, startedAt, topics }: OpenTransaction,
  blockedOffsets: readonly PartitionOffsets[],
  at: number,
): readonly BlockedPartition[] {
  const ageSeconds = Math.floor((at - startedAt) / 1_000);
  return blockedOffsets
    .filter((offsets) =>
      topics.some(
        ({ topic, partitions }) => topic === offsets.topic && partitions.includes(offsets.partition),
      ),
    )
    .map(({ topic, partition }) => ({ topic, partition, transactionalId, ageSeconds }));
}

/** Keeps only the oldest transaction of each partition. */
function isFirstForPartition(
  blocked: BlockedPartition,
  index: number,
  all: readonly BlockedPartition[],
): boolean {
  return all.findIndex((other) => toPartitionKey(other) === toPartitionKey(blocked)) === index;
}

function toUnavailableReason(name: string): OpenTransactions['unavailableReason'] {
  if (name === 'UNSUPPORTED') return 'unsupported';
  return name.endsWith('_AUTHORIZATION_FAILED') ? 'forbidden' : undefined;
}
