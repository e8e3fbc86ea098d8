/** Row texts for consumers that are blocked by an open transaction. */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import type { BlockedPartition } from '../clusters/live/transactionSnapshot.ts';

export function transactionWaitText(
  blockedPartition: BlockedPartition | undefined,
  l10n: FormattingLocalizer,
): string | undefined {
  return (
    blockedPartition &&
    l10n.t(
      'blocked by transaction of {0}, open for {1}',
      blockedPartition.transactionalId,
      formatAge(blockedPartition.ageSeconds),
    )
  );
}

/** Appends the text of `transactionWaitText` to a tooltip, because the row may be too narrow to show it. */
export function appendWaitText(tooltip: string, waitText: string | undefined): string {
  return waitText === undefined ? tooltip : `${tooltip}\n${waitText}`;
}

/**
 * Rounds down to coarse steps. A row that changes every second is hard to read, and each change closes its
 * context menu.
 */
function formatAge(seconds: number): string {
  return seconds < 120 ? `${Math.floor(seconds / 10) * 10} s` : `${Math.floor(seconds / 60)} min`;
}
