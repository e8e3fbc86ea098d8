/** Provides the state of the embedded cluster to the diagnosis rules. */
import { type ClusterInspector, readCommittedRecords } from '../../broker/clusterInspector.ts';
import { codecs } from '../../compression/codecs.ts';
import type { ClientFamily } from '../../diagnosis/clientFamily.ts';
import type { ClusterState, SampledMessage, TopicPartition } from '../../diagnosis/clusterState.ts';
import { RecordError } from '../../protocol/recordBatch.ts';
import type { PublisherIndex } from './publisherIndex.ts';

/** The rules run on the brokers' thread, so the data that one evaluation decodes is limited. */
const maxBytesPerEvaluation = 2 * 1024 * 1024;
const maxBytesPerRead = 256 * 1024;

interface StateSources {
  readonly inspector: ClusterInspector;
  readonly publishers: PublisherIndex;
  readonly hasSchema: ClusterState['hasSchema'];
  getFamily(clientId: string): ClientFamily;
}

export function readClusterState(
  { inspector, publishers, hasSchema, getFamily }: StateSources,
  now: number,
): ClusterState {
  let remainingBytes = maxBytesPerEvaluation;
  const readMessages = (partition: TopicPartition, from: number, maxCount: number) => {
    const leader = inspector.findLeader(partition);
    if (leader === undefined || remainingBytes <= 0) return undefined;
    const messages: SampledMessage[] = [];
    const untilBytes = remainingBytes - maxBytesPerRead;
    try {
      for (const record of readCommittedRecords(leader, from, codecs)) {
        remainingBytes -= record.storedSize;
        if (record.offset < from) continue;
        const clientId = publishers.find({ ...partition, offset: record.offset });
        const publisher = clientId === undefined ? undefined : { clientId, family: getFamily(clientId) };
        messages.push({ ...record, publisher });
        if (messages.length >= maxCount || remainingBytes < untilBytes) break;
      }
    } catch (error) {
      // Brokers store a batch without opening it, so it can be malformed.
      if (!(error instanceof RecordError)) throw error;
      remainingBytes = untilBytes;
      if (messages.length === 0) return undefined;
    }
    return messages;
  };
  const groups = inspector
    .listGroups()
    .map((group) => ({
      ...group,
      members: group.members.map((member) => ({ ...member, family: getFamily(member.clientId) })),
    }))
    .filter(({ members }) => members.length === 0 || members.some(({ family }) => family !== 'eddy'));
  return {
    now,
    groups,
    topics: inspector.listTopics(),
    openTransactions: inspector.listOpenTransactions(),
    getRange(partition) {
      const leader = inspector.findLeader(partition);
      if (leader === undefined) return undefined;
      return {
        start: leader.log.logStartOffset,
        end: leader.highWatermark,
        lastStable: leader.lastStableOffset,
      };
    },
    readMessages,
    hasSchema,
  };
}
