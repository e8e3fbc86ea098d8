/** Builds one row for each topic of a group. */
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import { listUnsubscribedTopics } from '../../../client/groups/groupsOfTopic.ts';
import type { GroupDetail } from '../../../client/model.ts';
import {
  describeNotableStatus,
  describeStatus,
} from '../../../cluster/diagnosis/progress/describeProgress.ts';
import { needsAttention } from '../../../cluster/diagnosis/progress/needsAttention.ts';
import { summarizeProgress } from '../../../cluster/diagnosis/progress/summarizeProgress.ts';
import type { TopicLagRow } from './groupsProtocol.ts';
import { toLagFields } from './lagFields.ts';
import { splitGroup } from './splitGroup.ts';

/** Returns the topics with a warning first, and then those with the most lag. */
export function buildTopicRows(
  detail: GroupDetail,
  topics: readonly string[],
  l10n: FormattingLocalizer,
): readonly TopicLagRow[] {
  const narrow = splitGroup(detail);
  const oldTopics = new Set(listUnsubscribedTopics(detail));
  const idleMembers = detail.members.filter(({ assignment }) =>
    assignment.every(({ partitions }) => partitions.length === 0),
  );
  const rows = topics.map((topic): TopicLagRow => {
    const partitions = narrow(topic).progress?.partitions ?? [];
    const progress = partitions.length === 0 ? undefined : summarizeProgress(partitions);
    const hasProblem = progress !== undefined && needsAttention(progress);
    const affected = partitions.filter(needsAttention);
    const subject = affected.length === 1 && partitions.length > 1 ? affected[0] : progress?.subject;
    // A slow consumer falls behind in whichever partition it is not processing.
    const blamesPartition = hasProblem && progress.fact?.type !== 'lagGrowing';
    return {
      topic,
      ...toLagFields(progress),
      isOld: oldTopics.has(topic),
      warning: hasProblem ? describeStatus(progress, l10n) : null,
      notableStatus: progress && describeNotableStatus(progress, l10n),
      problemPartition: blamesPartition ? subject?.partition : undefined,
      idleCount: idleMembers.filter(({ subscribedTopics }) => subscribedTopics?.includes(topic)).length,
    };
  });
  return rows.sort(
    (a, b) => Number(b.warning !== null) - Number(a.warning !== null) || (b.lag ?? 0) - (a.lag ?? 0),
  );
}
