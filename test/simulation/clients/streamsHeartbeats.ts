/**
 * Heartbeats of a thread of Kafka Streams (KIP-1071): its application keeps a state for each partition of a
 * topic. What the thread is told are tasks, to work on or to keep a copy of their state. It has each until it
 * says that it has not; what has not changed it does not say again, as Kafka's clients do not.
 */
import { streamsGroupHeartbeatApi } from '../../../src/protocol/messages/streamsGroupHeartbeat.ts';
import type { Decoded } from '../../../src/protocol/schema.ts';
import { requestTimeoutMs } from './clientHost.ts';
import { type Beat, type BeatAnswer, type Heartbeats, rebalanceTimeoutMs } from './heartbeats.ts';
import type { WireClient } from './wireClient.ts';

type Answer = Decoded<typeof streamsGroupHeartbeatApi.response>;

const subtopologyId = '0';

export class StreamsHeartbeats implements Heartbeats {
  readonly #topic: string;
  #copies: NonNullable<Answer['standbyTasks']> = [];
  /** The tasks that it has named last. */
  #said = '';

  constructor(topic: string) {
    this.#topic = topic;
  }

  send(
    client: WireClient,
    coordinator: number,
    { partitions, isWhole, ...whoIAm }: Beat,
    answered: (answer: BeatAnswer | undefined) => void,
  ): void {
    const { memberId, memberEpoch } = whoIAm;
    const joins = memberEpoch === 0;
    if (joins) this.#copies = [];
    const activeTasks = partitions.length === 0 ? [] : [{ subtopologyId, partitions }];
    const tasks = { activeTasks, standbyTasks: this.#copies, warmupTasks: [] };
    const said = JSON.stringify(tasks);
    const body = {
      ...whoIAm,
      endpointInformationEpoch: -1,
      ...(isWhole ? { rebalanceTimeoutMs, processId: memberId, clientTags: [] } : {}),
      ...(joins ? { topology: countingPerPartition(this.#topic) } : {}),
      ...(isWhole || said !== this.#said ? tasks : {}),
    };
    this.#said = said;
    client.ask(coordinator, streamsGroupHeartbeatApi, body, requestTimeoutMs, (response) => {
      this.#copies = response?.standbyTasks ?? this.#copies;
      const assigned = response?.activeTasks ?? undefined;
      answered(response && { ...response, partitions: assigned && (assigned[0]?.partitions ?? []) });
    });
  }
}

/** The coordinator has the changelog created before it gives anybody a task. */
function countingPerPartition(topic: string) {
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
