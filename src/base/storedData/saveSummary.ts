/**
 * A small file that describes the saved data in its directory. The brokers write it, and the editor shows it
 * while the cluster is stopped. It also decides whether the cluster resumes. The data never depends on it.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readFile, rmSync } from '../files/retryingFs.ts';
import { retryWhileBusySync } from '../files/retryWhileBusy.ts';

export interface SaveSummary {
  readonly savedAtMs: number;
  /** `stop` is a command of the user, and `close` ends the window. */
  readonly cause: 'stop' | 'close';
  /** Unknown if a broker was unavailable. */
  readonly counts?: { readonly topics: number; readonly messages: number } | undefined;
}

const fileName = '.summary.json';

/** Returns undefined if the file is missing or damaged. */
export async function readSaveSummary(directory: string): Promise<SaveSummary | undefined> {
  try {
    const summary = JSON.parse(await readFile(join(directory, fileName), 'utf8'));
    return Number.isFinite(summary.savedAtMs) ? summary : undefined;
  } catch {
    return undefined;
  }
}

/** @param summary undefined removes the file */
export function writeSaveSummary(directory: string, summary: SaveSummary | undefined): void {
  const path = join(directory, fileName);
  try {
    if (summary === undefined) rmSync(path, { force: true });
    else retryWhileBusySync(() => writeFileSync(path, JSON.stringify(summary)));
  } catch {
    // Without the file, the editor shows the saved data without counts.
  }
}
