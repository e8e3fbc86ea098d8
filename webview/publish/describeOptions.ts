/** Describes the options that differ from their defaults, so that a collapsed section hides none of them. */
import * as l10n from '@vscode/l10n';
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';

const defaultFormats = ['', 'string', 'string(utf8)'];

/** Omits the options that the form shows elsewhere, such as the partition and the interval. */
export function describeOptions(draft: Draft): readonly string[] {
  const options: string[] = [];
  if (!defaultFormats.includes(draft.keyFormat)) options.push(`${l10n.t('Key')}: ${draft.keyFormat}`);
  if (!defaultFormats.includes(draft.valueFormat)) options.push(`${l10n.t('Value')}: ${draft.valueFormat}`);
  if (draft.timestamp !== '') options.push(`${l10n.t('Timestamp')}: ${draft.timestamp}`);
  if (!['', 'all', '-1'].includes(draft.acks)) options.push(`acks=${draft.acks}`);
  if (draft.every !== '' && draft.stopAfter !== null)
    options.push(`${l10n.t('Max sends')}: ${draft.stopAfter}`);
  return options;
}
