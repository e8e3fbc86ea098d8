/** Row texts for topics in which an open transaction blocks consumers. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { roundedAgeText } from '../../base/time/duration.ts';
import type { BlockedPartition } from '../../services/clusters/live/openTransactions.ts';

export function transactionWaitText(
  blockedPartition: BlockedPartition | undefined,
  l10n: FormattingLocalizer,
): string | undefined {
  return (
    blockedPartition &&
    l10n.t(
      'blocked by transaction of {0}, open for {1}',
      blockedPartition.transactionalId,
      roundedAgeText(blockedPartition.ageSeconds * 1_000, l10n),
    )
  );
}

/** Appends the text of `transactionWaitText` to a tooltip, because the row may be too narrow to show it. */
export function appendWaitText(tooltip: string, waitText: string | undefined): string {
  return waitText === undefined ? tooltip : `${tooltip}\n${waitText}`;
}
