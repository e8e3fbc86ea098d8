/** Small pieces of text that several rows share. Pure: the language comes in. */
import type { Localizer } from './localizer.ts';

export interface Words extends Localizer {
  /** A number of things, grouped as the language does; never for offsets, which are names. */
  count(value: number): string;
  /** A moment as a time of day. */
  time(at: number): string;
}

/** @param zone as the person has chosen it at the moment */
export function wordsFor(
  l10n: Localizer,
  language: string,
  zone: () => Intl.DateTimeFormatOptions = () => ({}),
): Words {
  const format = new Intl.NumberFormat(language);
  return {
    t: (message, ...values) => l10n.t(message, ...values),
    count: (value) => format.format(value),
    time: (at) => new Date(at).toLocaleTimeString(language, zone()),
  };
}

export function noMajorityText(words: Words): string {
  return words.t('No majority: no leader can be elected');
}

/** Of what was read then, and could not be read since. */
export function asOfText(at: number, words: Words): string {
  return words.t('as of {0}', words.time(at));
}

/** What is known, with the separator the tree uses everywhere. */
export function joined(parts: readonly (string | undefined)[]): string {
  return parts.filter((part) => part !== undefined && part !== '').join(' · ');
}

export function partitionsText(count: number, words: Words): string {
  return count === 1 ? words.t('1 partition') : words.t('{0} partitions', words.count(count));
}

/**
 * Messages that lie between two offsets. Kafka counts none: compaction, transactions and recovery leave offsets without a message, and
 * nothing tells from outside whether they did. Only an empty range is known exactly; the distance is the most there can be.
 */
export function messagesText(distance: number, words: Words): string {
  if (distance === 0) return words.t('0 messages');
  return distance === 1 ? words.t('up to 1 message') : words.t('up to {0} messages', words.count(distance));
}

/** The same for rows, which have no room: their tooltips say that it is the most there can be. */
export function shortMessagesText(distance: number, words: Words): string {
  return distance === 1 ? words.t('1 message') : words.t('{0} messages', words.count(distance));
}

export function membersText(count: number, words: Words): string {
  return count === 1 ? words.t('1 member') : words.t('{0} members', words.count(count));
}

export function list(values: readonly (number | string)[]): string {
  return values.join(', ');
}
