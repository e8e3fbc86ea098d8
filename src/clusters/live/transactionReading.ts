/**
 * Transactions that stay open, and who waits for them, as they are read with everything else that views show
 * of a cluster. No VS Code.
 */
import type { AdminService, OpenTransaction } from '../../client/adminService.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { toKafkaError } from '../../client/errors.ts';
import type { PartitionOffsets, TopicPartition } from '../../client/model.ts';

export interface KnownTransactions {
  /** When they were asked for, in milliseconds since the epoch. */
  readonly at: number;
  /** The oldest first. */
  readonly open: readonly OpenTransaction[];
  /** Partitions whose readers of committed messages get no further, though there are more. */
  readonly held: readonly HeldPartition[];
  /** Why the cluster does not list them. */
  readonly refusal?: 'unsupported' | 'forbidden' | undefined;
}

export interface HeldPartition extends TopicPartition {
  /** The last stable offset: what lies behind it is not read until the transaction ends. */
  readonly stableEnd: number;
  readonly transactionalId: string;
  /** Since the transaction began, when it was asked for. */
  readonly seconds: number;
}

/** Milliseconds. Most transactions are over by then: a list of those would never stand still. */
const minimumAge = 2_000;
/** Milliseconds. Readers that wait for less are no news. */
const longWait = 10_000;
/** Milliseconds between looks at a cluster where none is open. */
const pace = 4_000;

/** @param before as it was read last */
export async function readTransactions(
  service: Pick<ClusterService, 'offsets'> & {
    readonly admin: Pick<AdminService, 'describeOpenTransactions'>;
  },
  before: KnownTransactions | undefined,
): Promise<KnownTransactions> {
  const at = Date.now();
  if (before !== undefined && before.open.length === 0 && at - before.at < pace) return before;
  try {
    const open = await service.admin.describeOpenTransactions(minimumAge);
    return { at, open, held: await readHeld(service, open, at).catch(() => []) };
  } catch (error) {
    const refusal = refusalOf(toKafkaError(error).name);
    // Brokers that do not answer have ended no transaction.
    return refusal === undefined && before !== undefined ? before : { at, open: [], held: [], refusal };
  }
}

/**
 * The partition that a group has read as far as it can, while a transaction holds up the rest; undefined for
 * most groups.
 */
export function waitOf(
  partitions: readonly (TopicPartition & { readonly committed?: number | null | undefined })[],
  held: readonly HeldPartition[],
): HeldPartition | undefined {
  return held.find(({ topic, partition, stableEnd }) =>
    partitions.some(
      (one) => one.topic === topic && one.partition === partition && one.committed === stableEnd,
    ),
  );
}

async function readHeld(
  service: Pick<ClusterService, 'offsets'>,
  open: readonly OpenTransaction[],
  at: number,
): Promise<readonly HeldPartition[]> {
  const old = open.filter(({ startedAt }) => at - startedAt >= longWait);
  const topics = [...new Set(old.flatMap((one) => one.topics.map(({ topic }) => topic)))];
  if (topics.length === 0) return [];
  // In this order: what arrives in between is not taken for messages that are held up.
  const all = await service.offsets(topics);
  const stable = await service.offsets(topics, { isolation: 'read_committed' });
  const ends = new Map(all.map((one) => [keyOf(one), one.high]));
  const held = stable.filter((one) => one.high < (ends.get(keyOf(one)) ?? 0));
  return old.flatMap((transaction) => heldBy(transaction, held, at)).filter(isFirst);
}

function heldBy(
  { transactionalId, startedAt, topics }: OpenTransaction,
  held: readonly PartitionOffsets[],
  at: number,
): readonly HeldPartition[] {
  const seconds = Math.floor((at - startedAt) / 1_000);
  return held
    .filter((one) =>
      topics.some(({ topic, partitions }) => topic === one.topic && partitions.includes(one.partition)),
    )
    .map(({ topic, partition, high }) => ({ topic, partition, stableEnd: high, transactionalId, seconds }));
}

/** Of several transactions the oldest is told. */
function isFirst(one: HeldPartition, index: number, all: readonly HeldPartition[]): boolean {
  return all.findIndex((other) => keyOf(other) === keyOf(one)) === index;
}

function keyOf({ topic, partition }: TopicPartition): string {
  return `${topic}/${partition}`;
}

function refusalOf(name: string): KnownTransactions['refusal'] {
  if (name === 'UNSUPPORTED') return 'unsupported';
  return name.endsWith('_AUTHORIZATION_FAILED') ? 'forbidden' : undefined;
}
