/** Decides whether the previous consumer of a partition was able to commit what it had handled. */
import type { Connection } from '../connections/connection.ts';
import type { MemberRemoved } from '../events.ts';
import { type Claim, isPollTimeout } from './handovers.ts';

/**
 * The way in which a consumer has given up a partition.
 *
 * - `stopped`: it has shut down in an orderly way.
 * - `reassigned`: it still runs, and nothing shows that it has lost progress.
 * - `silent`: its session has expired while it was connected, as in a frozen process.
 * - `interrupted`: it has crashed, or has exceeded another timeout.
 */
export type Release = 'stopped' | 'reassigned' | 'silent' | 'interrupted';

interface Owner {
  readonly connection: Connection;
  readonly member: Claim['member'];
}

/** The last activity of a partition's previous consumer. */
export interface LastActivity {
  readonly previous: Owner;
  /** The time of the partition's latest commit. */
  readonly committedAt: number;
  /** True if it has fetched from an offset after the commit, so it has polled uncommitted messages. */
  readonly hasPolledUncommitted: boolean;
  readonly at: number;
}

interface Handover extends LastActivity {
  readonly next: Owner;
}

/** The longest time from the last commit or the leave request of a shutdown to the disconnect. */
const maxShutdownMs = 2_000;

export function classifyRelease(handover: Handover): Release {
  const { previous, next } = handover;
  const { connection, member } = previous;
  // The earlier deliveries may have gone to a tool that still reads, instead of the group.
  const mayBeTool = connection.mayBeForeign && !connection.isClosed && connection !== next.connection;
  if (mayBeTool) return 'reassigned';
  const removal = member?.removal;
  if (removal?.cause === 'left') return mayBePollTimeout(removal, handover) ? 'interrupted' : 'stopped';
  if (hasExpiredWhileConnected(previous)) return 'silent';
  if (hasStoppedWithoutLeaving(handover)) return 'stopped';
  if (member === undefined || removal !== undefined || member.isDropped) return 'interrupted';
  return member === next.member || !connection.isClosed ? 'reassigned' : 'interrupted';
}

function hasExpiredWhileConnected({ connection, member }: Owner): boolean {
  const removal = member?.removal;
  if (removal === undefined) return member?.isDropped === true && !connection.isClosed;
  return removal.cause === 'sessionTimeout' && removal.at < (connection.closedAt ?? Infinity);
}

/** librdkafka sends no reason when it leaves after `max.poll.interval.ms`, but it stays connected. */
function mayBePollTimeout(leave: MemberRemoved, { previous, next, at }: Handover): boolean {
  if (leave.clientReason) return isPollTimeout(leave.clientReason);
  const { client, closedAt = at } = previous.connection;
  const hasPollInterval = client.family !== 'kafkajs' && client.family !== 'go';
  const hasStayed = previous.connection === next.connection || closedAt - leave.at > maxShutdownMs;
  return hasPollInterval && hasStayed;
}

/**
 * Kafka Streams, static members and consumers with a manual assignment send no leave request. They commit and
 * disconnect. A stream thread that fails also closes its consumer, but it does not commit.
 */
export function hasStoppedWithoutLeaving(activity: LastActivity): boolean {
  const { previous, committedAt, hasPolledUncommitted } = activity;
  const { closedAt } = previous.connection;
  const reason = previous.connection.findCloseReason(previous.member, activity.at);
  if (closedAt === undefined || (reason !== 'shutdown' && reason !== 'unknown')) return false;
  if (reason === 'shutdown' && !hasPolledUncommitted) return true;
  // Kafka Streams commits only the partitions in which it has made progress.
  const commitTimes = [committedAt, previous.member?.commitSentAt ?? committedAt];
  return commitTimes.some((at) => Math.abs(closedAt - at) <= maxShutdownMs);
}
