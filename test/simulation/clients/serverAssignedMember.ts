/**
 * A group member whose partitions the coordinator assigns: a consumer (KIP-848) or a Kafka Streams thread
 * (KIP-1071). Heartbeat responses carry its assignment. It reads a partition until a response revokes it, and
 * confirms the revocation in the next heartbeat.
 */
import { errorByCode, errorCodes } from '../../../src/formats/protocol/errors.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { check } from '../checkers/safetyViolation.ts';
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
  /** The group instance ID of a static member. An earlier process may have used the same ID. */
  readonly instanceId: string | null;
  /** Processes each assigned partition. The default reads it and commits offsets. */
  readonly work?: WorkFactory;
}

/** OffsetCommit supports member epochs from v9. The FindCoordinator version must support batched keys. */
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
/** Errors after which the member drops its assignment and rejoins. */
const rejoinErrors: ReadonlySet<number> = new Set([
  errorCodes.FENCED_MEMBER_EPOCH,
  errorCodes.UNKNOWN_MEMBER_ID,
  // All members timed out, and the group has switched to the classic protocol.
  errorCodes.GROUP_ID_NOT_FOUND,
  // The previous process with this instance ID has crashed or has not left yet.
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
  /** The number of consecutive failures. */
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

  /**
   * Stops heartbeats but keeps processing, as if the heartbeat thread had stalled. The member does not notice
   * a reassignment.
   */
  pauseHeartbeats(ms: number): void {
    this.#pausedUntilMs = this.#host.timers.now + ms;
  }

  /** Stops without leaving the group, so that the session times out. */
  crash(): void {
    this.#closed = true;
    this.#setAssignment([]);
    this.#client.close();
  }

  /** Leaves the group without waiting for the response. A static member leaves temporarily, with epoch -2. */
  leave(): void {
    this.#setAssignment([]);
    this.#closed = true;
    const memberEpoch = this.instanceId === null ? -1 : -2;
    if (this.#coordinator === undefined) {
      this.crash();
      return;
    }
    const last = { ...this.#heartbeatState, memberEpoch, isFull: false };
    this.#heartbeats.send(this.#client, this.#coordinator, last, () => this.crash());
  }

  get #heartbeatState(): MemberHeartbeat {
    const { group, name, instanceId } = this.#options;
    const { partitions } = this;
    // After a failure, the member sends all fields again.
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
    // A static member inherits the partitions and epoch of the previous process with its instance ID.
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

  /** Stops reading revoked partitions and starts reading new ones. */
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
      // The next heartbeat reports the same problem.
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
