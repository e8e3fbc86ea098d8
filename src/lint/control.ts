/**
 * The messages between the linter's thread and the thread that starts it. This file contains only types, and
 * is the only file of `lint/` that `host/` and `ui/` may import.
 */
import type { FileNames, FolderScanResult, ScanProgress, TextScanResult } from './folderScan.ts';
import type { LocatedName, LocatedUse } from './locatedName.ts';

export type { FileNames, FolderScanResult, LocatedName, LocatedUse, ScanProgress, TextScanResult };

/** The thread's `workerData`. */
export interface LintSetup {
  /** The directory of the disk cache. If it is undefined, results are cached only in memory. */
  readonly cacheDirectory?: string | undefined;
  /** True if the process runs only the linter. The linter may then start a second thread and set V8 flags. */
  readonly ownsProcess?: boolean | undefined;
}

/**
 * The sender chooses `id`. Every request except `cancel` ends with a `found`, `scanned` or `failed` response
 * with that ID.
 */
export type LintRequest =
  /** Finds the names in the unsaved text of a file in the folder. */
  | {
      readonly kind: 'text';
      readonly id: number;
      readonly folder: string;
      readonly path: string;
      readonly text: string;
    }
  /** Scans a folder. See `ScanOptions`. */
  | {
      readonly kind: 'scan';
      readonly id: number;
      readonly folder: string;
      readonly paths: readonly string[] | undefined;
      readonly excluded: readonly string[];
    }
  | { readonly kind: 'cancel'; readonly id: number };

export type LintResponse =
  | { readonly kind: 'found'; readonly id: number; readonly result: TextScanResult }
  | {
      readonly kind: 'progress';
      readonly id: number;
      readonly folder: string;
      readonly progress: ScanProgress;
    }
  | { readonly kind: 'scanned'; readonly id: number; readonly result: FolderScanResult }
  | { readonly kind: 'failed'; readonly id: number; readonly reason: string };
