/** Short texts that several rows and dialogs share. */
import type { Words } from '../base/words.ts';

export function noMajorityText(words: Words): string {
  return words.t('No majority: no leader can be elected');
}

/** Marks data that could not be refreshed since the given time. */
export function asOfText(at: number, words: Words): string {
  return words.t('as of {0}', words.time(at));
}

/** Joins the parts that are not empty with the sidebar's separator. */
export function joined(parts: readonly (string | undefined)[]): string {
  return parts.filter((part) => part !== undefined && part !== '').join(' · ');
}

export function partitionsText(count: number, words: Words): string {
  return count === 1 ? words.t('1 partition') : words.t('{0} partitions', words.count(count));
}

/**
 * The number of messages between two offsets. It is an upper bound, because compaction, transactions and
 * recovery leave offsets without a message, and a client cannot detect that.
 */
export function messagesText(distance: number, words: Words): string {
  if (distance === 0) return words.t('0 messages');
  return distance === 1 ? words.t('up to 1 message') : words.t('up to {0} messages', words.count(distance));
}

/** The short form for rows. Their tooltips explain that the number is an upper bound. */
export function shortMessagesText(distance: number, words: Words): string {
  return distance === 1 ? words.t('1 message') : words.t('{0} messages', words.count(distance));
}

export function membersText(count: number, words: Words): string {
  return count === 1 ? words.t('1 member') : words.t('{0} members', words.count(count));
}

export function list(values: readonly (number | string)[]): string {
  return values.join(', ');
}
