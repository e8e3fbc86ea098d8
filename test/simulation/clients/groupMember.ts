/**
 * A member of a classic consumer group: joins, takes or makes the assignment, beats, reads its partitions
 * from the committed offsets, commits how far it has come, and starts over whenever the coordinator says so.
 */
import { errorByCode, errorCodes } from '../../../src/protocol/errors.ts';
import { findCoordinatorApi } from '../../../src/protocol/messages/findCoordinator.ts';
import { heartbeatApi } from '../../../src/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../../src/protocol/messages/joinGroup.ts';
import { leaveGroupApi } from '../../../src/protocol/messages/leaveGroup.ts';
import { syncGroupApi } from '../../../src/protocol/messages/syncGroup.ts';
import type { Decoded } from '../../../src/protocol/schema.ts';
import { check } from '../checkers/violation.ts';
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
  /** What it does with its partitions; when left out, it reads them and commits. */
  readonly work?: WorkFactory;
}

const heartbeatIntervalMs = 150;
const rebalanceTimeoutMs = 1_500;
/** A join waits for the others: longer than any rebalance. */
const joinTimeoutMs = 8_000;

/** Answers that are about the coordinator, not about the member. */
const coordinatorErrors: ReadonlySet<number> = new Set([
  errorCodes.NOT_COORDINATOR,
  errorCodes.COORDINATOR_NOT_AVAILABLE,
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
  errorCodes.REQUEST_TIMED_OUT,
]);
/**
 * Answers after which the member joins again, under its id or, when that is not known any more, a new one.
 */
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
  /** In a row. */
  #failures = 0;

  constructor(host: ClientHost, options: ClassicMemberOptions) {
    this.#host = host;
    this.#options = options;
    this.#client = new WireClient(host.network, options.name);
  }

  start(): void {
    this.#join();
  }

  /** The partitions it reads, none while it is between two generations. */
  get partitions(): readonly number[] {
    return this.#assigned?.partitions ?? [];
  }

  /** Works on and does not beat, as if that thread stood still: it does not hear when others take over. */
  pauseHeartbeats(ms: number): void {
    this.#pausedUntilMs = this.#host.timers.now + ms;
  }

  /** Dies without a word; its session will tell. */
  crash(): void {
    this.#closed = true;
    this.#revoke();
    this.#client.close();
  }

  /** Says goodbye, and does not wait for the answer. */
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

  /** A member that has its partitions hears that it may not go on like this. */
  #handleErrorWhileAssigned(error: number | undefined): void {
    if (error === undefined || !rejoinErrors.has(error)) {
      this.#handleError(error, () => {});
      return;
    }
    // At once, so that the next refusal finds nobody to join a second time.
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
