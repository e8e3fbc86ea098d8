/**
 * Builds the sentence above the picture. It describes the shown topic and group, or a problem of the whole
 * cluster. The problems of other topics appear only in the status line.
 */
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
  /** The group that the text names, and that a button shows. */
  readonly offeredGroup?: string;
}

/** Returns undefined without a topic, if the voters are unknown. */
export function describeHeadline(
  view: ClusterView,
  picture: TopicPicture | null | undefined,
): ClusterSentence | undefined {
  const majority = describeMajority(view, areBrokersVoters(view) ? 'brokers' : 'voters');
  if (!picture || majority?.severity === 'bad') return majority;
  const outage = describeOutage(picture);
  if (outage !== undefined) return { text: outage, severity: 'bad' };
  const quorum = view.unresponsiveVoters.length > 0 ? majority : undefined;
  const risk = quorum?.severity === 'warn' ? quorum.text : (describeRisk(picture) ?? quorum?.text);
  const offer = describeSuccessor(picture);
  if (risk === undefined && offer === undefined) return describeReaders(picture);
  const warning = describeWarning(picture.group);
  if (risk === undefined && warning === undefined) return offer;
  // The warning of a stopped group only repeats that it has stopped.
  return { ...offer, text: joinParts(risk, (offer ?? warning)?.text), severity: 'warn' };
}

/** Returns undefined if the voters are unknown. */
export function describeMajority(
  { voters, unresponsiveVoters }: ClusterView,
  noun: 'voters' | 'brokers' = 'voters',
): ClusterSentence | undefined {
  const total = voters.length;
  if (total === 0) return undefined;
  const running = total - unresponsiveVoters.length;
  const spare = running - (Math.floor(total / 2) + 1);
  // An isolated broker is running, but not available.
  const count =
    noun === 'brokers'
      ? l10n.t('{0} of {1} brokers available', running, total)
      : l10n.t('{0} of {1} voters running', running, total);
  if (spare < 0) return { text: l10n.t('No majority: {0}', count), severity: 'bad' };
  // A topic can have fewer replicas than the quorum, so the spare voters are no promise for the brokers.
  if (spare > 0 || total === 1)
    return { text: noun === 'brokers' ? count : l10n.t('{0}, can lose {1}', count, spare) };
  const text =
    noun === 'brokers' ? l10n.t('{0}, cannot lose another', count) : l10n.t('{0}, quorum at risk', count);
  return { text, severity: 'warn' };
}

function areBrokersVoters({ brokers, voters }: ClusterView): boolean {
  return brokers.length === voters.length && brokers.every(({ id }) => voters.includes(id));
}

function describeOutage({ problems, partitionCount }: TopicPicture): string | undefined {
  if (problems.withoutLeader > 0)
    return l10n.t('Partitions without a leader: {0} of {1}', problems.withoutLeader, partitionCount);
  if (problems.belowMinIsr === 0) return undefined;
  return l10n.t(
    'Too few in-sync replicas: writes with acks=all fail in {0} of {1} partitions',
    problems.belowMinIsr,
    partitionCount,
  );
}

function describeRisk({ problems, partitionCount }: TopicPicture): string | undefined {
  if (problems.underReplicated === 0) return undefined;
  return l10n.t('Under-replicated partitions: {0} of {1}', problems.underReplicated, partitionCount);
}

function describeSuccessor({ successor }: TopicPicture): ClusterSentence | undefined {
  if (successor === undefined) return undefined;
  const text = l10n.t('This group has stopped, and {0} now reads the topic', successor);
  return { text, offeredGroup: successor };
}

function describeReaders({ group, partitionCount }: TopicPicture): ClusterSentence {
  if (group === null) return { text: l10n.t('No known group reads this topic.') };
  if (group.state === 'stale') {
    const text = l10n.t('The group coordinator is not responding. This is the last known state.');
    return { text, severity: 'warn' };
  }
  const warning = describeWarning(group);
  if (warning !== undefined && group.consumers.some(({ isKilled }) => isKilled)) return warning;
  if (group.isStopped && group.ownerCount > 0)
    return { ...warning, text: l10n.t('The group has stopped, but its session has not expired yet') };
  // The assignment already describes a rebalance and a stopped group.
  const status = group.state === 'stable' && group.ownerCount > 0 ? group.notableStatus : undefined;
  const assignment = describeAssignment(group, partitionCount);
  return { ...warning, text: joinParts(assignment, describeBacklog(group), warning?.text ?? status) };
}

function describeWarning(group: PictureGroup | null): ClusterSentence | undefined {
  if (group === null) return undefined;
  if (group.state === 'stale')
    return { text: l10n.t('the group coordinator is not responding'), severity: 'warn' };
  const killed = group.consumers.find(({ isKilled }) => isKilled);
  if (killed !== undefined)
    return { text: `${killed.name}: ${l10n.t('killed, session not expired yet')}`, severity: 'warn' };
  if (group.warning === null) return undefined;
  const subject = group.problemPartition === null ? '' : `P${group.problemPartition}: `;
  return { text: `${subject}${group.warning}`, severity: 'warn' };
}

function joinParts(...parts: readonly (string | undefined)[]): string {
  return parts.filter((part) => part !== undefined).join(' · ');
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
