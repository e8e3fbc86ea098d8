/** Prompts for the new position of a group in Reset Offsets. */
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import { parseOffset } from '../../../base/kafka/parseOffset.ts';
import { parseTimeField } from '../../../base/time/parseTime.ts';
import { findTimeProblem } from '../../../base/time/pastedTime.ts';
import type { ResetTarget } from '../../../client/groups/offsetReset.ts';
import type { HostDialogs, InputMessage, PickItem } from '../host/dashboardHost.ts';
import { mapStepResult, promptStep, promptText, type StepHeader, type StepResult } from '../host/wizard.ts';

type InputKind = 'time' | 'offset' | 'shift';
type PositionItem = PickItem<ResetTarget | InputKind>;

/** @param isAllTopics omits the positions that count offsets, which differ between topics */
export async function promptForResetTarget(
  host: HostDialogs,
  title: string,
  isAllTopics = false,
): Promise<ResetTarget | undefined> {
  const { l10n } = host;
  const placeholder = l10n.t('Select the new position, or type a time such as 30m or 14:05');
  // A short number is more likely an offset than a year.
  const itemsForText = (text: string): readonly PositionItem[] =>
    /^\d{4}$/.test(text) ? [] : createTimeItems(text, l10n);
  const positions = listPositions(l10n).filter(
    ({ value }) => !isAllTopics || (value !== 'offset' && value !== 'shift'),
  );
  const choice = await promptStep({ title, step: 1, total: 2 }, (header) =>
    host.pick(positions, { ...header, placeholder, itemsForText }),
  );
  if (choice.kind !== 'next') return undefined;
  if (typeof choice.value !== 'string') return choice.value;
  const result = await promptForValue(host, choice.value, { title, step: 2, total: 3 });
  if (result.kind === 'back') return await promptForResetTarget(host, title, isAllTopics);
  return result.kind === 'next' ? result.value : undefined;
}

function listPositions(l10n: FormattingLocalizer): readonly PositionItem[] {
  return [
    {
      label: l10n.t('Earliest'),
      detail: l10n.t('Read all available messages again'),
      value: { kind: 'earliest' },
    },
    { label: l10n.t('Latest'), detail: l10n.t('Skip all messages not read yet'), value: { kind: 'latest' } },
    ...createTimeItems('1h', l10n, l10n.t('1 hour ago')),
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
  ];
}

async function promptForValue(
  host: HostDialogs,
  kind: InputKind,
  position: StepHeader,
): Promise<StepResult<ResetTarget>> {
  const { l10n } = host;
  switch (kind) {
    case 'time':
      return await promptForTime(host, position);
    case 'offset': {
      const validate = (text: string): string | undefined =>
        parseOffset(text) === undefined ? l10n.t('Enter 0 or a higher whole number.') : undefined;
      const result = await promptText(host, { prompt: l10n.t('Offset'), value: '0', validate }, position);
      return mapStepResult(result, (text) => ({ kind: 'offset', offset: Number(text) }));
    }
    case 'shift': {
      const validate = (text: string): string | undefined =>
        parseOffset(text.replace(/^\s*[+-](?=\d)/, '')) === undefined
          ? l10n.t('Enter a whole number. Use a negative number to move back.')
          : undefined;
      const result = await promptText(
        host,
        { prompt: l10n.t('Number of messages to move by'), value: '-10', validate },
        position,
      );
      return mapStepResult(result, (text) => ({ kind: 'shift', by: Number(text) }));
    }
  }
}

async function promptForTime(host: HostDialogs, position: StepHeader): Promise<StepResult<ResetTarget>> {
  const { l10n } = host;
  const now = Date.now();
  const prompt = l10n.t('Enter a time such as 14:05, 10m (10 minutes ago), or 2026-11-22 14:05');
  const validate = (text: string): InputMessage => {
    const time = parseResetTime(text, now, l10n);
    if (time === undefined) return { severity: 'error', message: findTimeProblem(text)?.(l10n) ?? prompt };
    return { severity: 'info', message: describeTime(time, now, l10n) };
  };
  return await promptStep<ResetTarget>(position, async (header) => {
    const text = await host.input({ ...header, prompt, validate });
    const timestamp = parseResetTime(text ?? '', now, l10n);
    return timestamp === undefined ? undefined : { kind: 'time', timestamp };
  });
}

/** Returns no item if the text does not resemble a time. */
function createTimeItems(text: string, l10n: FormattingLocalizer, label = text): readonly PositionItem[] {
  const problem = findTimeProblem(text);
  if (problem !== undefined) return [{ label, detail: problem(l10n), value: undefined }];
  const now = Date.now();
  const timestamp = parseResetTime(text, now, l10n);
  if (timestamp === undefined) return [];
  return [{ label, detail: describeTime(timestamp, now, l10n), value: { kind: 'time', timestamp } }];
}

export function parseResetTime(text: string, now: number, l10n: FormattingLocalizer): number | undefined {
  const time = parseTimeField(text, now, l10n.getShownZone());
  // In ListOffsets, negative timestamps have special meanings.
  return time === undefined ? undefined : Math.max(0, time);
}

function describeTime(time: number, now: number, l10n: FormattingLocalizer): string {
  const text = l10n.zonedDateTime(time);
  if (time > now) return l10n.t('{0} is in the future. All earlier messages are skipped.', text);
  return l10n.t('Start at the first message since {0}', text);
}
