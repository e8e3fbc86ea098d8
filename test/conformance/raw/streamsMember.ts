/**
 * Members of a group of Kafka Streams by raw frames: each is one thread of an application that counts words.
 */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { streamsGroupHeartbeatApi } from '../../../src/protocol/messages/streamsGroupHeartbeat.ts';
import type { Decoded, Encodable } from '../../../src/protocol/schema.ts';
import { type CleanUp, eventually, unique } from '../support.ts';
import { alterConfigs, set } from './configs.ts';
import { connectRaw, type RawConnection } from './connection.ts';
import { connectCoordinator, createRawTopic, type RawTopic } from './topics.ts';

type Heartbeat = Encodable<(typeof streamsGroupHeartbeatApi)['request']>;
type Topology = NonNullable<Heartbeat['topology']>;
type Answer = Decoded<(typeof streamsGroupHeartbeatApi)['response']>;

/** `ConfigResource.Type.GROUP` */
const groupResource = 32;

const nothing = { activeTasks: [], standbyTasks: [], warmupTasks: [] };

export class StreamsMember {
  readonly groupId: string;
  readonly connection: RawConnection;
  readonly memberId: string;
  readonly #more: Partial<Heartbeat>;
  /** What it was told last, and acknowledges with the next heartbeat. */
  epoch = 0;
  tasks: Pick<Answer, 'activeTasks' | 'standbyTasks' | 'warmupTasks'> = nothing;

  private constructor(groupId: string, connection: RawConnection, more: Partial<Heartbeat>) {
    this.groupId = groupId;
    this.connection = connection;
    this.memberId = more.memberId ?? randomUUID();
    this.#more = more;
  }

  static async connect(
    clean: CleanUp,
    groupId: string,
    more: Partial<Heartbeat> = {},
  ): Promise<StreamsMember> {
    return new StreamsMember(groupId, await connectCoordinator(clean, groupId), more);
  }

  async join(topology: Topology, more: Partial<Heartbeat> = {}, version = 1): Promise<Answer> {
    this.epoch = 0;
    this.tasks = nothing;
    const joining = { rebalanceTimeoutMs: 10_000, processId: this.memberId, clientTags: [], topology };
    return this.beat({ ...joining, ...nothing, ...this.#more, ...more }, version);
  }

  /** Says what it has, and does at once what it is told. */
  async beat(more: Partial<Heartbeat> = {}, version = 1): Promise<Answer> {
    const { groupId, memberId, epoch, tasks } = this;
    const instanceId = this.#more.instanceId ?? null;
    const known = { groupId, memberId, memberEpoch: epoch, endpointInformationEpoch: -1, instanceId };
    const answer = await this.connection.request(streamsGroupHeartbeatApi, version, {
      ...known,
      ...tasks,
      ...more,
    });
    if (answer.errorCode === 0) this.epoch = answer.memberEpoch;
    if (answer.errorCode === 0 && answer.activeTasks !== null) {
      const { activeTasks, standbyTasks, warmupTasks } = answer;
      this.tasks = { activeTasks, standbyTasks, warmupTasks };
    }
    return answer;
  }

  /** Beats until it has as many active tasks. */
  async has(count: number): Promise<void> {
    await eventually(`${count} tasks`, async () => {
      const answer = await this.beat();
      assert.deepEqual([answer.errorCode, answer.errorMessage], [0, null]);
      return this.active.length === count ? true : undefined;
    });
  }

  /** `subtopology_partition`, as Kafka Streams names tasks. */
  get active(): readonly string[] {
    return namesOf(this.tasks.activeTasks);
  }

  get standby(): readonly string[] {
    return namesOf(this.tasks.standbyTasks);
  }
}

function namesOf(tasks: Answer['activeTasks']): readonly string[] {
  return (tasks ?? []).flatMap(({ subtopologyId, partitions }) =>
    partitions.map((partition) => `${subtopologyId}_${partition}`),
  );
}

/** Reads words, sends each to the partition of its own, and counts them there. */
export function countWords(source: string, application: string): Topology {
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

/** A group that waits for nothing, and a topic of words with two partitions: four tasks. */
export async function wordCount(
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
  const [error, why] = await alterConfigs(connection, [groupResource, groupId], changes);
  assert.equal(error, 0, String(why));
  return { groupId, words, topology: countWords(words.name, groupId) };
}
