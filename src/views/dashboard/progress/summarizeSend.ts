/** Reduces the outcomes of a send to one line, for the status bar and the line below the form. */
import type { Localizer } from '../../../base/localizer.ts';
import { describeOutcome } from '../../../cluster/diagnosis/history/describeOutcome.ts';
import {
  compareOutcomes,
  getSeverity,
  type OutcomeSeverity,
} from '../../../cluster/diagnosis/history/judgeOutcome.ts';
import type { SendProgress } from './progressProtocol.ts';

/**
 * Describes the most serious outcome. A stopped group only follows the commits of the others, because it has
 * the same outcome for every send. Returns undefined if no known group reads the topic.
 */
export function summarizeSend(
  { groups, deadLetterNote, stoppedGroups = [] }: SendProgress,
  isSingleMessage: boolean,
  l10n: Localizer,
): { readonly severity: OutcomeSeverity; readonly text: string } | undefined {
  const inCode = stoppedGroups.filter(({ isInCode }) => isInCode);
  const stopped = [...groups, ...inCode].find(({ state }) => state === 'stopped');
  const others = groups.filter(({ state }) => state !== 'stopped');
  const worst = others.toSorted(compareOutcomes)[0] ?? stopped;
  if (deadLetterNote !== undefined && worst?.state !== 'forwarded')
    return { severity: 'warning', text: deadLetterNote };
  if (worst === undefined) {
    if (stoppedGroups.length === 0) return undefined;
    return { severity: 'pending', text: l10n.t('No known group of this topic has running consumers.') };
  }
  const named = worst.state === 'committed' ? others : [worst];
  const names = named.map(({ groupId }) => groupId).join(', ');
  const severity = getSeverity(worst);
  const texts = [`${names} ${describeOutcome(worst, l10n, isSingleMessage)}`];
  if (severity === 'neutral' && stopped !== undefined)
    texts.push(`${stopped.groupId} ${describeOutcome(stopped, l10n, isSingleMessage)}`);
  return { severity, text: texts.join(' · ') };
}
