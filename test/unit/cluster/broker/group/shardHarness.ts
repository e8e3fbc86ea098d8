/**
 * A test harness for one group coordinator shard, with an in-memory log and a manual clock. The test decides
 * when an append commits or fails. Request fields default to those of a Java consumer.
 */
import assert from 'node:assert/strict';
import type {
  CoordinatorRecord,
  TransactionalWriter,
} from '../../../../../src/cluster/broker/group/coordinatorLog.ts';
import {
  defaultGroupConfigs,
  type GroupConfigs,
} from '../../../../../src/cluster/broker/group/groupConfigs.ts';
import type { GroupEvent } from '../../../../../src/cluster/broker/group/groupEvents.ts';
import type {
  DeletedGroup,
  DescribedGroup,
  HeartbeatRequest,
  JoinGroupRequest,
  JoinGroupResponse,
  LeaveGroupRequest,
  LeaveGroupResponse,
  OffsetCommitRequest,
  OffsetCommitResponse,
  OffsetDeleteResponse,
  OffsetFetchedGroup,
  SyncGroupRequest,
  SyncGroupResponse,
} from '../../../../../src/cluster/broker/group/messageTypes.ts';
import { GroupCoordinatorShard } from '../../../../../src/cluster/broker/group/shard.ts';
import type {
  CreateTopics,
  RequestContext,
  TopicDirectory,
} from '../../../../../src/cluster/broker/group/shardState.ts';
import { allPermissions } from '../../../../../src/cluster/broker/security/permissions.ts';
import type { ShareStateLifecycle } from '../../../../../src/cluster/broker/share/shareStateClient.ts';
import { Timers } from '../../../../../src/cluster/broker/timers.ts';
import { zeroUuid } from '../../../../../src/formats/protocol/bytes.ts';
import { type ErrorName, errorByCode, errorCodes } from '../../../../../src/formats/protocol/errors.ts';

/** A share state stub whose operations always succeed. */
export const noShareStates: ShareStateLifecycle = {
  initialize: (_id, _start, reply) => reply({ errorCode: 0 }),
  delete: (_id, reply) => reply({ errorCode: 0 }),
};

/** Captures a response that may arrive later. `value` asserts that there is exactly one. */
export class ResponseCapture<T> {
  readonly responses: T[] = [];
  readonly respond = (response: T): void => {
    this.responses.push(response);
  };

  get hasResponse(): boolean {
    return this.responses.length > 0;
  }

  get value(): T {
    assert.equal(this.responses.length, 1, `${this.responses.length} responses, one expected`);
    return this.responses[0] as T;
  }
}

export interface PendingAppend {
  readonly records: readonly CoordinatorRecord[];
  readonly done: (error: number) => void;
}

export const groupId = 'orders';

/** Two topics of three partitions each. */
export const topicIds = new Map([
  ['created', 'AAAAAAAAAAAAAAAAAAAAAQ'],
  ['shipped', 'AAAAAAAAAAAAAAAAAAAAAg'],
]);

export const directory: TopicDirectory = {
  topicName: (id) => [...topicIds].find(([, topicId]) => topicId === id)?.[0],
  topicId: (name) => topicIds.get(name),
  hasPartition: (name, partition) => topicIds.has(name) && partition >= 0 && partition < 3,
  names: () => topicIds.keys(),
  partitionCount: (name) => (topicIds.has(name) ? 3 : 0),
  resetOffset: () => 0,
};

export interface HarnessOptions {
  readonly configs?: Partial<GroupConfigs>;
  readonly log?: readonly CoordinatorRecord[];
  readonly now?: number;
  /** If true, appends wait for `commit` or `fail`. */
  readonly manual?: boolean;
  /** Defaults to `directory`. */
  readonly topics?: TopicDirectory;
  readonly createTopics?: CreateTopics;
}

export class ShardHarness {
  readonly timers: Timers;
  readonly shard: GroupCoordinatorShard;
  readonly events: GroupEvent[] = [];
  /** The committed records, in order. */
  readonly log: CoordinatorRecord[];
  readonly pendingAppends: PendingAppend[] = [];
  manual: boolean;
  /** The error with which appends fail immediately, or 0 to accept them. */
  appendErrorCode = 0;
  #memberIds = 0;

  constructor(options: HarnessOptions = {}) {
    const { configs = {}, log = [], now = 1_000_000, manual = false, topics = directory } = options;
    this.timers = new Timers(now);
    this.manual = manual;
    this.log = [...log];
    this.shard = new GroupCoordinatorShard({
      configs: { ...defaultGroupConfigs, getGroupConfig: noAssignmentInterval, ...configs },
      timers: this.timers,
      append: (records, done) => {
        if (this.appendErrorCode !== 0) {
          done(this.appendErrorCode);
          return;
        }
        this.pendingAppends.push({ records, done });
        if (!this.manual) this.commit();
      },
      shareStates: noShareStates,
      topics,
      createTopics: options.createTopics ?? (() => new Map()),
      newMemberId: (prefix) => `${prefix}-${log.length}${++this.#memberIds}`,
      onEvent: (event) => this.events.push(event),
    });
    for (const { key, value } of log) this.shard.replay(key, value);
    this.shard.onLoaded();
  }

  get now(): number {
    return this.timers.now;
  }

  /** Advances the clock one deadline at a time, as a real host does. */
  advance(durationMs: number): void {
    const end = this.timers.now + durationMs;
    for (
      let at = this.timers.nextDeadline();
      at !== undefined && at <= end;
      at = this.timers.nextDeadline()
    ) {
      this.timers.advanceTo(at);
    }
    this.timers.advanceTo(end);
  }

  /** Advances past the first rebalance: the initial delay, plus one extension for later members. */
  waitOutInitialDelay(): void {
    this.advance(6_000);
  }

  /** Commits the oldest `count` pending appends, by default all. */
  commit(count = this.pendingAppends.length): void {
    for (const { records, done } of this.pendingAppends.splice(0, count)) {
      this.log.push(...records);
      done(0);
    }
  }

  fail(error: number): void {
    for (const { done } of this.pendingAppends.splice(0)) done(error);
  }

  /** Writes the pending records, but reports a replication timeout. */
  timeOut(): void {
    for (const { records, done } of this.pendingAppends.splice(0)) {
      this.log.push(...records);
      done(errorCodes.REQUEST_TIMED_OUT);
    }
  }

  /** Simulates a failover by loading the committed log into a new shard. */
  restart(options: HarnessOptions = {}): ShardHarness {
    return new ShardHarness({ log: this.log, now: this.now, ...options });
  }

  join(
    request: Partial<JoinGroupRequest> = {},
    apiVersion = 9,
    clientId = 'client',
  ): ResponseCapture<JoinGroupResponse> {
    const capture = new ResponseCapture<JoinGroupResponse>();
    this.shard.joinGroup(joinRequest(request), { ...context(apiVersion), clientId }, capture.respond);
    return capture;
  }

  /** Performs both JoinGroup round trips of a new member (KIP-394). */
  joinNew(
    request: Partial<JoinGroupRequest> = {},
    clientId = 'client',
  ): { id: string; joined: ResponseCapture<JoinGroupResponse> } {
    const { memberId: id, errorCode } = this.join(request, 9, clientId).value;
    assertError(errorCode, 'MEMBER_ID_REQUIRED');
    return { id, joined: this.join({ ...request, memberId: id }, 9, clientId) };
  }

  sync(request: Partial<SyncGroupRequest>, apiVersion = 5): ResponseCapture<SyncGroupResponse> {
    const capture = new ResponseCapture<SyncGroupResponse>();
    const fullRequest = {
      groupId,
      generationId: 1,
      memberId: '',
      groupInstanceId: null,
      protocolType: 'consumer',
      protocolName: 'range',
      assignments: [],
      ...request,
    };
    this.shard.syncGroup(fullRequest, context(apiVersion), capture.respond);
    return capture;
  }

  heartbeat(request: Partial<HeartbeatRequest>): number {
    const capture = new ResponseCapture<{ errorCode: number }>();
    this.shard.heartbeat(
      { groupId, generationId: 1, memberId: '', groupInstanceId: null, ...request },
      capture.respond,
    );
    return capture.value.errorCode;
  }

  leave(
    members: readonly Partial<LeaveGroupRequest['members'][number]>[],
    apiVersion = 5,
  ): LeaveGroupResponse {
    const capture = new ResponseCapture<LeaveGroupResponse>();
    const all = members.map((member) => ({ memberId: '', groupInstanceId: null, reason: null, ...member }));
    const request =
      apiVersion >= 3
        ? { groupId, memberId: '', members: all }
        : { groupId, memberId: all[0]?.memberId ?? '', members: [] };
    this.shard.leaveGroup(request, context(apiVersion), capture.respond);
    return capture.value;
  }

  /** Commits offsets for the topic `created`, keyed by partition. */
  commitOffsets(
    offsets: Readonly<Record<number, number>>,
    request: Partial<OffsetCommitRequest> = {},
    apiVersion = 9,
    writer?: TransactionalWriter,
  ): ResponseCapture<OffsetCommitResponse> {
    const capture = new ResponseCapture<OffsetCommitResponse>();
    const fullRequest = {
      groupId,
      generationIdOrMemberEpoch: -1,
      memberId: '',
      groupInstanceId: null,
      retentionTimeMs: -1,
      topics: [commitTopic('created', offsets)],
      ...request,
    };
    this.shard.commitOffsets(fullRequest, context(apiVersion), capture.respond, writer);
    return capture;
  }

  fetch(
    topics: Readonly<Record<string, readonly number[]>> | null,
    options: FetchOptions = {},
  ): ResponseCapture<OffsetFetchedGroup> {
    const { apiVersion = 9, requireStable = false, group = groupId } = options;
    const capture = new ResponseCapture<OffsetFetchedGroup>();
    const requestTopics =
      topics &&
      Object.entries(topics).map(([name, partitionIndexes]) => ({
        name: apiVersion >= 10 ? '' : name,
        topicId: apiVersion >= 10 ? (topicIds.get(name) ?? name) : zeroUuid,
        partitionIndexes,
      }));
    this.shard.fetchOffsets(
      { groupId: group, memberId: null, memberEpoch: -1, topics: requestTopics },
      { apiVersion, requireStable },
      capture.respond,
    );
    return capture;
  }

  /** Returns the committed offset of a partition of `created`, or -1 if there is none. */
  offset(partition: number, group: string = groupId): number {
    const { topics } = this.fetch({ created: [partition] }, { group }).value;
    return topics[0]?.partitions[0]?.committedOffset ?? Number.NaN;
  }

  deleteOffsets(
    topics: Readonly<Record<string, readonly number[]>>,
    group: string = groupId,
  ): ResponseCapture<OffsetDeleteResponse> {
    const capture = new ResponseCapture<OffsetDeleteResponse>();
    const requestTopics = Object.entries(topics).map(([name, partitions]) => ({
      name,
      partitions: partitions.map((partitionIndex) => ({ partitionIndex })),
    }));
    this.shard.deleteOffsets({ groupId: group, topics: requestTopics }, capture.respond);
    return capture;
  }

  describe(group: string = groupId, apiVersion = 6): DescribedGroup {
    const [described] = this.shard.describeGroups([group], {
      apiVersion,
      includeAuthorizedOperations: false,
    });
    assert.ok(described);
    return described;
  }

  deleteGroups(...groups: string[]): ResponseCapture<readonly DeletedGroup[]> {
    const capture = new ResponseCapture<readonly DeletedGroup[]>();
    this.shard.deleteGroups(groups, capture.respond);
    return capture;
  }

  /** Creates a stable group of `count` members. The first is the leader. */
  stable(count: number, request: Partial<JoinGroupRequest> = {}): StableGroup {
    const joins = Array.from({ length: count }, () => this.joinNew(request));
    this.waitOutInitialDelay();
    return this.settle(joins);
  }

  /** Sends SyncGroup for all members. Member n is assigned the single byte n. */
  settle(
    joins: readonly { readonly id: string; readonly joined: ResponseCapture<JoinGroupResponse> }[],
  ): StableGroup {
    const generation = joins[0]?.joined.value.generationId ?? -1;
    const leader = joins.find(({ id, joined }) => joined.value.leader === id)?.id ?? '';
    const ids = joins.map(({ id }) => id);
    const assignments = ids.map((memberId, index) => ({ memberId, assignment: Buffer.from([index]) }));
    for (const memberId of [...ids.filter((id) => id !== leader), leader]) {
      this.sync({ memberId, generationId: generation, assignments: memberId === leader ? assignments : [] });
    }
    assert.equal(this.describe().groupState, 'Stable');
    return { generation, leader, ids };
  }
}

export interface StableGroup {
  readonly generation: number;
  readonly leader: string;
  readonly ids: readonly string[];
}

export interface FetchOptions {
  readonly apiVersion?: number;
  readonly requireStable?: boolean;
  readonly group?: string;
}

export function context(apiVersion: number): RequestContext {
  return { apiVersion, clientId: 'client', clientHost: '/127.0.0.1', permissions: allPermissions };
}

export function commitTopic(
  name: string,
  offsets: Readonly<Record<number, number>>,
  committedMetadata: string | null = null,
): OffsetCommitRequest['topics'][number] {
  return {
    name,
    topicId: zeroUuid,
    partitions: Object.entries(offsets).map(([partition, committedOffset]) => ({
      partitionIndex: Number(partition),
      committedOffset,
      committedLeaderEpoch: -1,
      committedMetadata,
    })),
  };
}

/** Encodes a consumer protocol subscription in version 0. */
export function subscription(...topics: string[]): Buffer {
  const names = topics.map((topic) => Buffer.from(topic));
  return Buffer.concat([
    Buffer.from([0, 0, 0, 0, 0, topics.length]),
    ...names.flatMap((name) => [Buffer.from([0, name.length]), name]),
    Buffer.from([0xff, 0xff, 0xff, 0xff]),
  ]);
}

export function protocols(...names: string[]): JoinGroupRequest['protocols'] {
  return names.map((name) => ({ name, metadata: subscription('created') }));
}

/** Disables the assignment interval, so that new assignments are computed immediately. */
function noAssignmentInterval(_groupId: string, name: string): string | undefined {
  return name === 'consumer.assignment.interval.ms' ? '0' : undefined;
}

function joinRequest(request: Partial<JoinGroupRequest>): JoinGroupRequest {
  return {
    groupId,
    sessionTimeoutMs: 10_000,
    rebalanceTimeoutMs: 60_000,
    memberId: '',
    groupInstanceId: null,
    protocolType: 'consumer',
    protocols: protocols('range'),
    reason: null,
    ...request,
  };
}

/** Compares errors by name, for readable failures. */
export function assertError(code: number, name: ErrorName): void {
  assert.equal(errorByCode(code).name, name);
}

export function errorNames(codes: readonly number[]): ErrorName[] {
  return codes.map((code) => errorByCode(code).name);
}

/** Returns the error of every partition of a commit, in order. */
export function commitErrors(response: OffsetCommitResponse): ErrorName[] {
  return errorNames(
    response.topics.flatMap(({ partitions }) => partitions.map(({ errorCode }) => errorCode)),
  );
}
