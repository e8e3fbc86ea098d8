/** The last input of the Timestamp field. The draft stores an absolute time, as a PRODUCER block does. */
import * as l10n from '@vscode/l10n';
import { findTimeProblem } from '../../src/base/time/pastedTime.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { toDraftTimestamp } from './toDraftTimestamp.ts';

const typed = pageLifetime.variable({ text: '', timestamp: '' });

/** Returns the timestamp for the draft. */
export function recordTypedTime(text: string): string {
  typed.value = { text, timestamp: toDraftTimestamp(text.trim(), Date.now()) };
  return typed.value.timestamp;
}

export function isTypedTime(timestamp: string): boolean {
  return timestamp !== '' && typed.value.timestamp === timestamp;
}

/** Restores the absolute time, because a text such as `10m` has another meaning after a reload. */
export function restoreTypedTime(timestamp: string): void {
  typed.value = { text: timestamp, timestamp };
}

export function getTimestampText(timestamp: string): string {
  return typed.value.timestamp === timestamp ? typed.value.text : timestamp;
}

/** Ignores a timestamp that the user has not typed, because it is valid in the file that it comes from. */
export function findTypedTimeProblem(timestamp: string): string | undefined {
  return isTypedTime(timestamp) ? findTimeProblem(timestamp)?.(l10n) : undefined;
}
