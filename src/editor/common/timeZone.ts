/** Returns whether times are shown in UTC. One setting applies to all views. */
import * as vscode from 'vscode';

export function showsUtc(): boolean {
  return vscode.workspace.getConfiguration('eddy').get('timeZone') === 'utc';
}

/** Returns the time zone option for `Intl.DateTimeFormat`. */
export function timeZoneOptions(): Intl.DateTimeFormatOptions {
  return showsUtc() ? { timeZone: 'UTC' } : {};
}
