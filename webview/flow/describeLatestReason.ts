/** Formats the reason of the newest message in a dead-letter topic. */
import * as l10n from '@vscode/l10n';
import { describeReason } from './describeState.ts';
import { flow } from './flowState.ts';

export function describeLatestReason(name: string): string | undefined {
  const reason = describeReason(flow.value?.graph.latestDeadLetters?.find(({ topic }) => topic === name));
  return reason && l10n.t('latest: {0}', reason);
}
