/** The interface through which `LiveCluster` reads the data of one connection. */
import type { ProgressReader } from '../../../client/diagnosis/progressReader.ts';
import type { ClusterInfo, GroupDetail, PartitionOffsets } from '../../../client/model.ts';
import type { ClusterDetails } from './clusterSnapshot.ts';
import type { MergedDemand } from './demand.ts';

/**
 * Decides what each poll reads: `Scheduler` for a shared cluster, `ChangeReader` for a local Eddy cluster,
 * and `FullReader` for any other.
 */
export interface PollSource {
  /** True if the source limits its traffic. */
  readonly hasBudget: boolean;
  /** True if the source decides when a poll reads the topic list. */
  readonly readsTopicList?: boolean;
  /** The time for which the logs and configs of the topics are known to be unchanged. */
  readonly topicsUnchangedMs?: number;
  /** False while the topic list is too expensive to read again. */
  readonly isTopicListDue: boolean;
  /** The delay between a successful poll and the next one. */
  readonly pollDelayMs: number;
  /**
   * Reads what is due. Calls must not overlap.
   * @param previous the details that the views show
   * @throws {KafkaError} if no broker responds
   */
  poll(previous: ClusterDetails | undefined): Promise<ClusterDetails>;
  /** @param cluster the complete metadata, which the caller has just read */
  setTopicList(cluster: ClusterInfo): void;
  /** Makes the next poll read the complete lists of topics and groups, regardless of the budget. */
  requestReload?(): void;
  /** Runs an automatic read. If it succeeds, its traffic is charged to the budget. */
  charge?<Result>(read: () => Promise<Result>): Promise<Result>;
  /** Returns the group of the last poll, if the cluster confirms that it is unchanged. */
  confirmGroup?(groupId: string): Promise<GroupDetail | undefined>;
  /** Returns the offsets of the last poll, if the cluster confirms that these topics are unchanged. */
  confirmOffsets?(topics: readonly string[]): Promise<readonly PartitionOffsets[] | undefined>;
  /** Stores a group that was described outside a poll. */
  storeGroup?(group: GroupDetail, at: number): void;
}

export interface PollHost {
  readonly progressReader: ProgressReader;
  getDemand(cluster: ClusterInfo, groups: readonly GroupDetail[]): MergedDemand;
  onMetadata(cluster: ClusterInfo): void;
}
