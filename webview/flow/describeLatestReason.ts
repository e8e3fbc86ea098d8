/** Formats the reason of the newest message in a dead-letter topic. */
import * as l10n from '@vscode/l10n';
import { flow } from './flowState.ts';

export function describeLatestReason(name: string): string | undefined {
  const reason = flow.value?.graph.latestDeadLetters?.find(({ topic }) => topic === name)?.reason;
  return reason && l10n.t('latest: {0}', reason);
}
