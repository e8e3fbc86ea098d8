/** The Reset Offsets dialog. It prompts for the new position, shows a preview and applies it. */
import { changeEmptyGroup, type GroupChange } from '../../../client/groups/changeEmptyGroup.ts';
import type { ResetRow, ResetTarget } from '../../../client/groups/offsetReset.ts';
import { applyReset, previewReset } from '../../../client/groups/previewReset.ts';
import type { GroupDetail } from '../../../client/model.ts';
import type { HostDialogs, PromptOptions } from '../host/dashboardHost.ts';
import { type GroupTarget, pickGroupTopic } from './groupTarget.ts';
import { promptForResetTarget } from './promptForResetTarget.ts';
import { withGroupWait } from './withGroupWait.ts';

export async function resetOffsets(
  host: HostDialogs,
  { service, group, topic: requestedTopic }: GroupTarget,
): Promise<void> {
  const { l10n } = host;
  const detail = await service.describeGroup(group);
  const title = l10n.t('Reset Offsets of {0}', group);
  const topic = requestedTopic ?? (await pickGroupTopic(host, detail, title));
  if (topic === undefined) return;
  const target = await promptForResetTarget(host, title);
  if (target === undefined) return;
  let placeholder = l10n.t('Review the changes. Select OK to reset the selected partitions.');
  while (
    (await previewAndReset(host, { service, group, topic }, target, { title, placeholder })) === 'moved'
  ) {
    placeholder = l10n.t('The group has committed new offsets. Review the changes again, then select OK.');
  }
}

/** Returns `moved` and changes nothing if a commit has made the preview outdated. */
async function previewAndReset(
  host: HostDialogs,
  { service, group, topic }: GroupTarget & { readonly topic: string },
  target: ResetTarget,
  prompt: PromptOptions,
): Promise<'reset' | 'moved' | 'cancelled' | 'timedOut'> {
  const { l10n } = host;
  const rows = await previewReset(service, await service.describeGroup(group), topic, target);
  const selected = await confirmReset(host, rows, prompt);
  if (selected === undefined) return 'cancelled';
  if (selected.length === 0) {
    void host.notify('info', l10n.t('No offsets were reset, because no partition was selected.'));
    return 'cancelled';
  }
  const change: GroupChange<'reset' | 'moved'> = {
    async apply(current) {
      if (!hasSameOffsets(current, topic, rows)) return 'moved';
      await applyReset(service, current, selected);
      return 'reset';
    },
  };
  const outcome = await withGroupWait(host, group, (options) =>
    changeEmptyGroup(service, group, change, options),
  );
  if (outcome === 'reset')
    void host.notify('info', l10n.t('Offsets were reset. Partitions affected: {0}.', selected.length));
  return outcome;
}

function hasSameOffsets({ partitions }: GroupDetail, topic: string, rows: readonly ResetRow[]): boolean {
  const offsets = new Map(
    partitions
      .filter((item) => item.topic === topic)
      .map(({ partition, committed, startOffset }) => [partition, committed ?? startOffset]),
  );
  return rows.every(({ partition, from }) => offsets.get(partition) === from);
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
    const difference = row.to - (row.from ?? row.to);
    const sign = difference > 0 ? '+' : '';
    // The preview counts offsets, which can include transaction markers.
    const lag = row.lag === 0 ? l10n.t('lag {0}', 0) : l10n.t('lag up to {0}', l10n.count(row.lag));
    return {
      label: l10n.t('Partition {0}', row.partition),
      description: `${row.from === undefined ? l10n.t('none') : String(row.from)} → ${row.to}   ${
        difference === 0 ? l10n.t('no change') : `${sign}${difference}`
      }   ${lag}`,
      ...(row.clamped ? { detail: l10n.t('Limited to the offsets available in this partition') } : {}),
      isSelected: row.from !== row.to,
      value: row,
    };
  });
  return await host.pickMany(items, prompt);
}
