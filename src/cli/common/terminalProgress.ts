/** The progress line of a long command. It appears only if standard error is a terminal. */

import { fstatSync } from 'node:fs';
import { ProgressLine } from '../../base/process/progressLine.ts';
import { formatSize } from '../../base/text/formatSize.ts';
import type { ScanProgress } from '../../client/search/scanRequest.ts';

let line: ProgressLine | undefined;

export function showProgress(format: () => string): void {
  const { stderr, env } = process;
  if (!stderr.isTTY || env.TERM === 'dumb') return;
  if (line === undefined) process.once('exit', clearProgress);
  line ??= new ProgressLine((text) => stderr.write(text));
  // A line that wraps cannot be erased.
  line.update(() => format().slice(0, (stderr.columns || 80) - 1));
}

export function clearProgress(): void {
  line?.clear();
}

/** Output to a pipe also hides the line, because the next program probably prints to the same terminal. */
export function hideProgressForOutput(): void {
  if (line === undefined) return;
  if (process.stdout.isTTY || !fstatSync(process.stdout.fd).isFile()) line.postpone();
}

export function formatScanProgress({
  searchedCount,
  totalCount,
  readBytes,
}: Omit<ScanProgress, 'matchCount'>): string {
  return `${formatMessageCount(searchedCount, totalCount)}, ${formatSize(readBytes)}`;
}

/** Returns a text such as `1,200 of 4,800 messages (25%)`. */
export function formatMessageCount(count: number, total?: number): string {
  const noun = (total ?? count) === 1 ? 'message' : 'messages';
  const text = count.toLocaleString('en-US');
  if (!total) return `${text} ${noun}`;
  return `${text} of ${total.toLocaleString('en-US')} ${noun} (${Math.floor((100 * count) / total)}%)`;
}
