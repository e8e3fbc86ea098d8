/**
 * The messages between the linter's thread and its host. Types only: no other file of `lint/` may be imported
 * by `host/` or `ui/`.
 */
import type { FileNames, FolderScanResult, ScanProgress, TextScanResult } from './folderScan.ts';
import type { LocatedName, LocatedUse } from './placedName.ts';

export type {
  FileNames,
  FolderScanResult as FolderNames,
  LocatedName as PlacedName,
  LocatedUse as PlacedUse,
  ScanProgress,
  TextScanResult as TextNames,
};

/** The thread's `workerData`. */
export interface LintSetup {
  /** Without it, results are cached only in memory. */
  readonly cacheDirectory?: string | undefined;
  /** The process runs nothing but the linter, which may then use a second thread and set V8's flags. */
  readonly ownsProcess?: boolean | undefined;
}

/**
 * The host chooses `id`. Every request except `cancel` ends with a `found`, `scanned` or `failed` response
 * with that ID.
 */
export type LintRequest =
  /** Finds the names in a text of the folder while it is being edited. */
  | {
      readonly kind: 'text';
      readonly id: number;
      readonly folder: string;
      readonly path: string;
      readonly text: string;
    }
  /** See `ScanOptions`. */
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
