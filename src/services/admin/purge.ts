/** The action that deletes the oldest messages of a topic, or all of them. It cannot be undone. */

import type { Localizer } from '../../base/localizer.ts';
import {
  type ActionResult,
  formatNameList,
  fromPartitionResults,
  LeaderlessError,
} from '../../client/actionResult.ts';
import type { PartitionFailure } from '../../client/adminService.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { PartitionOffsets } from '../../client/model.ts';
import { formatPartition } from '../../cluster/diagnosis/clusterState.ts';
import { isGeneratedGroupId } from '../../cluster/diagnosis/isGeneratedGroupId.ts';
import { describeTemporaryGroups } from '../../cluster/diagnosis/progress/describeProgress.ts';
import { isStreamsTopic, isUserTopic } from '../../formats/naming/derivedTopics.ts';
import { checkPlannedTopics, identifyTopic, type PlannedTopic } from './plannedTopics.ts';

interface GroupCommit {
  readonly groupId: string;
  readonly partition: number;
  readonly committed: number;
}

export interface PurgePlan {
  readonly topic: PlannedTopic;
  /** The offsets to delete, without `high`. Messages that arrive after the planning stay. */
  readonly ranges: readonly PartitionOffsets[];
  /** The partitions that keep their messages, because their offsets are unknown. */
  readonly omitted: readonly PartitionFailure[];
  /** True if the `cleanup.policy` is known to lack `delete`. Kafka then rejects the purge. */
  readonly isOnlyCompacted: boolean;
  /** The committed offsets in the topic. The purge does not change them. */
  readonly commits: readonly GroupCommit[];
  /** True if `commits` can omit groups. */
  readonly hasUnknownGroups: boolean;
  /** The groups that the views fold. The preview only counts them. */
  readonly foldedGroupIds?: ReadonlySet<string>;
}

/** Plans to delete all messages. */
export async function planPurge(service: ClusterService, name: string): Promise<PurgePlan> {
  const topic = identifyTopic(await service.metadata([name]), name);
  const ranges = (await service.offsets([name])).toSorted((a, b) => a.partition - b.partition);
  const known = new Set(ranges.map(({ partition }) => partition));
  const error = new LeaderlessError();
  const omitted = topic.partitions
    .filter(({ partition }) => !known.has(partition))
    .map(({ partition }) => ({ topic: name, partition, error }));
  const { values } = await service.admin.describeTopicConfigs([name]);
  const policy = values.get(name)?.find((entry) => entry.name === 'cleanup.policy');
  const isOnlyCompacted = policy?.value === 'compact';
  return { topic, ranges, omitted, isOnlyCompacted, ...(await readCommits(service, name)) };
}

/** A purge needs neither coordinators nor group permissions, so a failure only limits the preview. */
async function readCommits(
  service: ClusterService,
  name: string,
): Promise<Pick<PurgePlan, 'commits' | 'hasUnknownGroups'>> {
  const groups = await service.describeGroups({ omitsLag: true }).catch(() => undefined);
  if (groups === undefined) return { commits: [], hasUnknownGroups: true };
  const commits: GroupCommit[] = [];
  for (const { groupId, partitions } of groups)
    for (const { topic, partition, committed } of partitions)
      if (topic === name && committed !== undefined) commits.push({ groupId, partition, committed });
  const hasFailure = groups.some(({ failure }) => failure !== undefined);
  return { commits, hasUnknownGroups: hasFailure || service.isGroupListPartial === true };
}

/** Limits a plan to one partition, and to its messages before an offset. */
export function limitPurge(plan: PurgePlan, partition: number, beforeOffset = Infinity): PurgePlan {
  const ranges = plan.ranges
    .filter((range) => range.partition === partition)
    .map((range) => ({ ...range, high: Math.min(range.high, beforeOffset) }));
  return { ...plan, ranges, omitted: plan.omitted.filter((failure) => failure.partition === partition) };
}

/** Returns an upper bound. The exact count omits open and aborted transactions, which are deleted too. */
export function countPurgedOffsets({ ranges }: PurgePlan): number {
  return ranges.reduce((sum, { low, high }) => sum + high - low, 0);
}

/** Returns undefined unless Kafka is known to reject the plan. */
export function findPurgeObstacle(plan: PurgePlan, l10n: Localizer): string | undefined {
  if (!plan.isOnlyCompacted) return undefined;
  if (!isUserTopic(plan.topic) || isStreamsTopic(plan.topic.name))
    return l10n.t(
      '{0} is a compacted internal topic. Kafka or an application stores its state there, so its messages cannot be deleted.',
      plan.topic.name,
    );
  return l10n.t(
    'Kafka does not delete messages from the compacted topic {0}. Publish tombstones, or set its cleanup.policy to "compact,delete", delete the messages, and set it back to "compact". If you do not set it back, the retention also deletes later messages.',
    plan.topic.name,
  );
}

/**
 * Returns the paragraphs of the confirmation.
 * @param resetHint a sentence that names the front end's command for an offset reset
 */
export function listPurgeWarnings(plan: PurgePlan, resetHint: string, l10n: Localizer): readonly string[] {
  const { omitted } = plan;
  const warnings = [l10n.t('No consumer can read them afterwards. This cannot be undone.')];
  if (omitted.length > 0) {
    const names = formatNameList(omitted.map(formatPartition), l10n);
    warnings.push(l10n.t('These partitions are unavailable and keep their messages: {0}', names));
  }
  const groupIds = listOutOfRangeGroups(plan);
  if (groupIds.length > 0) {
    const named = groupIds.filter((groupId) => !plan.foldedGroupIds?.has(groupId));
    const parts = named.length === 0 ? [] : [formatNameList(named, l10n, isGeneratedGroupId)];
    const foldedCount = groupIds.length - named.length;
    if (foldedCount > 0) parts.push(describeTemporaryGroups(foldedCount, l10n));
    const risk = l10n.t(
      'The committed offsets of these groups will be out of range: {0}. With auto.offset.reset=latest, they also skip the messages that arrive before they continue.',
      parts.join(', '),
    );
    const advice = l10n.t(
      'To prevent that, reset them afterwards to the earliest offset in the affected partitions.',
    );
    warnings.push(risk, `${advice} ${resetHint}`);
  }
  if (plan.hasUnknownGroups)
    warnings.push(
      l10n.t(
        'The offsets of some groups could not be read. A group that has not committed the deleted messages can also skip later ones.',
      ),
    );
  return warnings;
}

/** Returns the groups that have a commit below the new log start offset. */
function listOutOfRangeGroups({ ranges, commits }: PurgePlan): readonly string[] {
  const starts = new Map(ranges.map(({ partition, high }) => [partition, high]));
  const passed = commits.filter(({ partition, committed }) => committed < (starts.get(partition) ?? 0));
  return [...new Set(passed.map(({ groupId }) => groupId))];
}

export async function executePurge(service: ClusterService, plan: PurgePlan): Promise<ActionResult> {
  const outdated = await checkPlannedTopics(service, [plan.topic]);
  if (outdated !== undefined) return outdated;
  const offsets = plan.ranges.map(({ topic, partition, high }) => ({ topic, partition, offset: high }));
  const { items, failures } = await service.admin.deleteRecords(offsets);
  return fromPartitionResults({ items, failures: [...plan.omitted, ...failures] }, (l10n) =>
    l10n.t('Deleted the messages from {0}.', plan.topic.name),
  );
}
