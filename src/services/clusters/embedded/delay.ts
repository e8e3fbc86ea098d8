/** Validates the delay that the user enters for a slow broker. Pure. The cluster validates it again. */
import type { Localizer } from '../../../base/localizer.ts';

/**
 * The default delay is noticeable in every acknowledgement. It is short enough that the cluster does not
 * treat the broker as failed.
 */
export const defaultSlowDelayMs = 200;
const maxDelayMs = 60_000;

/** Returns an error message, or undefined if the text is a valid delay. */
export function validateDelayInput(text: string, l10n: Localizer): string | undefined {
  const delayMs = Number(text);
  return /^\d+$/.test(text) && delayMs >= 1 && delayMs <= maxDelayMs
    ? undefined
    : l10n.t('Enter a delay from 1 to {0} ms.', maxDelayMs);
}
