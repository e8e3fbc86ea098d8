/**
 * A member of a classic consumer group. It joins, computes or receives the assignment, sends heartbeats,
 * reads from the committed offsets and commits its progress. It rejoins whenever the coordinator requires it.
 */
import { errorByCode, errorCodes } from '../../../src/formats/protocol/errors.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import { heartbeatApi } from '../../../src/formats/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../../src/formats/protocol/messages/joinGroup.ts';
import { leaveGroupApi } from '../../../src/formats/protocol/messages/leaveGroup.ts';
import { syncGroupApi } from '../../../src/formats/protocol/messages/syncGroup.ts';
import type { Decoded } from '../../../src/formats/protocol/schema.ts';
import { check } from '../checkers/safetyViolation.ts';
import { type AssignedWork, readAndCommit, type WorkFactory } from './assignedPartitions.ts';
import {
  type ClientHost,
  exponentialBackoffMs,
  randomInt,
  requestTimeoutMs,
  schedule,
} from './clientHost.ts';
import { decodeAssignment, encodeAssignment, encodeSubscription } from './consumerProtocol.ts';
import { WireClient } from './wireClient.ts';

export interface ClassicMemberOptions {
  readonly group: string;
  readonly name: string;
  readonly topic: string;
  readonly partitions: number;
  readonly sessionTimeoutMs: number;
  /** Processes the assigned partitions. The default reads them and commits offsets. */
  readonly work?: WorkFactory;
}

const heartbeatIntervalMs = 150;
const rebalanceTimeoutMs = 1_500;
/** Longer than any rebalance, because JoinGroup waits for the other members. */
const joinTimeoutMs = 8_000;

/** Errors after which the member looks up the coordinator again. */
const coordinatorErrors: ReadonlySet<number> = new Set([
  errorCodes.NOT_COORDINATOR,
  errorCodes.COORDINATOR_NOT_AVAILABLE,
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
  errorCodes.REQUEST_TIMED_OUT,
]);
/** Errors after which the member rejoins, with a new member ID if the old one is unknown. */
const rejoinErrors: ReadonlySet<number> = new Set([
  errorCodes.REBALANCE_IN_PROGRESS,
  errorCodes.ILLEGAL_GENERATION,
  errorCodes.UNKNOWN_MEMBER_ID,
]);

type JoinGroupResponse = Decoded<typeof joinGroupApi.response>;

export class ClassicMember {
  readonly #host: ClientHost;
  readonly #options: ClassicMemberOptions;
  readonly #client: WireClient;
  #coordinator: number | undefined;
  #memberId = '';
  #generation = -1;
  #assigned: AssignedWork | undefined;
  #pausedUntilMs = 0;
  #closed = false;
  /** The number of consecutive failures. */
  #failures = 0;

  constructor(host: ClientHost, options: ClassicMemberOptions) {
    this.#host = host;
    this.#options = options;
    this.#client = new WireClient(host.network, options.name);
  }

  start(): void {
    this.#join();
  }

  /** The assigned partitions. Empty during a rebalance. */
  get partitions(): readonly number[] {
    return this.#assigned?.partitions ?? [];
  }

  /**
   * Stops heartbeats but keeps processing, as if the heartbeat thread had stalled. The member does not notice
   * a rebalance.
   */
  pauseHeartbeats(ms: number): void {
    this.#pausedUntilMs = this.#host.timers.now + ms;
  }

  /** Stops without leaving the group, so that the session times out. */
  crash(): void {
    this.#closed = true;
    this.#revoke();
    this.#client.close();
  }

  /** Leaves the group without waiting for the response. */
  leave(): void {
    const { group } = this.#options;
    this.#revoke();
    if (this.#coordinator !== undefined && this.#memberId !== '') {
      const members = [{ memberId: this.#memberId }];
      const usesSingleMember = this.#client.version(leaveGroupApi) < 3;
      const body = { groupId: group, ...(usesSingleMember ? { memberId: this.#memberId } : { members }) };
      this.#client.request(this.#coordinator, leaveGroupApi, body, requestTimeoutMs, () => this.crash());
    }
    this.#closed = true;
  }

  #join(): void {
    this.#revoke();
    this.#withCoordinator((coordinator) => {
      const { group, topic, sessionTimeoutMs } = this.#options;
      const body = {
        groupId: group,
        sessionTimeoutMs,
        rebalanceTimeoutMs,
        memberId: this.#memberId,
        protocolType: 'consumer',
        protocols: [{ name: 'range', metadata: encodeSubscription(topic) }],
      };
      this.#client.request(coordinator, joinGroupApi, body, joinTimeoutMs, (response) => {
        if (response?.errorCode === errorCodes.NONE) this.#sync(coordinator, response);
        else if (response?.errorCode === errorCodes.MEMBER_ID_REQUIRED) {
          this.#memberId = response.memberId;
          this.#unlessClosed(() => this.#join());
        } else this.#handleError(response?.errorCode, () => this.#join());
      });
    });
  }

  #sync(coordinator: number, joined: JoinGroupResponse): void {
    const { group, name, topic } = this.#options;
    this.#memberId = joined.memberId;
    this.#generation = joined.generationId;
    this.#host.note(`${name} joins generation ${joined.generationId} of ${group} at ${coordinator}`);
    const isLeader = joined.leader === joined.memberId;
    const body = {
      groupId: group,
      generationId: this.#generation,
      memberId: this.#memberId,
      protocolType: 'consumer',
      protocolName: 'range',
      assignments: isLeader ? this.#computeAssignments(joined) : [],
    };
    this.#client.request(coordinator, syncGroupApi, body, joinTimeoutMs, (response) => {
      if (response?.errorCode !== errorCodes.NONE) {
        this.#handleError(response?.errorCode, () => this.#join());
        return;
      }
      this.#failures = 0;
      const partitions = decodeAssignment(response.assignment);
      this.#host.note(`${name} has [${partitions}] in generation ${this.#generation} of ${group}`);
      const names = partitions.map((partition) => `${topic}-${partition}`);
      this.#host.owners.onAssigned(group, this.#memberId, this.#generation, names);
      if (!this.#closed) this.#startAssignment(partitions);
    });
  }

  #computeAssignments({ members }: JoinGroupResponse) {
    const { topic, partitions } = this.#options;
    const ids = members.map(({ memberId }) => memberId).sort();
    return ids.map((memberId, index) => {
      const own = Array.from({ length: partitions }, (_, partition) => partition).filter(
        (partition) => partition % ids.length === index,
      );
      return { memberId, assignment: encodeAssignment(topic, own) };
    });
  }

  #startAssignment(partitions: readonly number[]): void {
    const { group, name, topic, work = readAndCommit } = this.#options;
    const assigned = work(this.#host, {
      group,
      name,
      topic,
      partitions,
      memberId: this.#memberId,
      generation: this.#generation,
      coordinator: () => this.#coordinator,
      pause: (ms) => this.pauseHeartbeats(ms),
      onError: (error) => {
        if (this.#assigned === assigned) this.#handleErrorWhileAssigned(error);
      },
    });
    this.#assigned = assigned;
    for (const partition of partitions) {
      this.#host.owners.onReadStarted(group, this.#memberId, `${topic}-${partition}`, this.#host.timers.now);
    }
    assigned.start();
    this.#scheduleHeartbeat(assigned);
  }

  #scheduleHeartbeat(assigned: AssignedWork): void {
    const pauseMs = this.#pausedUntilMs - this.#host.timers.now;
    schedule(this.#host, Math.max(heartbeatIntervalMs, pauseMs), () => {
      if (this.#assigned !== assigned) return;
      const { group } = this.#options;
      const body = { groupId: group, generationId: this.#generation, memberId: this.#memberId };
      this.#withCoordinator((coordinator) => {
        const sentAtMs = this.#host.timers.now;
        const coordinatorEpoch = this.#host.coordinatorEpoch(coordinator, group);
        this.#client.request(coordinator, heartbeatApi, body, requestTimeoutMs, (response) => {
          if (this.#assigned !== assigned) return;
          const isCurrent = coordinatorEpoch === this.#host.coordinatorEpoch(coordinator, group);
          if (response?.errorCode === errorCodes.NONE && isCurrent && coordinatorEpoch !== undefined) {
            const names = assigned.partitions.map((partition) => `${this.#options.topic}-${partition}`);
            const { now } = this.#host.timers;
            this.#host.owners.onHeartbeatAccepted(group, this.#memberId, names, { sentAtMs, now });
          }
          this.#scheduleHeartbeat(assigned);
          if (response?.errorCode !== errorCodes.NONE) this.#handleErrorWhileAssigned(response?.errorCode);
        });
      });
    });
  }

  /** Handles a failed heartbeat or offset request while the member has an assignment. */
  #handleErrorWhileAssigned(error: number | undefined): void {
    if (error === undefined || !rejoinErrors.has(error)) {
      this.#handleError(error, () => {});
      return;
    }
    // Revoke immediately, so that a second error cannot trigger a second join.
    this.#revoke();
    this.#handleError(error, () => this.#join());
  }

  #handleError(error: number | undefined, retry: () => void): void {
    const { group, name } = this.#options;
    const reason = error === undefined ? 'no response' : errorByCode(error).name;
    this.#host.note(`${name} of ${group}: ${reason}`);
    check(
      error === undefined || rejoinErrors.has(error) || coordinatorErrors.has(error),
      `${name} of ${group} is rejected: ${reason}`,
    );
    if (error === undefined || coordinatorErrors.has(error)) this.#coordinator = undefined;
    if (error === errorCodes.UNKNOWN_MEMBER_ID) this.#memberId = '';
    const maxDelayMs = exponentialBackoffMs(this.#failures++);
    schedule(this.#host, 1 + randomInt(this.#host, maxDelayMs), () => this.#unlessClosed(retry));
  }

  #withCoordinator(run: (coordinator: number) => void): void {
    if (this.#closed) return;
    if (this.#coordinator !== undefined) {
      run(this.#coordinator);
      return;
    }
    const { group } = this.#options;
    const node = this.#host.nodeIds[randomInt(this.#host, this.#host.nodeIds.length)] as number;
    const usesKeyList = this.#client.version(findCoordinatorApi) >= 4;
    const body = usesKeyList ? { coordinatorKeys: [group] } : { key: group };
    this.#client.request(node, findCoordinatorApi, body, requestTimeoutMs, (response) => {
      const coordinator = usesKeyList ? response?.coordinators[0] : response;
      if (coordinator !== undefined && coordinator.errorCode === errorCodes.NONE)
        this.#coordinator = coordinator.nodeId;
      if (this.#coordinator !== undefined) run(this.#coordinator);
      else schedule(this.#host, exponentialBackoffMs(this.#failures++), () => this.#withCoordinator(run));
    });
  }

  #revoke(): void {
    const { group, topic } = this.#options;
    for (const partition of this.partitions) {
      this.#host.owners.onReadStopped(group, this.#memberId, `${topic}-${partition}`);
    }
    this.#assigned?.close();
    this.#assigned = undefined;
  }

  #unlessClosed(run: () => void): void {
    if (!this.#closed) run();
  }
}
