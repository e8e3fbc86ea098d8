/**
 * An application of Kafka Streams without its records: topics that come into being when the coordinator asks
 * for them, and its threads.
 */
import type { AutoCreatedTopic } from '../../../../src/broker/autoTopicCreation.ts';
import type { TopicDirectory } from '../../../../src/broker/group/shardState.ts';
import type {
  StreamsHeartbeatRequest,
  StreamsHeartbeatResponse,
} from '../../../../src/broker/group/streams/heartbeat.ts';
import type { Topology } from '../../../../src/broker/group/streams/records.ts';
import { errorByCode } from '../../../../src/protocol/errors.ts';
import { context, groupId, type HarnessOptions, type ShardHarness } from './shardHarness.ts';

type Subtopology = Topology['subtopologies'][number];

/** Topics by name, with how many partitions each has. */
export class Topics {
  readonly counts: Map<string, number>;
  /** What the coordinator has asked for. */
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

/** For a harness in which groups wait for nothing, unless told. */
export function streamsOptions(
  topics: Topics,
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

/** A thread, as a client is one: it does what the answers to its heartbeats say. */
export class ThreadOnDesk {
  harness: ShardHarness;
  readonly memberId: string;
  readonly #joining: Partial<StreamsHeartbeatRequest>;
  epoch = 0;
  /** `subtopology_partition` */
  active: readonly string[] = [];
  standby: readonly string[] = [];
  /** The last answer; its error by name. */
  answer: StreamsHeartbeatResponse | undefined;
  error = '';
  /** It hears what it shall have, and does nothing about it. */
  answersOnly = false;
  /** Answers to it are lost. */
  isDeaf = false;
  #tasks: Pick<StreamsHeartbeatRequest, 'activeTasks' | 'standbyTasks' | 'warmupTasks'> = noTasks;

  /** Joins. */
  constructor(harness: ShardHarness, memberId: string, request: Partial<StreamsHeartbeatRequest> = {}) {
    this.harness = harness;
    this.memberId = memberId;
    const joining = { rebalanceTimeoutMs: 60_000, topology: wordCount, processId: memberId, clientTags: [] };
    this.#joining = { ...joining, ...request };
    this.join();
  }

  /** With nothing that it had. */
  join(): void {
    this.epoch = 0;
    this.active = [];
    this.standby = [];
    this.#tasks = noTasks;
    this.beat(this.#joining);
  }

  beat(request: Partial<StreamsHeartbeatRequest> = {}): void {
    const full: StreamsHeartbeatRequest = {
      groupId,
      memberEpoch: this.epoch,
      endpointInformationEpoch: -1,
      memberId: this.memberId,
      instanceId: this.#joining.instanceId ?? null,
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
    this.harness.shard.streamsHeartbeat(full, context(1), (answer) => this.#receive(answer));
  }

  leave(memberEpoch = -1): void {
    this.beat({ memberEpoch });
  }

  #receive(answer: StreamsHeartbeatResponse): void {
    if (this.isDeaf) return;
    this.answer = answer;
    this.error = errorByCode(answer.errorCode).name;
    if (answer.errorCode !== 0 || answer.memberEpoch < 0) return;
    this.epoch = answer.memberEpoch;
    const { activeTasks, standbyTasks } = answer;
    if (!activeTasks || !standbyTasks) return;
    this.active = namesOf(activeTasks);
    this.standby = namesOf(standbyTasks);
    if (!this.answersOnly) this.#tasks = { activeTasks, standbyTasks, warmupTasks: [] };
  }
}

const noTasks = { activeTasks: [], standbyTasks: [], warmupTasks: [] };

function namesOf(tasks: NonNullable<StreamsHeartbeatRequest['activeTasks']>): readonly string[] {
  return tasks.flatMap(({ subtopologyId, partitions }) =>
    partitions.map((partition) => `${subtopologyId}_${partition}`),
  );
}

/** Heartbeats of everybody until nothing moves any more. */
export function settle(...threads: readonly ThreadOnDesk[]): void {
  for (let round = 0; round < 6; round += 1) for (const thread of threads) thread.beat();
}
