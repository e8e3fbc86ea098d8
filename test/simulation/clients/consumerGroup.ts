/**
 * A group whose members join, leave, crash and pause at random. They use the classic protocol, the consumer
 * protocol (KIP-848) or a mix, as during a migration. They can also be Kafka Streams threads (KIP-1071).
 */
import { check } from '../checkers/safetyViolation.ts';
import type { WorkFactory } from './assignedPartitions.ts';
import { ClassicMember } from './classicMember.ts';
import { type ClientHost, randomInt, schedule } from './clientHost.ts';
import { ServerAssignedMember } from './serverAssignedMember.ts';

export interface ConsumerGroupOptions {
  readonly group: string;
  readonly topic: string;
  readonly partitions: number;
  readonly protocols: readonly GroupProtocol[];
  /** Processes each assignment. The default reads it and commits offsets. */
  readonly work?: WorkFactory;
}

export type GroupProtocol = 'classic' | 'consumer' | 'streams';

/** The maximum time between two membership changes. */
const maxChurnIntervalMs = 2_500;
/** Longer than the session timeout. */
const maxPauseMs = 3_000;

export class ConsumerGroup {
  readonly #host: ClientHost;
  readonly #options: ConsumerGroupOptions;
  #members: (ServerAssignedMember | ClassicMember)[] = [];
  #nextMemberNumber = 0;
  #finishing = false;

  constructor(host: ClientHost, options: ConsumerGroupOptions) {
    this.#host = host;
    this.#options = options;
    if (options.protocols.length > 1) host.owners.markMigrating(options.group);
  }

  start(): void {
    for (const protocol of this.#options.protocols) this.#add(protocol, 'first');
    this.#churn();
  }

  /** Stops the membership changes. */
  finish(): void {
    this.#finishing = true;
  }

  /** Returns true if every partition has one owner and is committed to its end. */
  isConsumed(getEndOffset: (partition: number) => number): boolean {
    const { group, topic, partitions } = this.#options;
    const owned = this.#members.flatMap((member) => member.partitions).sort();
    return (
      owned.length === partitions &&
      owned.every((partition, index) => {
        const end = getEndOffset(partition);
        const committed = this.#host.offsets.committedSoFar(group, `${topic}-${partition}`);
        return partition === index && (end <= 0 || committed === end);
      })
    );
  }

  checkFinalState(): void {
    const { group, topic } = this.#options;
    for (const value of this.#host.records.observedValues(topic)) {
      check(this.#host.offsets.hasProcessed(group, value), `${group} never processed ${value}`);
    }
  }

  close(): void {
    for (const member of this.#members) member.crash();
  }

  #churn(): void {
    schedule(this.#host, 1 + randomInt(this.#host, maxChurnIntervalMs), () => {
      if (this.#finishing) return;
      const { partitions, protocols } = this.#options;
      const kind = randomInt(this.#host, 5);
      // Allow one more member than partitions, so that one is idle.
      const hasRoom = this.#members.length <= partitions;
      if (kind < 2 && hasRoom) this.#add(protocols[randomInt(this.#host, protocols.length)] ?? 'consumer');
      else if (kind === 2 || kind === 3) this.#pauseRandomMember();
      else if (this.#members.length > 1) this.#remove(randomInt(this.#host, 2) === 0);
      this.#churn();
    });
  }

  /** @param instanceId Makes the member static. Classic members ignore it. */
  #add(protocol: GroupProtocol, instanceId: string | null = null): void {
    const { group, topic, partitions, work } = this.#options;
    const name = `${protocol} member ${this.#nextMemberNumber++}`;
    this.#host.note(`${name} of ${group} starts`);
    const common = { group, name, topic, ...(work && { work }) };
    const member =
      protocol === 'classic'
        ? new ClassicMember(this.#host, { ...common, partitions, sessionTimeoutMs: 900 })
        : new ServerAssignedMember(this.#host, { ...common, protocol, instanceId });
    this.#members.push(member);
    member.start();
  }

  #pauseRandomMember(): void {
    const ms = randomInt(this.#host, maxPauseMs);
    this.#host.note(`a member of ${this.#options.group} is silent for ${ms} ms`);
    this.#members[randomInt(this.#host, this.#members.length)]?.pauseHeartbeats(ms);
  }

  /** Removes a random member. A static member is replaced by a new process with the same instance ID. */
  #remove(isGraceful: boolean): void {
    const [member] = this.#members.splice(randomInt(this.#host, this.#members.length), 1);
    if (member === undefined) return;
    this.#host.note(`a member of ${this.#options.group} ${isGraceful ? 'leaves' : 'dies'}`);
    if (isGraceful) member.leave();
    else member.crash();
    if (member instanceof ServerAssignedMember && member.instanceId !== null)
      this.#add(member.protocol, member.instanceId);
  }
}
