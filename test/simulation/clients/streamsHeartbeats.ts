/**
 * Sends the heartbeats of a Kafka Streams thread (KIP-1071) whose application has one state store per
 * partition. The thread receives active and standby tasks, and owns each until it reports otherwise. Like
 * Kafka's clients, it omits unchanged fields.
 */
import { streamsGroupHeartbeatApi } from '../../../src/formats/protocol/messages/streamsGroupHeartbeat.ts';
import type { Decoded } from '../../../src/formats/protocol/schema.ts';
import { requestTimeoutMs } from './clientHost.ts';
import {
  type HeartbeatResult,
  type Heartbeats,
  type MemberHeartbeat,
  rebalanceTimeoutMs,
} from './heartbeats.ts';
import type { WireClient } from './wireClient.ts';

type HeartbeatResponse = Decoded<typeof streamsGroupHeartbeatApi.response>;

const subtopologyId = '0';

export class StreamsHeartbeats implements Heartbeats {
  readonly #topic: string;
  #standbyTasks: NonNullable<HeartbeatResponse['standbyTasks']> = [];
  /** The tasks of the previous heartbeat, as JSON. */
  #lastSentTasks = '';

  constructor(topic: string) {
    this.#topic = topic;
  }

  send(
    client: WireClient,
    coordinator: number,
    { partitions, isFull, ...identity }: MemberHeartbeat,
    onResponse: (result: HeartbeatResult | undefined) => void,
  ): void {
    const { memberId, memberEpoch } = identity;
    const isJoining = memberEpoch === 0;
    if (isJoining) this.#standbyTasks = [];
    const activeTasks = partitions.length === 0 ? [] : [{ subtopologyId, partitions }];
    const tasks = { activeTasks, standbyTasks: this.#standbyTasks, warmupTasks: [] };
    const serializedTasks = JSON.stringify(tasks);
    const body = {
      ...identity,
      endpointInformationEpoch: -1,
      ...(isFull ? { rebalanceTimeoutMs, processId: memberId, clientTags: [] } : {}),
      ...(isJoining ? { topology: createCountingTopology(this.#topic) } : {}),
      ...(isFull || serializedTasks !== this.#lastSentTasks ? tasks : {}),
    };
    this.#lastSentTasks = serializedTasks;
    client.request(coordinator, streamsGroupHeartbeatApi, body, requestTimeoutMs, (response) => {
      this.#standbyTasks = response?.standbyTasks ?? this.#standbyTasks;
      const assigned = response?.activeTasks ?? undefined;
      onResponse(response && { ...response, partitions: assigned && (assigned[0]?.partitions ?? []) });
    });
  }
}

/** Returns a topology with a changelog topic, which the coordinator must create before it assigns tasks. */
function createCountingTopology(topic: string) {
  const changelog = {
    name: `${topic}-counts-changelog`,
    partitions: 0,
    replicationFactor: 0,
    topicConfigs: [],
  };
  const subtopology = {
    subtopologyId,
    sourceTopics: [topic],
    sourceTopicRegex: [],
    stateChangelogTopics: [changelog],
    repartitionSinkTopics: [],
    repartitionSourceTopics: [],
    copartitionGroups: [],
  };
  return { epoch: 0, subtopologies: [subtopology] };
}
