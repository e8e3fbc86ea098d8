/** The time zones of the window. One setting selects UTC for all views. */

import * as vscode from 'vscode';
import { toDateText } from '../../base/time/timeText.ts';
import { findTimeZone, getZoneName, type UserZones, type Zone } from '../../base/time/timeZone.ts';

/** A single timer until midnight would be late after the computer has slept. */
const dayCheckIntervalMs = 30_000;

/** An extension host serves one window, so all its views use the zone that the dashboard has reported. */
let windowZone: Zone = 'process';

export const windowZones: UserZones = {
  getLocalZone: () => windowZone,
  getShownZone: () => (showsUtc() ? 'utc' : windowZone),
};

export function setWindowZone(name: string): void {
  windowZone = findTimeZone(name);
}

export function showsUtc(): boolean {
  return vscode.workspace.getConfiguration('eddy').get('timeZone') === 'utc';
}

/** Returns the time zone option for `Intl.DateTimeFormat`. */
export function timeZoneOptions(): Intl.DateTimeFormatOptions {
  const zone = windowZones.getShownZone();
  return { timeZone: zone === 'process' ? undefined : getZoneName(zone) };
}

/** Calls the listener after midnight, when the times that are shown need their date. */
export function watchDay(listener: () => void): vscode.Disposable {
  let day = toDateText(Date.now(), windowZones.getShownZone());
  const timer = setInterval(() => {
    const previousDay = day;
    day = toDateText(Date.now(), windowZones.getShownZone());
    if (day !== previousDay) listener();
  }, dayCheckIntervalMs).unref();
  return { dispose: () => clearInterval(timer) };
}
