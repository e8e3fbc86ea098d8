/** Provides the recorded state of a cluster in place of a `ClusterInspector`. */
import type { TopicPartition } from '../../../../../src/base/kafka/topicPartition.ts';
import type { ClusterInspector } from '../../../../../src/cluster/broker/clusterInspector.ts';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import type { Partition } from '../../../../../src/cluster/broker/replica/partition.ts';
import { formatPartition } from '../../../../../src/cluster/diagnosis/clusterState.ts';
import { createLog } from '../../broker/log/batches.ts';
import type { RecordedState } from './recording.ts';

export class RecordedInspector implements Pick<ClusterInspector, keyof ClusterInspector> {
  readonly metadataVersion = undefined;
  readonly hasAuthorizer = false;
  readonly #logs = new Map<string, Log>();
  #state: RecordedState = { groups: [], topics: [], online: [], isDisturbed: false };
  #changeCount = 0;

  get isDisturbed(): boolean {
    return this.#state.isDisturbed;
  }

  setState(state: RecordedState): void {
    this.#state = state;
    this.#changeCount++;
  }

  append(partition: TopicPartition, batches: readonly Buffer[]): void {
    this.#getLog(formatPartition(partition)).appendAsFollower(batches);
    this.#changeCount++;
  }

  listGroups(): RecordedState['groups'] {
    return this.#state.groups;
  }

  hasMember(): boolean {
    return false;
  }

  listTopics(): RecordedState['topics'] {
    return this.#state.topics;
  }

  countPartitions(topic: string): number {
    return this.#state.topics.find(({ name }) => name === topic)?.partitionCount ?? 0;
  }

  findTopicName(topicId: string): string | undefined {
    return this.#state.topics.find(({ id }) => id === topicId)?.name;
  }

  listOpenTransactions(): [] {
    return [];
  }

  findLeader(partition: TopicPartition): Partition | undefined {
    const name = formatPartition(partition);
    if (!this.#state.online.includes(name)) return undefined;
    const log = this.#getLog(name);
    return { log, highWatermark: log.logEndOffset, lastStableOffset: log.logEndOffset } as Partition;
  }

  readReplicas(): never {
    throw new Error('A recording has no replicas.');
  }

  hashLogPositions(): number {
    return this.#changeCount;
  }

  #getLog(name: string): Log {
    const log = this.#logs.get(name) ?? createLog();
    this.#logs.set(name, log);
    return log;
  }
}
