/**
 * Members of a streams group that send raw requests. Each simulates one thread of a word count application.
 */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { streamsGroupHeartbeatApi } from '../../../src/formats/protocol/messages/streamsGroupHeartbeat.ts';
import type { Decoded, Encodable } from '../../../src/formats/protocol/schema.ts';
import { type CleanUp, eventually, unique } from '../support.ts';
import { alterConfigs, set } from './configs.ts';
import { connectRaw, type RawConnection } from './connection.ts';
import { connectCoordinator, createRawTopic, type RawTopic } from './topics.ts';

type HeartbeatRequest = Encodable<(typeof streamsGroupHeartbeatApi)['request']>;
type Topology = NonNullable<HeartbeatRequest['topology']>;
type HeartbeatResponse = Decoded<(typeof streamsGroupHeartbeatApi)['response']>;

/** `ConfigResource.Type.GROUP` */
const groupResource = 32;

const noTasks = { activeTasks: [], standbyTasks: [], warmupTasks: [] };

export class StreamsMember {
  readonly groupId: string;
  readonly connection: RawConnection;
  readonly memberId: string;
  readonly #overrides: Partial<HeartbeatRequest>;
  /** The last received epoch and tasks, which the next heartbeat acknowledges. */
  epoch = 0;
  tasks: Pick<HeartbeatResponse, 'activeTasks' | 'standbyTasks' | 'warmupTasks'> = noTasks;

  private constructor(groupId: string, connection: RawConnection, overrides: Partial<HeartbeatRequest>) {
    this.groupId = groupId;
    this.connection = connection;
    this.memberId = overrides.memberId ?? randomUUID();
    this.#overrides = overrides;
  }

  static async connect(
    clean: CleanUp,
    groupId: string,
    overrides: Partial<HeartbeatRequest> = {},
  ): Promise<StreamsMember> {
    return new StreamsMember(groupId, await connectCoordinator(clean, groupId), overrides);
  }

  async join(
    topology: Topology,
    overrides: Partial<HeartbeatRequest> = {},
    version = 1,
  ): Promise<HeartbeatResponse> {
    this.epoch = 0;
    this.tasks = noTasks;
    const joining = { rebalanceTimeoutMs: 10_000, processId: this.memberId, clientTags: [], topology };
    return this.heartbeat({ ...joining, ...noTasks, ...this.#overrides, ...overrides }, version);
  }

  /** Reports the current tasks, and immediately adopts the assignment in the response. */
  async heartbeat(overrides: Partial<HeartbeatRequest> = {}, version = 1): Promise<HeartbeatResponse> {
    const { groupId, memberId, epoch, tasks } = this;
    const instanceId = this.#overrides.instanceId ?? null;
    const identity = { groupId, memberId, memberEpoch: epoch, endpointInformationEpoch: -1, instanceId };
    const response = await this.connection.request(streamsGroupHeartbeatApi, version, {
      ...identity,
      ...tasks,
      ...overrides,
    });
    if (response.errorCode === 0) this.epoch = response.memberEpoch;
    if (response.errorCode === 0 && response.activeTasks !== null) {
      const { activeTasks, standbyTasks, warmupTasks } = response;
      this.tasks = { activeTasks, standbyTasks, warmupTasks };
    }
    return response;
  }

  /** Sends heartbeats until the member has the given number of active tasks. */
  async waitForTasks(count: number): Promise<void> {
    await eventually(`${count} tasks`, async () => {
      const response = await this.heartbeat();
      assert.deepEqual([response.errorCode, response.errorMessage], [0, null]);
      return this.active.length === count ? true : undefined;
    });
  }

  /** The active tasks, named `subtopology_partition` as in Kafka Streams. */
  get active(): readonly string[] {
    return taskNames(this.tasks.activeTasks);
  }

  get standby(): readonly string[] {
    return taskNames(this.tasks.standbyTasks);
  }
}

function taskNames(tasks: HeartbeatResponse['activeTasks']): readonly string[] {
  return (tasks ?? []).flatMap(({ subtopologyId, partitions }) =>
    partitions.map((partition) => `${subtopologyId}_${partition}`),
  );
}

/** Returns a topology that reads words, repartitions them by word, and counts them. */
export function wordCountTopology(source: string, application: string): Topology {
  const repartition = `${application}-words-repartition`;
  const changelog = `${application}-counts-changelog`;
  const topic = { partitions: 0, replicationFactor: 0 };
  const subtopology = {
    sourceTopics: [],
    sourceTopicRegex: [],
    stateChangelogTopics: [],
    repartitionSinkTopics: [],
    repartitionSourceTopics: [],
    copartitionGroups: [],
  };
  const compact = [{ key: 'cleanup.policy', value: 'compact' }];
  return {
    epoch: 0,
    subtopologies: [
      { ...subtopology, subtopologyId: '0', sourceTopics: [source], repartitionSinkTopics: [repartition] },
      {
        ...subtopology,
        subtopologyId: '1',
        repartitionSourceTopics: [{ ...topic, name: repartition, topicConfigs: [] }],
        stateChangelogTopics: [{ ...topic, name: changelog, topicConfigs: compact }],
      },
    ],
  };
}

/**
 * Configures a group without rebalance delays, and creates a source topic with two partitions. This results
 * in four tasks.
 */
export async function setUpWordCount(
  clean: CleanUp,
  configs: Readonly<Record<string, string>> = {},
): Promise<{ readonly groupId: string; readonly words: RawTopic; readonly topology: Topology }> {
  const groupId = unique('conformance.streams');
  const words = await createRawTopic(clean, 2);
  const all = {
    'streams.initial.rebalance.delay.ms': '0',
    'streams.assignment.interval.ms': '0',
    ...configs,
  };
  const connection = await connectRaw(clean);
  const changes = Object.entries(all).map(([name, value]) => [name, set, value] as const);
  const [error, errorMessage] = await alterConfigs(connection, [groupResource, groupId], changes);
  assert.equal(error, 0, String(errorMessage));
  return { groupId, words, topology: wordCountTopology(words.name, groupId) };
}
