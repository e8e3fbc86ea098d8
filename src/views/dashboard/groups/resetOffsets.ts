/** The Reset Offsets dialog. It prompts for the new position, shows a preview and applies it. */
import type { ActionResult } from '../../../client/actionResult.ts';
import { findTopicInfo } from '../../../client/connection/metadata.ts';
import { explainDeniedTopics } from '../../../client/explainDeniedTopics.ts';
import type { ResetRow, ResetTarget } from '../../../client/groups/offsetReset.ts';
import { executeOffsetReset, planOffsetReset, type ResetPlan } from '../../../client/groups/resetOffsets.ts';
import { describeClusterResult } from '../../../client/remoteName.ts';
import type { HostDialogs, PromptOptions } from '../host/dashboardHost.ts';
import { type GroupTarget, pickGroupTopic } from './groupTarget.ts';
import { promptForResetTarget } from './promptForResetTarget.ts';
import { executeWhenEmpty } from './withGroupWait.ts';

export async function resetOffsets(
  host: HostDialogs,
  { service, group, topic: requestedTopic }: GroupTarget,
): Promise<void> {
  const { l10n } = host;
  const detail = await host.loadForPrompt(service.describeGroup(group));
  if (detail === undefined) return;
  const topic =
    requestedTopic ?? (await pickGroupTopic(host, service, detail, l10n.t('Reset Offsets of {0}', group)));
  if (topic === undefined) return;
  const title = l10n.t('Reset Offsets of {0} in {1}', group, topic);
  const target = await promptForResetTarget(host, title);
  if (target === undefined) return;
  let placeholder = l10n.t('Review the changes. Select OK to reset the selected partitions.');
  while (
    (await previewAndReset(host, { service, group, topic }, target, { title, placeholder })) === 'outdated'
  ) {
    placeholder = l10n.t('The offsets have changed. Review the changes again, then select OK.');
  }
}

/** Returns undefined if the plan was not executed. */
async function previewAndReset(
  host: HostDialogs,
  { service, group, topic }: GroupTarget & { readonly topic: string },
  target: ResetTarget,
  prompt: PromptOptions,
): Promise<ActionResult['status'] | undefined> {
  const { l10n } = host;
  const cluster = await host.loadForPrompt(service.metadata([topic]));
  if (cluster === undefined) return undefined;
  const info = findTopicInfo(cluster, topic);
  if (info === undefined) {
    const denial = await explainDeniedTopics(service, [topic], l10n);
    throw new Error(denial ?? l10n.t('Topic "{0}" does not exist.', topic));
  }
  const plan = await host.loadForPrompt(
    service.describeGroup(group).then((detail) => planOffsetReset(service, detail, { topic: info, target })),
  );
  if (plan === undefined) return undefined;
  const omissions = describeOmissions(host, plan);
  if (plan.rows.length === 0) {
    void host.notify('warning', [l10n.t('No offsets were reset.'), ...omissions].join(' '));
    return undefined;
  }
  const rows = await confirmReset(host, plan.rows, {
    // VS Code wraps a long title, but cuts off a placeholder.
    title: [prompt.title, plan.cluster, plan.describeWarning(l10n)].filter(Boolean).join(' · '),
    placeholder: [...omissions, prompt.placeholder].join(' '),
  });
  if (rows === undefined) return undefined;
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

function describeOmissions({ l10n }: HostDialogs, { leaderless, uncommitted }: ResetPlan): readonly string[] {
  const sentences: string[] = [];
  if (leaderless.length > 0)
    sentences.push(l10n.t('Partitions without a leader are left out: {0}.', leaderless.join(', ')));
  if (uncommitted.length > 0)
    sentences.push(l10n.t('Partitions without an offset to move are left out: {0}.', uncommitted.join(', ')));
  return sentences;
}

/**
 * Shows the planned changes and lets the user select the partitions. Returns undefined if the user cancels.
 */
async function confirmReset(
  host: HostDialogs,
  rows: readonly ResetRow[],
  prompt: PromptOptions,
): Promise<readonly ResetRow[] | undefined> {
  const { l10n } = host;
  const items = rows.map((row) => {
    // The preview counts offsets, which can include transaction markers.
    const lag = row.lag === 0 ? l10n.t('lag {0}', 0) : l10n.t('lag up to {0}', l10n.count(row.lag));
    return {
      label: l10n.t('Partition {0}', row.partition),
      description: `${describeMove(host, row)}   ${lag}`,
      ...(row.clamped ? { detail: l10n.t('Limited to the offsets available in this partition') } : {}),
      isSelected: row.from !== row.to,
      value: row,
    };
  });
  return await host.pickMany(items, prompt);
}

/** Without a commit, the group's position depends on its client, so the difference is unknown. */
function describeMove({ l10n }: HostDialogs, { from, to }: ResetRow): string {
  if (from === undefined) return `${l10n.t('none')} → ${to}`;
  if (from === to) return `${from} → ${to}   ${l10n.t('no change')}`;
  return `${from} → ${to}   ${to > from ? '+' : ''}${to - from}`;
}
