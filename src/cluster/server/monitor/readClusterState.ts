/** Provides the state of the embedded cluster to the progress model and the diagnosis rules. */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { RecordError } from '../../../formats/protocol/recordBatch.ts';
import type { ClusterInspector } from '../../broker/clusterInspector.ts';
import type { Partition } from '../../broker/replica/partition.ts';
import type { ClientFamily } from '../../diagnosis/clientFamily.ts';
import {
  type ClusterState,
  formatPartition,
  type GroupState,
  isApplicationGroup,
  type ProgressSource,
  type SampledMessage,
} from '../../diagnosis/clusterState.ts';
import type { MessageCounter } from './messageCounter.ts';
import type { PublisherIndex } from './publisherIndex.ts';
import { readCommittedRecords, ScanLimitError } from './readCommittedRecords.ts';
import { ScanBudget } from './scanBudget.ts';

/** The rules run on the brokers' thread, so the data that one evaluation decodes is limited. */
const maxBytesPerEvaluation = 2 * 1024 * 1024;
const maxBytesPerRead = 256 * 1024;

interface StateSources {
  readonly inspector: ClusterInspector;
  readonly publishers: PublisherIndex;
  readonly hasSchema: ClusterState['hasSchema'];
  getFamily(clientId: string): ClientFamily;
}

/** Returns the state for the progress model. It is valid until the cluster changes. */
export function readProgressSource(
  inspector: ClusterInspector,
  counter: MessageCounter,
  now: number,
): ProgressSource {
  // Many groups can read the same partition.
  const leaders = new Map<string, Partition | undefined>();
  const findLeader = (partition: TopicPartition): Partition | undefined => {
    const key = formatPartition(partition);
    if (!leaders.has(key)) leaders.set(key, inspector.findLeader(partition));
    return leaders.get(key);
  };
  const versions = new Map<string, string>();
  return {
    now,
    reportsFetches: true,
    openTransactions: inspector.listOpenTransactions(),
    getRange(partition) {
      const leader = findLeader(partition);
      if (leader === undefined) return undefined;
      return {
        start: leader.log.logStartOffset,
        end: leader.highWatermark,
        lastStable: leader.lastStableOffset,
      };
    },
    readMessages: createMessageReader(inspector),
    getTopicVersion(topic) {
      if (counter.isScanning) return undefined;
      if (!versions.has(topic))
        versions.set(topic, `${inspector.countPartitions(topic)} ${inspector.hashLogPositions([topic])}`);
      return versions.get(topic);
    },
    countPartitions: (topic) => inspector.countPartitions(topic),
    countMessages(partition, offset) {
      const leader = findLeader(partition);
      return leader === undefined ? { count: 0, isApproximate: true } : counter.count(leader, offset);
    },
    countBlocked(partition, offset) {
      const leader = findLeader(partition);
      return leader && counter.countBlocked(leader, offset);
    },
  };
}

export function readClusterState(
  { inspector, publishers, hasSchema, getFamily }: StateSources,
  { now, openTransactions, getRange }: ProgressSource,
  groups: readonly GroupState[],
): ClusterState {
  const readMessages = createMessageReader(inspector, (message) => {
    const clientId = publishers.find(message);
    return clientId === undefined ? undefined : { clientId, family: getFamily(clientId) };
  });
  return {
    now,
    groups: groups.filter(isApplicationGroup),
    topics: inspector.listTopics(),
    openTransactions,
    getRange,
    readMessages,
    hasSchema,
  };
}

function createMessageReader(
  inspector: ClusterInspector,
  findPublisher?: (message: TopicPartition & { readonly offset: number }) => SampledMessage['publisher'],
): ClusterState['readMessages'] {
  const budget = new ScanBudget();
  let remainingBytes = maxBytesPerEvaluation;
  return (partition, from, maxCount) => {
    const leader = inspector.findLeader(partition);
    if (leader === undefined || remainingBytes <= 0 || budget.isSpent) return undefined;
    const messages: SampledMessage[] = [];
    const untilBytes = remainingBytes - maxBytesPerRead;
    try {
      for (const record of readCommittedRecords(leader, from, budget)) {
        remainingBytes -= record.storedSize;
        if (record.offset < from) continue;
        const publisher = findPublisher?.({ ...partition, offset: record.offset });
        messages.push({ ...record, publisher });
        if (messages.length >= maxCount || remainingBytes < untilBytes) break;
      }
    } catch (error) {
      // Brokers store a batch without opening it, so it can be malformed.
      if (!(error instanceof RecordError || error instanceof ScanLimitError)) throw error;
      remainingBytes = untilBytes;
      if (messages.length === 0) return undefined;
    }
    return messages;
  };
}
