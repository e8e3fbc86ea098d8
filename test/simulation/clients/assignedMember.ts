/**
 * A member of a group whose partitions the coordinator assigns, a consumer (KIP-848) or a thread of Kafka
 * Streams (KIP-1071): beats, and with each answer is told what it has. It reads a partition until it hears
 * that it is no longer its own, and says so with the next heartbeat.
 */
import { errorByCode, errorCodes } from '../../../src/protocol/errors.ts';
import { findCoordinatorApi } from '../../../src/protocol/messages/findCoordinator.ts';
import { offsetCommitApi } from '../../../src/protocol/messages/offsetCommit.ts';
import { check } from '../checkers/violation.ts';
import { type AssignedWork, readAndCommit, type Work } from './assignedPartitions.ts';
import { after, backoffAfter, below, type ClientHost, requestTimeoutMs } from './clientHost.ts';
import { ConsumerHeartbeats } from './consumerHeartbeats.ts';
import type { Beat, BeatAnswer, Heartbeats } from './heartbeats.ts';
import { StreamsHeartbeats } from './streamsHeartbeats.ts';
import { WireClient } from './wireClient.ts';

const heartbeatsOf = {
  consumer: ConsumerHeartbeats,
  streams: StreamsHeartbeats,
};

export interface AssignedMemberOptions {
  readonly protocol: keyof typeof heartbeatsOf;
  readonly group: string;
  readonly name: string;
  readonly topic: string;
  /** Of the group: another process may have had it before. */
  readonly instanceId: string | null;
  /** What it does with each partition; when left out, it reads it and commits. */
  readonly work?: Work;
}

/**
 * Offsets are committed in member epochs from the one on, and one request asks for several coordinators from
 * the other.
 */
const versions: ReadonlyMap<number, number> = new Map([
  [offsetCommitApi.key, 9],
  [findCoordinatorApi.key, 6],
]);
const heartbeatIntervalMs = 150;

const lookElsewhere: ReadonlySet<number> = new Set([
  errorCodes.NOT_COORDINATOR,
  errorCodes.COORDINATOR_NOT_AVAILABLE,
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
]);
/** Answers after which the member gives up all it has and joins again. */
const joinAgain: ReadonlySet<number> = new Set([
  errorCodes.FENCED_MEMBER_EPOCH,
  errorCodes.UNKNOWN_MEMBER_ID,
  // All were silent for too long, and the group has gone over to the classic protocol.
  errorCodes.GROUP_ID_NOT_FOUND,
  // Its predecessor has not left yet, or died.
  errorCodes.UNRELEASED_INSTANCE_ID,
]);

export class AssignedMember {
  readonly #host: ClientHost;
  readonly #options: AssignedMemberOptions;
  readonly #client: WireClient;
  readonly #heartbeats: Heartbeats;
  readonly #readers = new Map<number, AssignedWork>();
  #coordinator: number | undefined;
  #epoch = 0;
  #closed = false;
  /** In a row. */
  #failures = 0;
  #silentUntil = 0;

  constructor(host: ClientHost, options: AssignedMemberOptions) {
    this.#host = host;
    this.#options = options;
    this.#client = new WireClient(host.network, options.name, versions);
    this.#heartbeats = new heartbeatsOf[options.protocol](options.topic);
  }

  start(): void {
    this.#beat();
  }

  get partitions(): readonly number[] {
    return [...this.#readers.keys()];
  }

  get instanceId(): string | null {
    return this.#options.instanceId;
  }

  get protocol(): AssignedMemberOptions['protocol'] {
    return this.#options.protocol;
  }

  /** Works on and does not beat, as if that thread stood still: it does not hear when others take over. */
  fallSilent(ms: number): void {
    this.#silentUntil = this.#host.timers.now + ms;
  }

  /** Dies without a word; its session will tell. */
  crash(): void {
    this.#closed = true;
    this.#readOnly([]);
    this.#client.close();
  }

  /** Says goodbye, and does not wait for the answer. A static member says that it will be back. */
  leave(): void {
    this.#readOnly([]);
    this.#closed = true;
    const memberEpoch = this.instanceId === null ? -1 : -2;
    if (this.#coordinator === undefined) {
      this.crash();
      return;
    }
    const last = { ...this.#present, memberEpoch, isWhole: false };
    this.#heartbeats.send(this.#client, this.#coordinator, last, () => this.crash());
  }

  get #present(): Beat {
    const { group, name, instanceId } = this.#options;
    const { partitions } = this;
    // After a failure it says everything.
    const isWhole = this.#epoch === 0 || this.#failures > 0;
    return { groupId: group, memberId: name, instanceId, memberEpoch: this.#epoch, partitions, isWhole };
  }

  #beat(): void {
    this.#withCoordinator((coordinator) => {
      const beat = this.#present;
      const { group, name } = this.#options;
      const askedAt = this.#host.timers.now;
      const coordinatorEpoch = this.#host.coordinatorEpoch(coordinator, group);
      this.#heartbeats.send(this.#client, coordinator, beat, (answer) => {
        if (this.#closed) return;
        const isCurrent = coordinatorEpoch === this.#host.coordinatorEpoch(coordinator, group);
        if (answer?.errorCode === errorCodes.NONE && isCurrent && coordinatorEpoch !== undefined) {
          const { now } = this.#host.timers;
          this.#host.owners.stillReads(group, name, beat.partitions.map(this.#nameOf), { askedAt, now });
        }
        if (answer?.errorCode === errorCodes.NONE) this.#obey(answer);
        else this.#failed(answer?.errorCode);
      });
    });
  }

  readonly #nameOf = (partition: number): string => `${this.#options.topic}-${partition}`;

  #obey({ memberEpoch, partitions }: BeatAnswer): void {
    const { group, name } = this.#options;
    this.#failures = 0;
    this.#epoch = memberEpoch;
    if (partitions !== undefined) {
      this.#host.note(`${name} of ${group} has [${partitions}] in epoch ${memberEpoch}`);
      this.#readOnly(partitions);
    }
    const names = this.partitions.map(this.#nameOf);
    // A process has the partitions, in the same epoch, of the one whose instance it goes on with.
    this.#host.owners.assigned(group, this.instanceId ?? name, memberEpoch, names);
    const silentMs = this.#silentUntil - this.#host.timers.now;
    after(this.#host, Math.max(heartbeatIntervalMs, silentMs), () => this.#beat());
  }

  #failed(error: number | undefined): void {
    const { group, name } = this.#options;
    const why = error === undefined ? 'no response' : errorByCode(error).name;
    this.#host.note(`${name} of ${group}: ${why}`);
    check(
      error === undefined || joinAgain.has(error) || lookElsewhere.has(error),
      `${name} of ${group} is rejected: ${why}`,
    );
    if (error === undefined || lookElsewhere.has(error)) this.#coordinator = undefined;
    else {
      this.#readOnly([]);
      this.#epoch = 0;
    }
    after(this.#host, 1 + below(this.#host, backoffAfter(this.#failures++)), () => this.#beat());
  }

  /** Ceases to read what is not among them, and begins with what is new. */
  #readOnly(partitions: readonly number[]): void {
    for (const [partition, reader] of this.#readers) {
      if (partitions.includes(partition)) continue;
      reader.close();
      this.#readers.delete(partition);
      const { group, name } = this.#options;
      this.#host.owners.readsNoMore(group, name, this.#nameOf(partition));
    }
    for (const partition of partitions) if (!this.#readers.has(partition)) this.#read(partition);
  }

  #read(partition: number): void {
    const { group, name, topic, work = readAndCommit } = this.#options;
    this.#host.owners.reads(group, name, this.#nameOf(partition), this.#host.timers.now);
    const epoch = (): number => this.#epoch;
    const reader = work(this.#host, {
      group,
      name: `${name}/${partition}`,
      topic,
      partitions: [partition],
      memberId: name,
      versions,
      get generation() {
        return epoch();
      },
      coordinator: () => this.#coordinator,
      standStill: (ms) => this.fallSilent(ms),
      // The next heartbeat will tell what is wrong.
      refused: () => {},
    });
    this.#readers.set(partition, reader);
    reader.start();
  }

  #withCoordinator(run: (coordinator: number) => void): void {
    if (this.#closed) return;
    if (this.#coordinator !== undefined) {
      run(this.#coordinator);
      return;
    }
    const node = this.#host.nodeIds[below(this.#host, this.#host.nodeIds.length)] as number;
    const body = { coordinatorKeys: [this.#options.group] };
    this.#client.ask(node, findCoordinatorApi, body, requestTimeoutMs, (response) => {
      const found = response?.coordinators[0];
      if (found?.errorCode === errorCodes.NONE) this.#coordinator = found.nodeId;
      if (this.#coordinator !== undefined) run(this.#coordinator);
      else after(this.#host, backoffAfter(this.#failures++), () => this.#withCoordinator(run));
    });
  }
}
