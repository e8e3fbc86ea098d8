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
import { checkPlannedTopics, identifyTopic, type PlannedTopic } from './plannedTopics.ts';

export interface PurgePlan {
  readonly topic: PlannedTopic;
  /** The offsets to delete, without `high`. Messages that arrive after the planning stay. */
  readonly ranges: readonly PartitionOffsets[];
  /** The partitions that keep their messages, because their offsets are unknown. */
  readonly omitted: readonly PartitionFailure[];
  /** True if the `cleanup.policy` is known to lack `delete`. Kafka then rejects the purge. */
  readonly isOnlyCompacted: boolean;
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
  return { topic, ranges, omitted, isOnlyCompacted: policy?.value === 'compact' };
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
  return l10n.t(
    'Kafka does not delete messages from the compacted topic {0}. Publish tombstones, or set its cleanup.policy to "compact,delete" first.',
    plan.topic.name,
  );
}

/** Returns the paragraphs of the confirmation. */
export function listPurgeWarnings({ omitted }: PurgePlan, l10n: Localizer): readonly string[] {
  const warnings = [l10n.t('No consumer can read them afterwards. This cannot be undone.')];
  if (omitted.length > 0) {
    const names = formatNameList(omitted.map(formatPartition), l10n);
    warnings.push(l10n.t('These partitions are unavailable and keep their messages: {0}', names));
  }
  return warnings;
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
