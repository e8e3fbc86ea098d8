/** The time zone of the dashboard: local time or UTC. One setting selects it for all views. */

import { splitTime, type TimeParts } from '../../src/base/time/timeParts.ts';
import { toDateText } from '../../src/base/time/timeText.ts';
import type { Zone } from '../../src/base/time/timeZone.ts';
import { pageLifetime } from '../page/lifetime.ts';

export const isUtc = pageLifetime.signal(false);
const checkedDay = pageLifetime.signal('');
/** A single timer until midnight would be late after the computer has slept. */
const dayCheckIntervalMs = 30_000;

export function getShownZone(): Zone {
  return isUtc.value ? 'utc' : 'process';
}

/** Renders the page again after midnight, when its times need their date. */
export function followDay(): void {
  setInterval(() => {
    checkedDay.value = toDateText(Date.now(), getShownZone());
  }, dayCheckIntervalMs);
}

/** Subscribes the caller to the change of the day. */
export function isToday(at: number): boolean {
  void checkedDay.value;
  return toDateText(at, getShownZone()) === toDateText(Date.now(), getShownZone());
}

export function toTimeParts(at: number): TimeParts {
  return splitTime(at, getShownZone());
}
