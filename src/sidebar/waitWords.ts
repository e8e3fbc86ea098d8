/** What a row says while a transaction holds up readers. Pure. */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import type { HeldPartition } from '../clusters/live/transactionReading.ts';

export function transactionWaitText(
  blocked: HeldPartition | undefined,
  l10n: FormattingLocalizer,
): string | undefined {
  return (
    blocked &&
    l10n.t('waits for transaction of {0}, open for {1}', blocked.transactionalId, formatAge(blocked.seconds))
  );
}

/** Where the row has no room for it. */
export function appendWaitText(tooltip: string, wait: string | undefined): string {
  return wait === undefined ? tooltip : `${tooltip}\n${wait}`;
}

/** In steps, as a row that changes every second cannot be read, and closes its menu. */
function formatAge(seconds: number): string {
  return seconds < 120 ? `${Math.floor(seconds / 10) * 10} s` : `${Math.floor(seconds / 60)} min`;
}
