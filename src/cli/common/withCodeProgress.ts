/** Shows the progress of a code scan, if standard error is a terminal. */

import type { ScanProgress } from '../../analysis/workspace/control.ts';
import { formatFileProgress } from '../../services/lint/formatFileProgress.ts';
import { clearProgress, showProgress } from './terminalProgress.ts';

export async function withCodeProgress<Result>(
  scan: (report: (progress: ScanProgress) => void) => Promise<Result>,
): Promise<Result> {
  try {
    return await scan((progress) => showProgress(() => formatFileProgress(progress)));
  } finally {
    clearProgress();
  }
}
