/** Returns whether times are shown in UTC. One setting applies to all views. */

import * as vscode from 'vscode';
import { getPageTimeZone } from '../../base/time/pageTimeZone.ts';
import { toDateText } from '../../base/time/timeText.ts';

/** A single timer until midnight would be late after the computer has slept. */
const dayCheckIntervalMs = 30_000;

export function showsUtc(): boolean {
  return vscode.workspace.getConfiguration('eddy').get('timeZone') === 'utc';
}

/** Returns the time zone option for `Intl.DateTimeFormat`. */
export function timeZoneOptions(): Intl.DateTimeFormatOptions {
  return { timeZone: showsUtc() ? 'UTC' : getPageTimeZone()?.name };
}

/** Calls the listener after midnight, when the times that are shown need their date. */
export function watchDay(listener: () => void): vscode.Disposable {
  let day = toDateText(Date.now(), showsUtc());
  const timer = setInterval(() => {
    const previousDay = day;
    day = toDateText(Date.now(), showsUtc());
    if (day !== previousDay) listener();
  }, dayCheckIntervalMs).unref();
  return { dispose: () => clearInterval(timer) };
}
