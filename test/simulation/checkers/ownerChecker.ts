/**
 * Checks that a partition has one owner at a time in a group, for every group protocol. Members never receive
 * the same partition in one generation, and the coordinator never accepts two owners at once. A member that
 * has lost a partition commits nothing for it.
 */
import { check } from './safetyViolation.ts';

interface PartitionOwner {
  readonly since: number;
  /** Another member that the coordinator has accepted as an owner of the partition in the meantime. */
  rival: { readonly member: string; readonly since: number } | undefined;
}

export class OwnerChecker {
  /** The owner of each `group generation partition`. */
  readonly #owners = new Map<string, string>();
  readonly #generations = new Map<string, number>();
  readonly #migratingGroups = new Set<string>();
  /** The members that read each `group topic-partition`. */
  readonly #readers = new Map<string, Map<string, PartitionOwner>>();

  get generations(): number {
    return new Set([...this.#owners.keys()].map((key) => key.split(' ').slice(0, -1).join(' '))).size;
  }

  /**
   * Disables the generation checks for a group that switches protocols. As in Kafka, its generation starts
   * over if it switches while empty.
   */
  markMigrating(group: string): void {
    this.#migratingGroups.add(group);
  }

  /**
   * Checks an assignment that a member received. Only generations with an assignment count: as in Kafka, the
   * next coordinator reuses a generation that was announced but not yet stored.
   */
  onAssigned(group: string, memberId: string, generation: number, partitions: readonly string[]): void {
    if (this.#migratingGroups.has(group)) return;
    const before = this.#generations.get(`${group} ${memberId}`) ?? -1;
    check(generation >= before, `${memberId} of ${group} is in generation ${before}, then ${generation}`);
    this.#generations.set(`${group} ${memberId}`, generation);
    for (const partition of partitions) {
      const key = `${group} ${generation} ${partition}`;
      const other = this.#owners.get(key);
      check(other === undefined || other === memberId, `${key} belongs to ${other} and ${memberId}`);
      this.#owners.set(key, memberId);
    }
  }

  /** Records that a member starts to read a partition. */
  onReadStarted(group: string, member: string, partition: string, now: number): void {
    const key = `${group} ${partition}`;
    const readers = this.#readers.get(key) ?? new Map<string, PartitionOwner>();
    this.#readers.set(key, readers.set(member, { since: now, rival: undefined }));
  }

  onReadStopped(group: string, member: string, partition: string): void {
    this.#readers.get(`${group} ${partition}`)?.delete(member);
  }

  /**
   * Checks a heartbeat that the current coordinator accepted from a member that reads these partitions. A
   * removed member may keep reading for a while, but its heartbeats fail. So two members with accepted
   * heartbeats must not read the same partition.
   */
  onHeartbeatAccepted(
    group: string,
    member: string,
    partitions: readonly string[],
    { sentAtMs, now }: { readonly sentAtMs: number; readonly now: number },
  ): void {
    for (const partition of partitions) {
      for (const [other, reader] of this.#readers.get(`${group} ${partition}`) ?? []) {
        if (other !== member && reader.since < sentAtMs) reader.rival ??= { member, since: now };
        const { rival } = reader;
        // A response that waited for replication reflects the state at the time of the request.
        check(
          other !== member || rival === undefined || rival.since >= sentAtMs,
          `${partition} of ${group} is read by ${member} and ${rival?.member}`,
        );
      }
    }
  }

  /** Checks an accepted offset commit that was sent at `sentAtMs`. */
  onCommitAccepted(group: string, member: string, partition: string, sentAtMs: number): void {
    const rival = this.#readers.get(`${group} ${partition}`)?.get(member)?.rival;
    check(
      rival === undefined || rival.since >= sentAtMs,
      `${member} of ${group} commits for ${partition}, which ${rival?.member} reads`,
    );
  }
}
