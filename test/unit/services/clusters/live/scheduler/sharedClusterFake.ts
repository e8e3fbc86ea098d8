/** A remote cluster with three brokers that records its calls. Group `gN` has committed on topic `tN`. */
import { localError } from '../../../../../../src/client/errors.ts';
import { type GroupState, type ListedGroup, withLag } from '../../../../../../src/client/groups/groups.ts';
import type {
  BrokerInfo,
  ClusterInfo,
  GroupDetail,
  PartitionOffsets,
} from '../../../../../../src/client/model.ts';
import type { ScheduledCluster } from '../../../../../../src/services/clusters/live/scheduler/scheduler.ts';

const toBroker = (id: number): BrokerInfo => ({ id, host: 'localhost', port: id, rack: undefined });
const partitions = [0, 1, 2];
const denial = { name: 'GROUP_AUTHORIZATION_FAILED', message: 'denied', retriable: false };

export class SharedClusterFake {
  calls: string[] = [];
  readonly states = new Map<string, string>();
  readonly topics: string[];
  readonly deniedGroups = new Set<string>();
  clusterId = 'company';
  brokers = [1, 2, 3].map(toBroker);
  /** The replicas of each partition that are out of sync. */
  laggingReplicas: readonly number[] = [];
  subscribedTopics: readonly string[] = [];
  committed = 4;
  leader = 1;
  coordinator = 1;
  isDown = false;
  hasMembers = false;
  start = 0;
  end = 10;
  /** The start of an open transaction. */
  lastStable: number | undefined;
  /** A new value creates all topics again. */
  topicGeneration = 0;
  #cachedLeader = 1;

  readonly service: ScheduledCluster = {
    profile: { id: 'shared', name: 'Shared', bootstrapServers: [] },
    eddy: async () => undefined,
    metadata: async (topics) => this.#record(topics ? 'leaders' : 'topic list', this.#describeCluster()),
    offsets: async (topics) =>
      this.#record('offsets', topics).flatMap((topic) =>
        partitions.map((partition) => ({ topic, partition, low: 0, high: this.lastStable ?? this.end })),
      ),
    read: () => this.#reject('read'),
    describeGroup: async (groupId) => this.#record(`look-up of ${groupId}`, this.#lookUp(groupId)),
    describeGroups: async () =>
      this.#record('every group', [...this.states.keys()]).map((groupId) => this.#lookUp(groupId)),
    admin: {
      listDeniedTopics: async () => [],
      listReassignments: async () => [],
      describeOpenTransactions: async () => this.#record('transactions', []),
      describeLogDirs: () => this.#reject('sizes'),
      describeTopicConfigs: () => this.#reject('configs'),
    },
    polling: {
      connect: async () => undefined,
      listGroups: async (scope) =>
        this.#record(`${scope} groups`, [...this.states])
          .filter(([, state]) => scope === 'all' || state !== 'Empty')
          .map(([groupId, state]) => ({
            groupId,
            state,
            protocolType: 'consumer',
            type: 'classic',
            coordinator: toBroker(this.coordinator),
          })),
      describeGroups: async (groups) =>
        groups.map((group) => this.#record(group.groupId, this.#describe(group))),
      listOffsets: async (topics, getStart) => {
        this.calls.push(...topics);
        if (this.#cachedLeader !== this.leader) return [];
        return topics
          .flatMap((topic) => this.#listOffsets(topic))
          .map((offsets) => ({ ...offsets, low: getStart?.(offsets) ?? offsets.low }));
      },
    },
  };

  constructor(topicCount: number, groupCount: number) {
    this.topics = Array.from({ length: topicCount }, (_, index) => `t${index}`);
    for (let index = 0; index < groupCount; index++) this.states.set(`g${index}`, 'Empty');
  }

  count(pattern: RegExp): number {
    return this.calls.filter((call) => pattern.test(call)).length;
  }

  #describeCluster(): ClusterInfo {
    const { leader } = this;
    this.#cachedLeader = leader;
    const state = {
      leader,
      leaderEpoch: 0,
      replicas: [leader, ...this.laggingReplicas],
      isr: [leader],
      offlineReplicas: [],
      error: undefined,
    };
    const infos = partitions.map((partition) => ({ partition, ...state }));
    const topics = this.topics.map((name) => ({
      name,
      id: `${name} ${this.topicGeneration}`,
      internal: false,
      partitions: infos,
    }));
    return {
      clusterId: this.clusterId,
      controllerId: 1,
      brokers: this.brokers,
      topics,
      completeness: 'complete',
    };
  }

  #listOffsets(topic: string): readonly PartitionOffsets[] {
    return partitions.map((partition) => ({ topic, partition, low: this.start, high: this.end }));
  }

  #lookUp(groupId: string): GroupDetail {
    const state = this.#describe({ groupId, coordinator: toBroker(this.coordinator) });
    return withLag(state, this.#listOffsets(groupId.replace('g', 't')));
  }

  #describe({
    groupId,
    coordinator,
    description,
  }: Pick<ListedGroup, 'groupId' | 'coordinator' | 'description'>): GroupState {
    const state = description?.state ?? this.states.get(groupId) ?? 'Dead';
    const topic = groupId.replace('g', 't');
    const committed = partitions.map((partition) => ({ topic, partition, offset: this.committed }));
    const member = {
      memberId: 'a',
      clientId: 'app',
      host: '',
      assignment: [{ topic, partitions }],
      subscribedTopics: this.subscribedTopics,
    };
    const members = this.hasMembers && state === 'Stable' ? [member] : [];
    const group = {
      groupId,
      state,
      protocolType: 'consumer',
      protocol: '',
      coordinator: coordinator.id,
      members: description?.members ?? members,
      committed,
    };
    if (this.deniedGroups.has(groupId)) return { ...group, committed: [], failure: denial };
    if (coordinator.id === this.coordinator) return group;
    return {
      ...group,
      committed: [],
      failure: { name: 'NOT_COORDINATOR', message: 'moved', retriable: true },
    };
  }

  #record<Result>(call: string, result: Result): Result {
    this.calls.push(call);
    if (this.isDown) throw localError('NETWORK', 'No broker responds.');
    return result;
  }

  async #reject(call: string): Promise<never> {
    throw this.#record(call, new Error(`The fake has no ${call}.`));
  }
}
