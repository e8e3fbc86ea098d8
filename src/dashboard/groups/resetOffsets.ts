/** The Reset Offsets dialog. It prompts for the new position, shows a preview and applies it. */
import { parseDate } from '../../base/parseDate.ts';
import type { ResetRow, ResetTarget } from '../../client/groups/offsetReset.ts';
import { applyReset, previewReset } from '../../client/groups/previewReset.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';
import { promptChoice, promptText, type StepResult } from '../host/wizard.ts';
import { type GroupTarget, pickGroupTopic } from './groupTarget.ts';

export async function resetOffsets(
  host: HostDialogs,
  { service, group, topic: requestedTopic }: GroupTarget,
): Promise<void> {
  const { l10n } = host;
  const detail = await service.describeGroup(group);
  if (detail.members.length > 0) {
    const message = l10n.t(
      '{0} has active members ({1}). Stop its consumers before you reset offsets.',
      group,
      detail.members.length,
    );
    await host.confirm({ severity: 'warning', message, actions: [] });
    return;
  }
  const title = l10n.t('Reset Offsets of {0}', group);
  const topic = requestedTopic ?? (await pickGroupTopic(host, detail, title));
  if (topic === undefined) return;
  const target = await promptForResetTarget(host, title);
  if (target === undefined) return;
  const rows = await previewReset(service, detail, topic, target);
  const selected = await confirmReset(host, rows, title);
  if (selected === undefined || selected.length === 0) return;
  await applyReset(service, detail, selected);
  void host.notify('info', l10n.t('Offsets were reset. Partitions affected: {0}.', selected.length));
}

async function promptForResetTarget(host: HostDialogs, title: string): Promise<ResetTarget | undefined> {
  const { l10n } = host;
  const kinds = [
    {
      label: l10n.t('Earliest'),
      detail: l10n.t('Read all available messages again'),
      value: 'earliest',
    },
    { label: l10n.t('Latest'), detail: l10n.t('Skip all messages not read yet'), value: 'latest' },
    {
      label: l10n.t('Date and time…'),
      detail: l10n.t('Start at the first message at or after this time'),
      value: 'time',
    },
    { label: l10n.t('Offset…'), detail: l10n.t('Use the same offset in all partitions'), value: 'offset' },
    {
      label: l10n.t('Move by…'),
      detail: l10n.t('Move forward or back by a number of messages'),
      value: 'shift',
    },
  ] as const;
  const kind = await promptChoice<ResetTarget['kind']>(
    host,
    l10n.t('Select the new position of the group'),
    kinds,
    'earliest',
    {
      title,
      step: 1,
      total: 3,
    },
  );
  if (kind.kind !== 'next') return undefined;
  const position = { title, step: 2, total: 3 };
  switch (kind.value) {
    case 'earliest':
    case 'latest':
      return { kind: kind.value };
    case 'time': {
      const prompt = l10n.t('Date and time, for example {0}', new Date().toISOString());
      const validate = (text: string) =>
        Number.isNaN(parseDate(text)) ? l10n.t('Enter a valid date and time.') : undefined;
      const result = await promptText(host, { prompt, value: new Date().toISOString(), validate }, position);
      return toResetTarget(result, (text) => ({ kind: 'time', timestamp: parseDate(text) }));
    }
    case 'offset': {
      const validate = integerValidator(/^\d+$/, l10n.t('Enter 0 or a higher whole number.'));
      const result = await promptText(host, { prompt: l10n.t('Offset'), value: '0', validate }, position);
      return toResetTarget(result, (text) => ({ kind: 'offset', offset: Number(text) }));
    }
    case 'shift': {
      const validate = integerValidator(
        /^[+-]?\d+$/,
        l10n.t('Enter a whole number. Use a negative number to move back.'),
      );
      const result = await promptText(
        host,
        { prompt: l10n.t('Number of messages to move by'), value: '-10', validate },
        position,
      );
      return toResetTarget(result, (text) => ({ kind: 'shift', by: Number(text) }));
    }
  }
}

function integerValidator(pattern: RegExp, message: string): (text: string) => string | undefined {
  return (text) => (pattern.test(text) && Number.isSafeInteger(Number(text)) ? undefined : message);
}

function toResetTarget(
  result: StepResult<string>,
  convert: (text: string) => ResetTarget,
): ResetTarget | undefined {
  return result.kind === 'next' ? convert(result.value) : undefined;
}

/**
 * Shows the planned changes and lets the user select the partitions. Returns undefined if the user cancels.
 */
async function confirmReset(
  host: HostDialogs,
  rows: readonly ResetRow[],
  title: string,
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
  const placeholder = l10n.t('Review the changes. Select OK to reset the selected partitions.');
  return await host.pickMany(items, { title, placeholder });
}
