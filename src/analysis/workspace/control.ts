/**
 * The messages between the linter's thread and the thread that starts it. This file contains only types, so
 * the code outside the thread may import it.
 */
import type { CodeLocation, TopicPayloads } from '../../formats/messages/shape/declaredPayload.ts';
import type { LocatedName, LocatedUse } from './analysis/locatedName.ts';
import type { FolderScanResult, ScanProgress, TextScanResult } from './folderScan.ts';
import type { FileNames } from './linker/linkFolder.ts';
import type { TypeIdQuery, TypeIdRejection } from './model/typeIdCheck.ts';

export type {
  CodeLocation,
  FileNames,
  FolderScanResult,
  LocatedName,
  LocatedUse,
  ScanProgress,
  TextScanResult,
  TopicPayloads,
  TypeIdQuery,
  TypeIdRejection,
};

export type TypeIdCheck = (query: TypeIdQuery) => Promise<TypeIdRejection | undefined>;

/** The thread's `workerData`. */
export interface LintSetup {
  /** The directory of the disk cache. If it is undefined, results are cached only in memory. */
  readonly cacheDirectory?: string | undefined;
  /** True if the process runs only the linter. The linter may then start a second thread and set V8 flags. */
  readonly ownsProcess?: boolean | undefined;
}

/**
 * The sender chooses `id`. Every request except `cancel` ends with one response with that ID, other than
 * `progress`.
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
      readonly encoding: string | undefined;
    }
  /** Reads the message types at the uses of a topic. See `FolderScan.findTopicPayloads`. */
  | {
      readonly kind: 'payloads';
      readonly id: number;
      readonly folder: string;
      readonly topic: string;
      readonly preferred: CodeLocation | undefined;
      readonly excluded: readonly string[];
      readonly encoding: string | undefined;
    }
  | {
      readonly kind: 'typeId';
      readonly id: number;
      readonly folder: string;
      readonly query: TypeIdQuery;
      readonly excluded: readonly string[];
      readonly encoding: string | undefined;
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
  | { readonly kind: 'payloads'; readonly id: number; readonly result: TopicPayloads }
  | { readonly kind: 'typeId'; readonly id: number; readonly result: TypeIdRejection | undefined }
  | { readonly kind: 'failed'; readonly id: number; readonly reason: string };
