/** Explains why a limit slows or rejects writes, and which groups have lost messages. */

import type { LimitStatus, ThrottledTopic, TrimmedTopic } from '../../base/kafka/limitStatus.ts';
import { englishLocalizer, type Localizer } from '../../base/localizer.ts';

export interface LimitNotice {
  /** The effect, without a full stop. */
  readonly title: string;
  /** The effect without the topic's name, which could hide it in a narrow place. */
  readonly label: string;
  readonly topic: string | undefined;
  /** The group that causes it. */
  readonly groupId: string | undefined;
  /** The cause and the remedies. */
  readonly details: readonly string[];
}

const maxNamedGroups = 5;

export function listLimitNotices(status: LimitStatus | undefined, l10n: Localizer): readonly LimitNotice[] {
  const notices = (status?.throttledTopics ?? []).map((topic) => describeThrottledTopic(topic, l10n));
  const reasons = listFullReasons(status);
  if (reasons.length === 0) return notices;
  const title = l10n.t('The cluster rejects writes');
  return [{ title, label: title, topic: undefined, groupId: undefined, details: reasons }, ...notices];
}

/** Returns each notice as one line for a terminal or a log. */
export function listLimitLines(status: LimitStatus | undefined): readonly string[] {
  return listLimitNotices(status, englishLocalizer).map(
    ({ title, details }) => `${title}. ${details.join(' ')}`,
  );
}

/** Returns the errors of producers, except for those that the backlog of a topic causes. */
export function listFullReasons(status: LimitStatus | undefined): readonly string[] {
  const { rejectionReasons = [], throttledTopics = [] } = status ?? {};
  return rejectionReasons.filter(
    (reason) => !throttledTopics.some((topic) => topic.rejectionReason === reason),
  );
}

/** Returns one sentence for each group that had not committed the deleted messages of a topic. */
export function describeLosses({ name, losses = [] }: TrimmedTopic, l10n: Localizer): readonly string[] {
  const lines = losses
    .slice(0, maxNamedGroups)
    .map(({ groupId, count }) =>
      l10n.t(
        'Messages of {1} that were deleted before the group {0} committed them: {2}.',
        groupId,
        name,
        count,
      ),
    );
  if (losses.length <= maxNamedGroups) return lines;
  return [...lines, l10n.t('Other groups that lost messages: {0}.', losses.length - maxNamedGroups)];
}

/** Returns one sentence for each topic in which the group has lost messages. */
export function describeGroupLosses(
  topics: readonly TrimmedTopic[],
  groupId: string,
  l10n: Localizer,
): readonly string[] {
  return topics.flatMap((topic) => {
    const losses = topic.losses?.filter((loss) => loss.groupId === groupId) ?? [];
    return describeLosses({ ...topic, losses }, l10n);
  });
}

function describeThrottledTopic(
  { name, groupId, rejectionReason }: ThrottledTopic,
  l10n: Localizer,
): LimitNotice {
  const title =
    rejectionReason === undefined
      ? l10n.t('Writes to {0} are slowed', name)
      : l10n.t('Writes to {0} are rejected', name);
  const label = rejectionReason === undefined ? l10n.t('Writes slowed') : l10n.t('Writes rejected');
  if (groupId === undefined) {
    const cause = l10n.t(
      'A group coordinator is unavailable, so a running group may still need the messages of {0}. Start the stopped brokers.',
      name,
    );
    return { title, label, topic: name, groupId, details: [cause] };
  }
  const details = [
    l10n.t(
      'The running group {0} has yet to commit more messages than the limit can keep for {1}.',
      groupId,
      name,
    ),
    l10n.t('Let the group catch up, or restart the cluster with a higher limit.'),
    l10n.t(
      'If you stop the group, set retention.bytes on {0}, or restart eddy broker without --data-dir, Eddy deletes unread messages.',
      name,
    ),
  ];
  return { title, label, topic: name, groupId, details };
}
