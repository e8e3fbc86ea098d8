/** Validates the delay that the user enters for a slow broker. Pure. The cluster validates it again. */
import type { Localizer } from '../../base/localizer.ts';

/**
 * Long enough to be noticeable in every acknowledgement, but too short for the broker to be treated as
 * failed.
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
