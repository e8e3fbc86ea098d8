/** Reduces the outcomes of a send to one line, for the status bar and the line below the form. */
import type { Localizer } from '../../../base/localizer.ts';
import { describeOutcome } from '../../../cluster/diagnosis/history/describeOutcome.ts';
import {
  compareOutcomes,
  getSeverity,
  type OutcomeSeverity,
} from '../../../cluster/diagnosis/history/judgeOutcome.ts';
import type { SendProgress } from './progressProtocol.ts';

/** Describes the most serious outcome. Returns undefined if no known group reads the topic. */
export function summarizeSend(
  { groups, deadLetterNote }: SendProgress,
  isSingleMessage: boolean,
  l10n: Localizer,
): { readonly severity: OutcomeSeverity; readonly text: string } | undefined {
  const [worst] = groups.toSorted(compareOutcomes);
  if (deadLetterNote !== undefined && worst?.state !== 'forwarded')
    return { severity: 'warning', text: deadLetterNote };
  if (worst === undefined) return undefined;
  const named = worst.state === 'committed' ? groups : [worst];
  const names = named.map(({ groupId }) => groupId).join(', ');
  return { severity: getSeverity(worst), text: `${names} ${describeOutcome(worst, l10n, isSingleMessage)}` };
}
