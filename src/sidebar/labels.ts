/** Short texts that several rows and dialogs share. */
import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';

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

/**
 * Formats the number of messages between two offsets. The number is an upper bound, because compaction,
 * transactions and recovery leave offsets without a message, and a client cannot detect these gaps.
 */
export function messagesText(offsetCount: number, l10n: FormattingLocalizer): string {
  if (offsetCount === 0) return l10n.t('0 messages');
  return offsetCount === 1
    ? l10n.t('up to 1 message')
    : l10n.t('up to {0} messages', l10n.count(offsetCount));
}

/**
 * The short form of `messagesText`, for tree rows. Their tooltips explain that the number is an upper bound.
 */
export function shortMessagesText(offsetCount: number, l10n: FormattingLocalizer): string {
  return offsetCount === 1 ? l10n.t('1 message') : l10n.t('{0} messages', l10n.count(offsetCount));
}

export function membersText(count: number, l10n: FormattingLocalizer): string {
  return count === 1 ? l10n.t('1 member') : l10n.t('{0} members', l10n.count(count));
}

export function commaList(values: readonly (number | string)[]): string {
  return values.join(', ');
}
