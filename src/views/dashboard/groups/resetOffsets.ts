/** The Reset Offsets dialog. It prompts for the new position, shows a preview and applies it. */
import { type ActionResult, formatNameList } from '../../../client/actionResult.ts';
import { describeClusterResult } from '../../../client/clusterName.ts';
import { findTopicInfo } from '../../../client/connection/metadata.ts';
import { explainDeniedTopics } from '../../../client/explainDeniedTopics.ts';
import { listOffsetTopics } from '../../../client/groups/groupPlan.ts';
import type { ResetTarget } from '../../../client/groups/offsetReset.ts';
import {
  allTopics,
  executeOffsetReset,
  planOffsetReset,
  type ResetPlan,
} from '../../../client/groups/resetOffsets.ts';
import type { HostDialogs, PickItem, PromptOptions } from '../host/dashboardHost.ts';
import { type GroupTarget, pickGroupTopic } from './groupTarget.ts';
import { promptForResetTarget } from './promptForResetTarget.ts';
import { listPartitionItems, listTopicItems, PreviewSelection } from './resetPreview.ts';
import { executeWhenEmpty } from './withGroupWait.ts';

interface PreviewRequest extends Omit<GroupTarget, 'topic'> {
  readonly topic: string | typeof allTopics;
  readonly target: ResetTarget;
  readonly selection: PreviewSelection;
}

export async function resetOffsets(
  host: HostDialogs,
  { service, group, topic: requestedTopic }: GroupTarget,
): Promise<void> {
  const { l10n } = host;
  const detail = await host.loadForPrompt(service.describeGroup(group));
  if (detail === undefined) return;
  const allItem: PickItem<typeof allTopics> = {
    label: l10n.t('All topics'),
    description: l10n.t('Topics with offsets: {0}', listOffsetTopics(detail).length),
    value: allTopics,
  };
  const topic =
    requestedTopic ??
    (await pickGroupTopic(host, service, detail, l10n.t('Reset Offsets of {0}', group), allItem));
  if (topic === undefined) return;
  const isAllTopics = topic === allTopics;
  const title = isAllTopics
    ? l10n.t('Reset Offsets of {0} in All Topics', group)
    : l10n.t('Reset Offsets of {0} in {1}', group, topic);
  const target = await promptForResetTarget(host, title, isAllTopics);
  if (target === undefined) return;
  let placeholder = isAllTopics
    ? l10n.t('Review the changes. Select OK to reset the selected topics.')
    : l10n.t('Review the changes. Select OK to reset the selected partitions.');
  const request: PreviewRequest = { service, group, topic, target, selection: new PreviewSelection() };
  while ((await previewAndReset(host, request, { title, placeholder })) === 'outdated') {
    placeholder = l10n.t('The offsets have changed. Review the changes again, then select OK.');
  }
}

/** Returns undefined if the plan was not executed. */
async function previewAndReset(
  host: HostDialogs,
  { service, group, topic, target, selection }: PreviewRequest,
  prompt: PromptOptions,
): Promise<ActionResult['status'] | undefined> {
  const { l10n } = host;
  const plan = await host.loadForPrompt(loadPlan(host, { service, group }, topic, target));
  if (plan === undefined) return undefined;
  const omissions = describeOmissions(host, plan);
  const gaps = describeTopicGaps(host, plan);
  if (plan.rows.length === 0) {
    void host.notify('warning', [l10n.t('No offsets were reset.'), ...omissions, ...gaps].join(' '));
    return undefined;
  }
  const items = selection.restore(
    topic === allTopics ? listTopicItems(plan.summaries, l10n) : listPartitionItems(plan, l10n),
  );
  const titleNotes = [plan.describeWarning(l10n), ...gaps];
  if (target.kind === 'time')
    titleNotes.unshift(l10n.t('Start at the first message since {0}', l10n.zonedDateTime(target.timestamp)));
  const selected = await host.pickMany(items, {
    // VS Code wraps a long title, but cuts off a placeholder.
    title: [prompt.title, plan.cluster, ...titleNotes].filter(Boolean).join(' · '),
    placeholder: [...omissions, prompt.placeholder].join(' '),
  });
  if (selected === undefined) return undefined;
  selection.save(items, selected);
  const rows = selected.flat();
  if (rows.length === 0) {
    void host.notify('info', l10n.t('No offsets were reset, because no partition was selected.'));
    return undefined;
  }
  const result = await executeWhenEmpty(host, { service, group }, () =>
    executeOffsetReset(service, { ...plan, rows }),
  );
  if (result === undefined || result.status === 'outdated') return result?.status;
  const [severity, text] = describeClusterResult(result, service.profile, l10n);
  // The result already names the partitions without a leader.
  const notes = describeOmissions(host, { ...plan, leaderless: [] });
  void host.notify(notes.length > 0 ? 'warning' : severity, [text, ...notes].join(' '));
  return result.status;
}

async function loadPlan(
  { l10n }: HostDialogs,
  { service, group }: GroupTarget,
  name: string | typeof allTopics,
  target: ResetTarget,
): Promise<ResetPlan> {
  const topic = name === allTopics ? name : findTopicInfo(await service.metadata([name]), name);
  if (topic !== undefined)
    return await planOffsetReset(service, await service.describeGroup(group), { topic, target });
  const denial = await explainDeniedTopics(service, [String(name)], l10n);
  throw new Error(denial ?? l10n.t('Topic "{0}" does not exist.', String(name)));
}

/** Returns the reasons why a reset of all topics is incomplete. */
function describeTopicGaps({ l10n }: HostDialogs, plan: ResetPlan): readonly string[] {
  if (plan.offsetTopics === undefined) return [];
  const sentences: string[] = [];
  if (plan.topics.length === 0) sentences.push(l10n.t('The group has no offsets in a visible topic.'));
  const offline = formatNameList([...new Set(plan.leaderless.map(({ topic }) => topic))], l10n);
  if (offline !== '')
    sentences.push(l10n.t('Partitions without a leader are left out in these topics: {0}.', offline));
  return sentences.concat(plan.describeGap(l10n) ?? []);
}

function describeOmissions({ l10n }: HostDialogs, plan: ResetPlan): readonly string[] {
  const { leaderless, uncommitted } = plan;
  const sentences: string[] = [];
  if (leaderless.length > 0 && plan.offsetTopics === undefined) {
    const numbers = leaderless.map(({ partition }) => partition).join(', ');
    sentences.push(l10n.t('Partitions without a leader are left out: {0}.', numbers));
  }
  if (uncommitted.length > 0)
    sentences.push(l10n.t('Partitions without an offset to move are left out: {0}.', uncommitted.join(', ')));
  return sentences;
}
