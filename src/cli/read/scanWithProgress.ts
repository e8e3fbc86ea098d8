/** Runs the scanner for `read`, and reports its progress on a terminal and after Ctrl+C. */
import type { ReadService } from '../../client/consume/readPlan.ts';
import { scanRanges } from '../../client/search/scanRanges.ts';
import type { ScanProgress, ScanRequest, ScanResult } from '../../client/search/scanRequest.ts';
import { printError } from '../common/output.ts';
import { clearProgress, formatScanProgress, showProgress } from '../common/terminalProgress.ts';

export async function scanWithProgress(service: ReadService, request: ScanRequest): Promise<ScanResult> {
  let latest: ScanProgress | undefined;
  const onProgress = (progress: ScanProgress): void => {
    latest = progress;
    showProgress(() => `read ${formatScanProgress(progress)}`);
  };
  // The scan may be waiting for a full pipe, so the process ends without it.
  const onInterrupt = (): void => {
    if (latest !== undefined) printError(`interrupted after at least ${formatScanProgress(latest)}`);
    if (process.platform === 'win32') process.exit(130);
    // A shell ends its loop only if the signal has ended the command.
    process.kill(process.pid, 'SIGINT');
  };
  process.once('SIGINT', onInterrupt);
  try {
    return await scanRanges(service, { ...request, onProgress });
  } finally {
    process.off('SIGINT', onInterrupt);
    clearProgress();
  }
}
