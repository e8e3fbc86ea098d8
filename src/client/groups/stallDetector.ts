/**
 * Detects stuck groups from successive descriptions. A group is stuck on a partition if a member owns the
 * partition, a message is waiting, and the committed offset has not changed for longer than the client's
 * usual commit interval. Share groups are never stuck, because the broker limits the deliveries of a message.
 */
import type { GroupDetail, GroupPartition, PartitionOffset } from '../model.ts';
import { nextOffset } from './lag.ts';
import { isStreamsApplication } from './members.ts';
import { findNextMessage, type MessageLookup } from './nextMessage.ts';

/** A stuck partition. `offset` is the first message that the group has not committed. */
export interface Stall extends PartitionOffset {
  readonly groupId: string;
  /** The time at which the lag was first observed at this offset, in milliseconds since the epoch. */
  readonly since: number;
}

/** A partition with lag, since its last commit. */
interface Wait {
  readonly position: number;
  /** The end offset when the wait began. Later messages have not been waiting for the whole duration. */
  readonly until: number;
  readonly since: number;
  /** The observed time during which the partition had an owner. */
  durationMs: number;
  /** The time of the previous description, if the partition had an owner then. */
  ownedAt: number | undefined;
  /** The result of the last lookup. */
  next?: Awaited<ReturnType<typeof findNextMessage>> | undefined;
}

/** Each lookup opens a connection, so further partitions wait for the next update. */
const maxLookupsPerUpdate = 3;

/** Clients commit every 5 s by default, so a shorter period without commits is normal. */
export const stallThresholdMs = 8_000;
/** Kafka Streams commits every 30 s by default. */
const streamsStallThresholdMs = 45_000;

export class StallDetector {
  readonly #minDurationMs: number;
  #waits = new Map<string, Wait>();

  /** @param minDurationMs raises the threshold of all groups */
  constructor(minDurationMs = 0) {
    this.#minDurationMs = minDurationMs;
  }

  /**
   * Returns the stuck partitions. A partition is read once when it reaches the threshold, to confirm that its
   * lag contains a message. A stall is still returned after the group's members have left. Never rejects.
   * Calls must not overlap.
   */
  async update(
    service: MessageLookup,
    groups: readonly GroupDetail[],
    now: number,
  ): Promise<readonly Stall[]> {
    const waits = new Map<string, Wait>();
    const overdue: { groupId: string; topic: string; partition: number; wait: Wait }[] = [];
    for (const group of groups.filter(({ type }) => type !== 'share')) {
      const thresholdMs = Math.max(
        this.#minDurationMs,
        isStreamsApplication(group) ? streamsStallThresholdMs : stallThresholdMs,
      );
      for (const item of group.partitions) {
        const { topic, partition } = item;
        const key = JSON.stringify([group.groupId, topic, partition]);
        const wait = advanceWait(this.#waits.get(key), item, now);
        if (wait === undefined) continue;
        waits.set(key, wait);
        if (wait.durationMs >= thresholdMs) {
          overdue.push({ groupId: group.groupId, topic, partition, wait });
        }
      }
    }
    this.#waits = waits;
    const unconfirmed = overdue.filter(({ wait }) => typeof wait.next !== 'number');
    await Promise.all(
      unconfirmed.slice(0, maxLookupsPerUpdate).map(async ({ topic, partition, wait }) => {
        const range = { topic, partition, offset: wait.position, until: wait.until };
        const next = await findNextMessage(service, range).catch(() => undefined);
        // A message of a transaction that has just ended has not been readable for the whole duration.
        if (typeof next !== 'number' || wait.next === 'openTransaction') wait.durationMs = 0;
        wait.next = next;
      }),
    );
    return overdue.flatMap(({ wait: { next, durationMs, since }, ...partition }) =>
      typeof next === 'number' && durationMs > 0 ? [{ ...partition, offset: next, since }] : [],
    );
  }
}

/**
 * Returns undefined if the partition has no lag. Time without an owner does not count, but it does not
 * restart the wait either, because a consumer that crashes on a message often leaves and joins again.
 */
function advanceWait(previous: Wait | undefined, item: GroupPartition, now: number): Wait | undefined {
  const position = nextOffset(item);
  const { end } = item;
  if (position === undefined || end === undefined || position >= end) return undefined;
  const ownedAt = item.memberId === undefined ? undefined : now;
  if (previous?.position !== position || (previous.next === 'none' && end > previous.until)) {
    return { position, until: end, since: now, durationMs: 0, ownedAt };
  }
  const isCounted = ownedAt !== undefined && previous.next !== 'none';
  const elapsedMs = isCounted ? now - (previous.ownedAt ?? now) : 0;
  return { ...previous, durationMs: previous.durationMs + elapsedMs, ownedAt };
}
