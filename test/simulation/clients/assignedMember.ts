/**
 * A member of a group whose partitions the coordinator assigns, a consumer (KIP-848) or a thread of Kafka
 * Streams (KIP-1071): beats, and with each answer is told what it has. It reads a partition until it hears
 * that it is no longer its own, and says so with the next heartbeat.
 */
import { errorByCode, errorCodes } from '../../../src/protocol/errors.ts';
import { findCoordinatorApi } from '../../../src/protocol/messages/findCoordinator.ts';
import { offsetCommitApi } from '../../../src/protocol/messages/offsetCommit.ts';
import { check } from '../checkers/violation.ts';
import { type AssignedWork, readAndCommit, type WorkFactory } from './assignedPartitions.ts';
import {
  type ClientHost,
  exponentialBackoffMs,
  randomInt,
  requestTimeoutMs,
  schedule,
} from './clientHost.ts';
import { ConsumerHeartbeats } from './consumerHeartbeats.ts';
import type { HeartbeatResult, Heartbeats, MemberHeartbeat } from './heartbeats.ts';
import { StreamsHeartbeats } from './streamsHeartbeats.ts';
import { WireClient } from './wireClient.ts';

const heartbeatsByProtocol = {
  consumer: ConsumerHeartbeats,
  streams: StreamsHeartbeats,
};

export interface ServerAssignedMemberOptions {
  readonly protocol: keyof typeof heartbeatsByProtocol;
  readonly group: string;
  readonly name: string;
  readonly topic: string;
  /** Of the group: another process may have had it before. */
  readonly instanceId: string | null;
  /** What it does with each partition; when left out, it reads it and commits. */
  readonly work?: WorkFactory;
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

const coordinatorErrors: ReadonlySet<number> = new Set([
  errorCodes.NOT_COORDINATOR,
  errorCodes.COORDINATOR_NOT_AVAILABLE,
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
]);
/** Answers after which the member gives up all it has and joins again. */
const rejoinErrors: ReadonlySet<number> = new Set([
  errorCodes.FENCED_MEMBER_EPOCH,
  errorCodes.UNKNOWN_MEMBER_ID,
  // All were silent for too long, and the group has gone over to the classic protocol.
  errorCodes.GROUP_ID_NOT_FOUND,
  // Its predecessor has not left yet, or died.
  errorCodes.UNRELEASED_INSTANCE_ID,
]);

export class ServerAssignedMember {
  readonly #host: ClientHost;
  readonly #options: ServerAssignedMemberOptions;
  readonly #client: WireClient;
  readonly #heartbeats: Heartbeats;
  readonly #readers = new Map<number, AssignedWork>();
  #coordinator: number | undefined;
  #epoch = 0;
  #closed = false;
  /** In a row. */
  #failures = 0;
  #pausedUntilMs = 0;

  constructor(host: ClientHost, options: ServerAssignedMemberOptions) {
    this.#host = host;
    this.#options = options;
    this.#client = new WireClient(host.network, options.name, versions);
    this.#heartbeats = new heartbeatsByProtocol[options.protocol](options.topic);
  }

  start(): void {
    this.#sendHeartbeat();
  }

  get partitions(): readonly number[] {
    return [...this.#readers.keys()];
  }

  get instanceId(): string | null {
    return this.#options.instanceId;
  }

  get protocol(): ServerAssignedMemberOptions['protocol'] {
    return this.#options.protocol;
  }

  /** Works on and does not beat, as if that thread stood still: it does not hear when others take over. */
  pauseHeartbeats(ms: number): void {
    this.#pausedUntilMs = this.#host.timers.now + ms;
  }

  /** Dies without a word; its session will tell. */
  crash(): void {
    this.#closed = true;
    this.#setAssignment([]);
    this.#client.close();
  }

  /** Says goodbye, and does not wait for the answer. A static member says that it will be back. */
  leave(): void {
    this.#setAssignment([]);
    this.#closed = true;
    const memberEpoch = this.instanceId === null ? -1 : -2;
    if (this.#coordinator === undefined) {
      this.crash();
      return;
    }
    const last = { ...this.#heartbeatState, memberEpoch, isWhole: false };
    this.#heartbeats.send(this.#client, this.#coordinator, last, () => this.crash());
  }

  get #heartbeatState(): MemberHeartbeat {
    const { group, name, instanceId } = this.#options;
    const { partitions } = this;
    // After a failure it says everything.
    const isFull = this.#epoch === 0 || this.#failures > 0;
    return { groupId: group, memberId: name, instanceId, memberEpoch: this.#epoch, partitions, isFull };
  }

  #sendHeartbeat(): void {
    this.#withCoordinator((coordinator) => {
      const heartbeat = this.#heartbeatState;
      const { group, name } = this.#options;
      const sentAtMs = this.#host.timers.now;
      const coordinatorEpoch = this.#host.coordinatorEpoch(coordinator, group);
      this.#heartbeats.send(this.#client, coordinator, heartbeat, (response) => {
        if (this.#closed) return;
        const isCurrent = coordinatorEpoch === this.#host.coordinatorEpoch(coordinator, group);
        if (response?.errorCode === errorCodes.NONE && isCurrent && coordinatorEpoch !== undefined) {
          const { now } = this.#host.timers;
          this.#host.owners.onHeartbeatAccepted(group, name, heartbeat.partitions.map(this.#partitionName), {
            sentAtMs,
            now,
          });
        }
        if (response?.errorCode === errorCodes.NONE) this.#applyResponse(response);
        else this.#handleError(response?.errorCode);
      });
    });
  }

  readonly #partitionName = (partition: number): string => `${this.#options.topic}-${partition}`;

  #applyResponse({ memberEpoch, partitions }: HeartbeatResult): void {
    const { group, name } = this.#options;
    this.#failures = 0;
    this.#epoch = memberEpoch;
    if (partitions !== undefined) {
      this.#host.note(`${name} of ${group} has [${partitions}] in epoch ${memberEpoch}`);
      this.#setAssignment(partitions);
    }
    const names = this.partitions.map(this.#partitionName);
    // A process has the partitions, in the same epoch, of the one whose instance it goes on with.
    this.#host.owners.onAssigned(group, this.instanceId ?? name, memberEpoch, names);
    const pauseMs = this.#pausedUntilMs - this.#host.timers.now;
    schedule(this.#host, Math.max(heartbeatIntervalMs, pauseMs), () => this.#sendHeartbeat());
  }

  #handleError(error: number | undefined): void {
    const { group, name } = this.#options;
    const reason = error === undefined ? 'no response' : errorByCode(error).name;
    this.#host.note(`${name} of ${group}: ${reason}`);
    check(
      error === undefined || rejoinErrors.has(error) || coordinatorErrors.has(error),
      `${name} of ${group} is rejected: ${reason}`,
    );
    if (error === undefined || coordinatorErrors.has(error)) this.#coordinator = undefined;
    else {
      this.#setAssignment([]);
      this.#epoch = 0;
    }
    schedule(this.#host, 1 + randomInt(this.#host, exponentialBackoffMs(this.#failures++)), () =>
      this.#sendHeartbeat(),
    );
  }

  /** Ceases to read what is not among them, and begins with what is new. */
  #setAssignment(partitions: readonly number[]): void {
    for (const [partition, reader] of this.#readers) {
      if (partitions.includes(partition)) continue;
      reader.close();
      this.#readers.delete(partition);
      const { group, name } = this.#options;
      this.#host.owners.onReadStopped(group, name, this.#partitionName(partition));
    }
    for (const partition of partitions) if (!this.#readers.has(partition)) this.#startReading(partition);
  }

  #startReading(partition: number): void {
    const { group, name, topic, work = readAndCommit } = this.#options;
    this.#host.owners.onReadStarted(group, name, this.#partitionName(partition), this.#host.timers.now);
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
      pause: (ms) => this.pauseHeartbeats(ms),
      // The next heartbeat will tell what is wrong.
      onError: () => {},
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
    const node = this.#host.nodeIds[randomInt(this.#host, this.#host.nodeIds.length)] as number;
    const body = { coordinatorKeys: [this.#options.group] };
    this.#client.request(node, findCoordinatorApi, body, requestTimeoutMs, (response) => {
      const coordinator = response?.coordinators[0];
      if (coordinator?.errorCode === errorCodes.NONE) this.#coordinator = coordinator.nodeId;
      if (this.#coordinator !== undefined) run(this.#coordinator);
      else schedule(this.#host, exponentialBackoffMs(this.#failures++), () => this.#withCoordinator(run));
    });
  }
}
