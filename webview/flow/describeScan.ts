/** The texts that depend on the progress of the first code scan. */
import * as l10n from '@vscode/l10n';
import { numbers } from '../state/state.ts';
import { isScanning, scanProgress } from './flowState.ts';

export function describeScan(): string {
  const lead = l10n.t('Looking for services and topics in the code…');
  const { finished = 0, total } = scanProgress.value ?? {};
  if (finished === 0) return lead;
  const count = numbers.value.count(finished);
  if (total === undefined) return `${lead} ${l10n.t('Files read: {0}.', count)}`;
  return `${lead} ${l10n.t('Files read: {0} of {1}.', count, numbers.value.count(total))}`;
}

/** Returns the label of a group or client that has no service. */
export function describeMissingService(): string {
  return isScanning.value ? l10n.t('scanning code…') : l10n.t('code unknown');
}
