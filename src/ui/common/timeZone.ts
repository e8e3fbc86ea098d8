/** Whether a person wants to see times in UTC: one setting, for all views. */
import * as vscode from 'vscode';

export function showsUtc(): boolean {
  return vscode.workspace.getConfiguration('eddy').get('timeZone') === 'utc';
}

/** For what `Intl` writes. */
export function timeZoneOptions(): Intl.DateTimeFormatOptions {
  return showsUtc() ? { timeZone: 'UTC' } : {};
}
