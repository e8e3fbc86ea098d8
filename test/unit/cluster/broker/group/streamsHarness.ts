/** Test doubles for a Kafka Streams application: its topics, topology and threads. */
import type { AutoCreatedTopic } from '../../../../../src/cluster/broker/autoTopicCreation.ts';
import type { TopicDirectory } from '../../../../../src/cluster/broker/group/shardState.ts';
import type {
  StreamsHeartbeatRequest,
  StreamsHeartbeatResponse,
} from '../../../../../src/cluster/broker/group/streams/heartbeat.ts';
import type { Topology } from '../../../../../src/cluster/broker/group/streams/records.ts';
import { errorByCode } from '../../../../../src/formats/protocol/errors.ts';
import { context, groupId, type HarnessOptions, type ShardHarness } from './shardHarness.ts';

type Subtopology = Topology['subtopologies'][number];

/** Partition counts by topic name. */
export class FakeTopics {
  readonly counts: Map<string, number>;
  /** The topics that the coordinator has created. */
  readonly created: AutoCreatedTopic[] = [];

  constructor(counts: Readonly<Record<string, number>>) {
    this.counts = new Map(Object.entries(counts));
  }

  get directory(): TopicDirectory {
    const { counts } = this;
    return {
      topicName: (id) => id,
      topicId: (name) => (counts.has(name) ? name : undefined),
      hasPartition: (name, partition) => partition >= 0 && partition < (counts.get(name) ?? 0),
      names: () => counts.keys(),
      partitionCount: (name) => counts.get(name) ?? 0,
      resetOffset: () => 0,
    };
  }

  readonly create = (topics: readonly AutoCreatedTopic[]): ReadonlyMap<string, string> => {
    this.created.push(...topics);
    for (const { name, numPartitions } of topics) this.counts.set(name, numPartitions);
    return new Map();
  };
}

export function subtopology(subtopologyId: string, parts: Partial<Subtopology>): Subtopology {
  return {
    subtopologyId,
    sourceTopics: [],
    sourceTopicRegex: [],
    stateChangelogTopics: [],
    repartitionSinkTopics: [],
    repartitionSourceTopics: [],
    copartitionGroups: [],
    ...parts,
  };
}

export function internal(name: string, partitions = 0): Subtopology['stateChangelogTopics'][number] {
  return { name, partitions, replicationFactor: 0, topicConfigs: [] };
}

/** Reads `words` and counts them in another subtopology. */
export const wordCount: Topology = {
  epoch: 0,
  subtopologies: [
    subtopology('0', { sourceTopics: ['words'], repartitionSinkTopics: ['by-word'] }),
    subtopology('1', {
      repartitionSourceTopics: [internal('by-word')],
      stateChangelogTopics: [internal('counts')],
    }),
  ],
};

/** Returns harness options without rebalance or assignment delays, unless `configs` sets them. */
export function streamsOptions(
  topics: FakeTopics,
  configs: Readonly<Record<string, string>> = {},
): HarnessOptions {
  const values = new Map(
    Object.entries({
      'streams.initial.rebalance.delay.ms': '0',
      'streams.assignment.interval.ms': '0',
      ...configs,
    }),
  );
  const getGroupConfig = (_groupId: string, name: string): string | undefined => values.get(name);
  return { topics: topics.directory, createTopics: topics.create, configs: { getGroupConfig } };
}

/** A simulated stream thread that follows its heartbeat responses. */
export class TestStreamThread {
  harness: ShardHarness;
  readonly memberId: string;
  readonly #joinRequest: Partial<StreamsHeartbeatRequest>;
  epoch = 0;
  /** Task IDs in the form `subtopology_partition`. */
  active: readonly string[] = [];
  standby: readonly string[] = [];
  /** The last response. `error` holds its error name. */
  response: StreamsHeartbeatResponse | undefined;
  error = '';
  /** If true, the thread receives assignments but does not acknowledge them. */
  skipsAcknowledgement = false;
  /** If true, responses are lost. */
  dropsResponses = false;
  #tasks: Pick<StreamsHeartbeatRequest, 'activeTasks' | 'standbyTasks' | 'warmupTasks'> = noTasks;

  /** Joins the group. */
  constructor(harness: ShardHarness, memberId: string, request: Partial<StreamsHeartbeatRequest> = {}) {
    this.harness = harness;
    this.memberId = memberId;
    const joining = { rebalanceTimeoutMs: 60_000, topology: wordCount, processId: memberId, clientTags: [] };
    this.#joinRequest = { ...joining, ...request };
    this.join();
  }

  /** Drops all tasks and joins with epoch 0. */
  join(): void {
    this.epoch = 0;
    this.active = [];
    this.standby = [];
    this.#tasks = noTasks;
    this.heartbeat(this.#joinRequest);
  }

  heartbeat(request: Partial<StreamsHeartbeatRequest> = {}): void {
    const fullRequest: StreamsHeartbeatRequest = {
      groupId,
      memberEpoch: this.epoch,
      endpointInformationEpoch: -1,
      memberId: this.memberId,
      instanceId: this.#joinRequest.instanceId ?? null,
      rackId: null,
      rebalanceTimeoutMs: -1,
      topology: null,
      processId: null,
      userEndpoint: null,
      clientTags: null,
      taskOffsets: null,
      taskEndOffsets: null,
      shutdownApplication: false,
      ...this.#tasks,
      ...request,
    };
    this.harness.shard.streamsHeartbeat(fullRequest, context(1), (response) => this.#receive(response));
  }

  leave(memberEpoch = -1): void {
    this.heartbeat({ memberEpoch });
  }

  #receive(response: StreamsHeartbeatResponse): void {
    if (this.dropsResponses) return;
    this.response = response;
    this.error = errorByCode(response.errorCode).name;
    if (response.errorCode !== 0 || response.memberEpoch < 0) return;
    this.epoch = response.memberEpoch;
    const { activeTasks, standbyTasks } = response;
    if (!activeTasks || !standbyTasks) return;
    this.active = toTaskIds(activeTasks);
    this.standby = toTaskIds(standbyTasks);
    if (!this.skipsAcknowledgement) this.#tasks = { activeTasks, standbyTasks, warmupTasks: [] };
  }
}

const noTasks = { activeTasks: [], standbyTasks: [], warmupTasks: [] };

function toTaskIds(tasks: NonNullable<StreamsHeartbeatRequest['activeTasks']>): readonly string[] {
  return tasks.flatMap(({ subtopologyId, partitions }) =>
    partitions.map((partition) => `${subtopologyId}_${partition}`),
  );
}

/** Sends enough heartbeats from all threads for the assignment to converge. */
export function settle(...threads: readonly TestStreamThread[]): void {
  for (let round = 0; round < 6; round += 1) for (const thread of threads) thread.heartbeat();
}
