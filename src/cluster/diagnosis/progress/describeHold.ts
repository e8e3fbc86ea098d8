/** The sentences that offer a hold, or report one. They are separate from the note, which scripts read. */
import { englishLocalizer, type Localizer } from '../../../base/localizer.ts';
import { listNames } from './describeProgress.ts';
import type { GroupHold } from './groupProgress.ts';

export function describeHoldOffer(clientIds: readonly string[], l10n: Localizer): string {
  return l10n.t('If you stop {0} at breakpoints, Eddy can keep it in the group.', listNames(clientIds));
}

export function describeHeld(clientIds: readonly string[], l10n: Localizer): string {
  return l10n.t('Eddy holds {0}, so it does not time out as it would in Kafka.', listNames(clientIds));
}

/**
 * Returns the sentences for a place without buttons.
 * @param instruction explains how to hold a consumer from that place
 */
export function describeHold(
  hold: GroupHold | undefined,
  instruction: string,
  l10n: Localizer,
): readonly string[] {
  const { candidates = [], held = [] } = hold ?? {};
  const lines: string[] = [];
  if (candidates.length > 0) lines.push(`${describeHoldOffer(candidates, l10n)} ${instruction}`);
  if (held.length > 0) lines.push(describeHeld(held, l10n));
  return lines;
}

export function describeHoldInTerminal(hold: GroupHold | undefined): readonly string[] {
  const instruction =
    'Select "Hold consumer" in the Groups view of "eddy ui". A cluster from "eddy broker --dev" detects most local debuggers itself.';
  return describeHold(hold, instruction, englishLocalizer);
}
