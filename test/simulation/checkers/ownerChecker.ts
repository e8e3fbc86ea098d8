/**
 * A partition has one owner at a time in a group, whichever protocol its members speak: in one generation, as
 * far as members are told, and at one moment, as far as the coordinator knows them. Who has lost a partition
 * commits nothing for it.
 */
import { check } from './violation.ts';

interface PartitionOwner {
  readonly since: number;
  /** Another member that the coordinator knew as a reader of the partition meanwhile. */
  rival: { readonly member: string; readonly since: number } | undefined;
}

export class OwnerChecker {
  /** By `group generation partition`. */
  readonly #owners = new Map<string, string>();
  readonly #generations = new Map<string, number>();
  readonly #migratingGroups = new Set<string>();
  /** By `group topic-partition` and member. */
  readonly #readers = new Map<string, Map<string, PartitionOwner>>();

  get generations(): number {
    return new Set([...this.#owners.keys()].map((key) => key.split(' ').slice(0, -1).join(' '))).size;
  }

  /**
   * The group changes its protocol when it is empty, and counts from the start then, in Kafka too: its
   * generations tell nothing.
   */
  markMigrating(group: string): void {
    this.#migratingGroups.add(group);
  }

  /**
   * A member was given its partitions. Only such generations count: one that was announced and not yet stored
   * is announced again by the next coordinator, in Kafka too.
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

  /** A member begins to read a partition. */
  onReadStarted(group: string, member: string, partition: string, now: number): void {
    const key = `${group} ${partition}`;
    const readers = this.#readers.get(key) ?? new Map<string, PartitionOwner>();
    this.#readers.set(key, readers.set(member, { since: now, rival: undefined }));
  }

  onReadStopped(group: string, member: string, partition: string): void {
    this.#readers.get(`${group} ${partition}`)?.delete(member);
  }

  /**
   * The present coordinator has taken a heartbeat from a member that still read these partitions. Who was
   * taken out of the group may go on for a while, and is not answered like this: so no two may be that read
   * the same.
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
        // An answer that waited for the log tells how things were when it was asked for.
        check(
          other !== member || rival === undefined || rival.since >= sentAtMs,
          `${partition} of ${group} is read by ${member} and ${rival?.member}`,
        );
      }
    }
  }

  /** An offset that a member sent then was taken. */
  onCommitAccepted(group: string, member: string, partition: string, sentAtMs: number): void {
    const rival = this.#readers.get(`${group} ${partition}`)?.get(member)?.rival;
    check(
      rival === undefined || rival.since >= sentAtMs,
      `${member} of ${group} commits for ${partition}, which ${rival?.member} reads`,
    );
  }
}
