/** Short texts that several rows and dialogs share. */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';

export function noMajorityText(l10n: FormattingLocalizer): string {
  return l10n.t('No majority: no leader can be elected');
}

/** Returns the label for data that could not be refreshed since the given time. */
export function asOfText(timeMs: number, l10n: FormattingLocalizer): string {
  return l10n.t('as of {0}', l10n.time(timeMs));
}

/** Joins the parts that are not empty with the sidebar's separator. */
export function joinLabels(parts: readonly (string | undefined)[]): string {
  return parts.filter((part) => part !== undefined && part !== '').join(' · ');
}

export function partitionsText(count: number, l10n: FormattingLocalizer): string {
  return count === 1 ? l10n.t('1 partition') : l10n.t('{0} partitions', l10n.count(count));
}

export function membersText(count: number, l10n: FormattingLocalizer): string {
  return count === 1 ? l10n.t('1 member') : l10n.t('{0} members', l10n.count(count));
}

export function commaList(values: readonly (number | string)[]): string {
  return values.join(', ');
}

/** Names both offsets, because no message has the end offset. */
export function offsetRangeText(start: number, end: number, l10n: FormattingLocalizer): string {
  return joinLabels([l10n.t('start offset {0}', String(start)), l10n.t('end offset {0}', String(end))]);
}
