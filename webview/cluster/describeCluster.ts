/** Builds the sentence above the picture: the cluster's worst problem, or else the group's assignment. */
import * as l10n from '@vscode/l10n';
import type {
  ClusterView,
  PartitionCounts,
  PictureGroup,
  TopicPicture,
} from '../../src/views/dashboard/dashboardProtocol.ts';

export interface ClusterSentence {
  readonly text: string;
  readonly severity?: 'warn' | 'bad';
}

export function describeClusterProblem(view: ClusterView): ClusterSentence | undefined {
  const majority = describeMajority(view);
  if (majority?.severity === 'bad') return majority;
  if (hasPartitions(view.withoutLeader)) return { text: describeLeaderless(view), severity: 'bad' };
  if (majority !== undefined && view.unresponsiveVoters.length > 0) return { ...majority, severity: 'warn' };
  if (!hasPartitions(view.underReplicated)) return undefined;
  return { text: describeUnderReplicated(view), severity: 'warn' };
}

/** Returns undefined if the voters are unknown. */
export function describeMajority({ voters, unresponsiveVoters }: ClusterView): ClusterSentence | undefined {
  const total = voters.length;
  if (total === 0) return undefined;
  const running = total - unresponsiveVoters.length;
  const spare = running - (Math.floor(total / 2) + 1);
  if (spare < 0)
    return { text: l10n.t('No majority: {0} of {1} voters running', running, total), severity: 'bad' };
  if (spare === 0 && total > 1)
    return { text: l10n.t('{0} of {1} voters running, quorum at risk', running, total), severity: 'warn' };
  return { text: l10n.t('{0} of {1} voters running, can lose {2}', running, total, spare) };
}

export function describeReaders({ group, partitionCount }: TopicPicture): ClusterSentence {
  if (group === null) return { text: l10n.t('No known group reads this topic.') };
  if (group.state === 'stale') {
    const text = l10n.t('The group coordinator is not responding. This is the last known state.');
    return { text, severity: 'warn' };
  }
  const killed = group.consumers.find(({ isKilled }) => isKilled);
  if (killed !== undefined)
    return { text: `${killed.name}: ${l10n.t('killed, session not expired yet')}`, severity: 'warn' };
  const text = [describeAssignment(group, partitionCount), describeBacklog(group)]
    .filter(Boolean)
    .join(' · ');
  // The assignment already describes a rebalance and a stopped group.
  const status = group.state === 'stable' && group.ownerCount > 0 ? group.notableStatus : undefined;
  if (group.warning === null) return { text: status === undefined ? text : `${text} · ${status}` };
  const subject = group.problemPartition === null ? '' : `P${group.problemPartition}: `;
  return { text: `${text} · ${subject}${group.warning}`, severity: 'warn' };
}

export function hasPartitions({ user, internal }: PartitionCounts): boolean {
  return user + internal > 0;
}

export function describeLeaderless({ withoutLeader }: ClusterView): string {
  return addInternalCount(l10n.t('partitions without a leader: {0}', withoutLeader.user), withoutLeader);
}

export function describeUnderReplicated({ underReplicated }: ClusterView): string {
  return addInternalCount(l10n.t('under-replicated partitions: {0}', underReplicated.user), underReplicated);
}

function addInternalCount(text: string, { internal }: PartitionCounts): string {
  return internal === 0 ? text : l10n.t('{0} (+{1} internal)', text, internal);
}

/** The assignment alone would suggest that the consumers share the work. */
function describeBacklog(group: PictureGroup): string | undefined {
  const { backlogPartition, problemPartition, ownerCount, state, isShare } = group;
  if (backlogPartition === undefined || backlogPartition === problemPartition) return undefined;
  if (ownerCount < 2 || state !== 'stable' || isShare) return undefined;
  return l10n.t('most of the lag is in P{0}', backlogPartition);
}

function describeAssignment(group: PictureGroup, partitionCount: number): string {
  const { ownerCount, idleCount, ownedPartitionCount } = group;
  const total = ownerCount + idleCount;
  if (group.state === 'rebalancing') return l10n.t('The group is rebalancing');
  if (total === 0) return l10n.t('No member of the group reads this topic');
  if (idleCount > 0 && ownerCount === partitionCount && !group.isShare)
    return l10n.t('{0} of {1} consumers idle: more consumers than partitions', idleCount, total);
  if (idleCount > 0) return l10n.t('Consumers without a partition: {0} of {1}', idleCount, total);
  if (ownedPartitionCount < partitionCount)
    return l10n.t(
      'Partitions without a consumer: {0} of {1}',
      partitionCount - ownedPartitionCount,
      partitionCount,
    );
  if (group.isShare) return l10n.t('In a share group, several consumers can read one partition');
  if (partitionCount === 1) return l10n.t('One consumer reads the only partition');
  if (ownerCount === 1) return l10n.t('One consumer reads all {0} partitions', partitionCount);
  if (ownerCount === partitionCount) return l10n.t('Each consumer reads one partition');
  return l10n.t('{0} consumers share {1} partitions', ownerCount, partitionCount);
}
