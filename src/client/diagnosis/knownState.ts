/** Builds the state that diagnosis rules read from the data of a scheduler, without any request. */
import { formatPartition, isApplicationGroup } from '../../cluster/diagnosis/clusterState.ts';
import type { ConnectorState } from '../../cluster/diagnosis/connect/connectState.ts';
import type { OpenTransaction } from '../adminService.ts';
import type { GroupDetail, PartitionOffsets, TopicInfo } from '../model.ts';
import type { ProgressReader } from './progressReader.ts';
import {
  indexLatestOffsets,
  listGroupOffsets,
  type RemoteState,
  toGroupState,
  toTopicState,
  toTransactionState,
} from './remoteState.ts';

export interface KnownState {
  readonly topics: readonly TopicInfo[];
  readonly groups: readonly GroupDetail[];
  readonly offsets: readonly PartitionOffsets[];
  readonly openTransactions: readonly OpenTransaction[];
  /** The reader that has measured `groups`. */
  readonly progress: ProgressReader;
  /** Returns true if the user has opened the topic, or has it in focus. */
  isWatched(topic: string): boolean;
  /** Default: true. */
  isConnectorInFocus?(connector: ConnectorState): boolean;
}

export function toRemoteState(known: KnownState): RemoteState {
  const details = known.groups.filter(({ failure }) => failure === undefined);
  const topics = known.topics.filter(({ internal }) => !internal);
  const latest = indexLatestOffsets([...known.offsets, ...listGroupOffsets(details)]);
  return {
    details,
    allTopics: topics,
    groups: details.map(toGroupState).filter(isApplicationGroup),
    topics: topics.map(toTopicState),
    openTransactions: known.openTransactions.map(toTransactionState),
    omittedTopicCount: topics.filter(({ name }) => !known.isWatched(name)).length,
    getRange(partition) {
      const offsets = latest.get(formatPartition(partition));
      return offsets && known.progress.blocked.toRange(offsets);
    },
  };
}
