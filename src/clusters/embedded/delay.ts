/** The delay that a person gives for a slow broker. Pure; the cluster checks it again. */
import type { Localizer } from '../../base/localizer.ts';

/** Felt in every acknowledgement, and taken for a failure by nobody. */
export const defaultSlowDelayMs = 200;
const maxDelayMs = 60_000;

/** Why `text` is no delay; undefined when it is one. */
export function validateDelayInput(text: string, l10n: Localizer): string | undefined {
  const delayMs = Number(text);
  return /^\d+$/.test(text) && delayMs >= 1 && delayMs <= maxDelayMs
    ? undefined
    : l10n.t('Enter a delay from 1 to {0} ms.', maxDelayMs);
}
