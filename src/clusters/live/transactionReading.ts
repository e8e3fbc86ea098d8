/**
 * Transactions that stay open, and who waits for them, as they are read with everything else that views show
 * of a cluster. No VS Code.
 */
import type { AdminService, OpenTransaction } from '../../client/adminService.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { toKafkaError } from '../../client/errors.ts';
import type { PartitionOffsets, TopicPartition } from '../../client/model.ts';

export interface TransactionSnapshot {
  /** When they were asked for, in milliseconds since the epoch. */
  readonly at: number;
  /** The oldest first. */
  readonly open: readonly OpenTransaction[];
  /** Partitions whose readers of committed messages get no further, though there are more. */
  readonly held: readonly BlockedPartition[];
  /** Why the cluster does not list them. */
  readonly refusal?: 'unsupported' | 'forbidden' | undefined;
}

export interface BlockedPartition extends TopicPartition {
  /** The last stable offset: what lies behind it is not read until the transaction ends. */
  readonly stableEnd: number;
  readonly transactionalId: string;
  /** Since the transaction began, when it was asked for. */
  readonly seconds: number;
}

/** Milliseconds. Most transactions are over by then: a list of those would never stand still. */
const minAgeMs = 2_000;
/** Milliseconds. Readers that wait for less are no news. */
const minBlockedMs = 10_000;
/** Milliseconds between looks at a cluster where none is open. */
const idlePollIntervalMs = 4_000;

/** @param previous as it was read last */
export async function readTransactions(
  service: Pick<ClusterService, 'offsets'> & {
    readonly admin: Pick<AdminService, 'describeOpenTransactions'>;
  },
  previous: TransactionSnapshot | undefined,
): Promise<TransactionSnapshot> {
  const at = Date.now();
  if (previous !== undefined && previous.open.length === 0 && at - previous.at < idlePollIntervalMs)
    return previous;
  try {
    const open = await service.admin.describeOpenTransactions(minAgeMs);
    return { at, open, held: await readBlockedPartitions(service, open, at).catch(() => []) };
  } catch (error) {
    const refusal = toUnavailableReason(toKafkaError(error).name);
    // Brokers that do not answer have ended no transaction.
    return refusal === undefined && previous !== undefined ? previous : { at, open: [], held: [], refusal };
  }
}

/**
 * The partition that a group has read as far as it can, while a transaction holds up the rest; undefined for
 * most groups.
 */
export function findBlockedPartition(
  partitions: readonly (TopicPartition & { readonly committed?: number | null | undefined })[],
  held: readonly BlockedPartition[],
): BlockedPartition | undefined {
  return held.find(({ topic, partition, stableEnd }) =>
    partitions.some(
      (position) =>
        position.topic === topic && position.partition === partition && position.committed === stableEnd,
    ),
  );
}

async function readBlockedPartitions(
  service: Pick<ClusterService, 'offsets'>,
  open: readonly OpenTransaction[],
  at: number,
): Promise<readonly BlockedPartition[]> {
  const longRunning = open.filter(({ startedAt }) => at - startedAt >= minBlockedMs);
  const topics = [...new Set(longRunning.flatMap((item) => item.topics.map(({ topic }) => topic)))];
  if (topics.length === 0) return [];
  // In this order: what arrives in between is not taken for messages that are held up.
  const all = await service.offsets(topics);
  const stable = await service.offsets(topics, { isolation: 'read_committed' });
  const ends = new Map(all.map((item) => [partitionKey(item), item.high]));
  const held = stable.filter((item) => item.high < (ends.get(partitionKey(item)) ?? 0));
  return longRunning
    .flatMap((transaction) => listBlockedBy(transaction, held, at))
    .filter(isFirstForPartition);
}

function listBlockedBy(
  { transactionalId, startedAt, topics }: OpenTransaction,
  held: readonly PartitionOffsets[],
  at: number,
): readonly BlockedPartition[] {
  const seconds = Math.floor((at - startedAt) / 1_000);
  return held
    .filter((offsets) =>
      topics.some(
        ({ topic, partitions }) => topic === offsets.topic && partitions.includes(offsets.partition),
      ),
    )
    .map(({ topic, partition, high }) => ({ topic, partition, stableEnd: high, transactionalId, seconds }));
}

/** Of several transactions the oldest is told. */
function isFirstForPartition(
  blocked: BlockedPartition,
  index: number,
  all: readonly BlockedPartition[],
): boolean {
  return all.findIndex((other) => partitionKey(other) === partitionKey(blocked)) === index;
}

function partitionKey({ topic, partition }: TopicPartition): string {
  return `${topic}/${partition}`;
}

function toUnavailableReason(name: string): TransactionSnapshot['refusal'] {
  if (name === 'UNSUPPORTED') return 'unsupported';
  return name.endsWith('_AUTHORIZATION_FAILED') ? 'forbidden' : undefined;
}
