/**
 * A group whose members come and go, fall silent and come back in a simulated cluster: they speak the classic
 * protocol, the new one (KIP-848), or some this and some that, as while an application goes over. Or they are
 * threads of Kafka Streams (KIP-1071).
 */
import { check } from '../checkers/violation.ts';
import { ServerAssignedMember } from './assignedMember.ts';
import type { WorkFactory } from './assignedPartitions.ts';
import { type ClientHost, randomInt, schedule } from './clientHost.ts';
import { ClassicMember } from './groupMember.ts';

export interface ConsumerGroupOptions {
  readonly group: string;
  readonly topic: string;
  readonly partitions: number;
  readonly protocols: readonly GroupProtocol[];
  /** What members do with what they are assigned; when left out, they read it and commit. */
  readonly work?: WorkFactory;
}

export type GroupProtocol = 'classic' | 'consumer' | 'streams';

/** Longest time between two comings or goings. */
const maxChurnIntervalMs = 2_500;
/** Longer than a session. */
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

  /** Nobody comes or goes any more. */
  finish(): void {
    this.#finishing = true;
  }

  /** Every partition has one owner, and all that is in it is committed. */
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
      // One has nothing to do.
      const hasRoom = this.#members.length <= partitions;
      if (kind < 2 && hasRoom) this.#add(protocols[randomInt(this.#host, protocols.length)] ?? 'consumer');
      else if (kind === 2 || kind === 3) this.#pauseRandomMember();
      else if (this.#members.length > 1) this.#remove(randomInt(this.#host, 2) === 0);
      this.#churn();
    });
  }

  /** @param instanceId of a static member, which the classic protocol does not have here */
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

  /** Another process takes the place of a static member. */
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
