/** Opens the linter's thread for the command line and the MCP server, which share one disk cache. */
import { join } from 'node:path';
import type { LintSetup } from '../../analysis/workspace/control.ts';
import { getUserCacheFolder } from '../../base/files/userCacheFolder.ts';
import { LintThread } from '../threads/lintThread.ts';

interface ScannerOptions extends Pick<LintSetup, 'ownsProcess'> {
  readonly usesCache?: boolean;
}

/** The thread exists only in a build, and starts with the first request. */
export function openScanner({ ownsProcess, usesCache = true }: ScannerOptions = {}): LintThread {
  return new LintThread(join(__dirname, 'lintWorker.cjs'), {
    ownsProcess,
    cacheDirectory: usesCache ? join(process.env.EDDY_CACHE_DIR || getUserCacheFolder(), 'lint') : undefined,
  });
}
