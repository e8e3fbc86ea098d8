/** The prompts of the Delete Messages command. */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { parseOffset } from '../../base/kafka/parseOffset.ts';
import { describeClusterResult, getClusterName } from '../../client/clusterName.ts';
import {
  countPurgedOffsets,
  executePurge,
  findPurgeObstacle,
  limitPurge,
  listPurgeWarnings,
  type PurgePlan,
  planPurge,
} from '../../services/admin/purge.ts';
import { type FoldedGroupSource, readFoldedGroups } from '../../services/clusters/live/readFoldedGroups.ts';
import { offsetRangeText } from '../../views/sidebar/labels.ts';
import { messagesText, upperBound } from '../../views/sidebar/messageCounts.ts';
import type { TargetOf } from '../commands/targets.ts';
import { withViewProgress } from '../common/progress.ts';
import { showDialog, showNotice } from '../common/showNotice.ts';
import { promptChoice, promptText } from '../common/wizard.ts';

type TopicTarget = TargetOf<'topic'>;

export async function deleteMessages(target: TopicTarget, live: FoldedGroupSource): Promise<void> {
  const { service, topic, l10n } = target;
  const wholeTopic = await planPurge(service, topic);
  const obstacle = findPurgeObstacle(wholeTopic, l10n);
  if (obstacle !== undefined) return void showNotice('warning', obstacle);
  const groupIds = wholeTopic.commits.map(({ groupId }) => groupId);
  const foldedGroupIds = new Set((await readFoldedGroups(live, groupIds)).map(({ groupId }) => groupId));
  target.signal.throwIfAborted();
  const plan = await promptForPlan({ ...wholeTopic, foldedGroupIds }, target);
  if (plan === undefined) return;
  const result = await withViewProgress(() => executePurge(service, plan));
  void showNotice(...describeClusterResult(result, service.profile, l10n));
}

/** Returns undefined if the user cancels. A plan without ranges deletes nothing, and needs no prompt. */
async function promptForPlan(wholeTopic: PurgePlan, target: TopicTarget): Promise<PurgePlan | undefined> {
  const { partition, l10n } = target;
  const clicked = partition === undefined ? wholeTopic : limitPurge(wholeTopic, partition);
  if (clicked.ranges.length === 0) return clicked;
  if (partition === undefined) {
    const [all, some] = [l10n.t('Delete All'), l10n.t('Select Partition and Offset…')];
    const choice = await confirm(wholeTopic, target, all, some);
    if (choice === all) return wholeTopic;
    if (choice !== some) return undefined;
  }
  const plan = await promptForRange(wholeTopic, target);
  if (plan === undefined) return undefined;
  const action = l10n.t('Delete');
  return (await confirm(plan, target, action)) === action ? plan : undefined;
}

async function confirm(
  plan: PurgePlan,
  { service, topic, l10n }: TopicTarget,
  ...actions: readonly string[]
): Promise<string | undefined> {
  const resetHint = l10n.t('Select Reset Offsets in the menu of each group.');
  const paragraphs = [
    ...listPurgeWarnings(plan, resetHint, l10n),
    l10n.t('Cluster: {0}', getClusterName(service.profile)),
  ];
  const question = l10n.t('Delete {0} of {1}?', describeLoss(plan, l10n), topic);
  return await showDialog('warning', question, paragraphs.join('\n\n'), ...actions);
}

function describeLoss(plan: PurgePlan, l10n: FormattingLocalizer): string {
  return messagesText(upperBound(countPurgedOffsets(plan)), l10n);
}

async function promptForRange(plan: PurgePlan, target: TopicTarget): Promise<PurgePlan | undefined> {
  const { topic, l10n } = target;
  const title = l10n.t('Delete Messages from {0}', topic);
  const selection = await promptChoice<number | 'all'>(
    l10n.t('Select a partition. The oldest messages are deleted first.'),
    [
      { label: l10n.t('All partitions: {0}', describeLoss(plan, l10n)), value: 'all' as const },
      ...plan.ranges.map(({ partition, low, high }) => ({
        label: l10n.t('Partition {0}', partition),
        description: offsetRangeText(low, high, l10n),
        value: partition,
      })),
    ],
    target.partition ?? 'all',
    { title, step: 1, total: 2 },
  );
  if (selection.kind !== 'next') return undefined;
  const range = plan.ranges.find(({ partition }) => partition === selection.value);
  if (range === undefined) return plan;
  const beforeOffset = await promptForOffset(range.low, range.high, title, l10n);
  return beforeOffset === undefined ? undefined : limitPurge(plan, range.partition, beforeOffset);
}

async function promptForOffset(
  low: number,
  high: number,
  title: string,
  l10n: FormattingLocalizer,
): Promise<number | undefined> {
  const result = await promptText(
    {
      prompt: l10n.t('Delete all messages before this offset ({0} to {1})', String(low), String(high)),
      value: String(high),
      validate: (text) =>
        parseOffset(text) !== undefined && Number(text) >= low && Number(text) <= high
          ? undefined
          : l10n.t('Enter a whole number from {0} to {1}.', String(low), String(high)),
    },
    { title, step: 2, total: 2 },
  );
  return result.kind === 'next' ? Number(result.value) : undefined;
}
