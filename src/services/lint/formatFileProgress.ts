/** The progress line of a code scan in a terminal. */
import type { ScanProgress } from '../../analysis/workspace/control.ts';

export function formatFileProgress({ finished, total }: ScanProgress): string {
  const count = [finished, total].flatMap((number) => number?.toLocaleString('en') ?? []).join(' of ');
  return `Searching for topic names: ${count} files`;
}
