/** The input and the result of `planRename`. */
import type { FileNames, FolderScanResult, LocatedUse } from '../../analysis/workspace/control.ts';

/** The new names by old name. */
export type Renames = ReadonlyMap<string, string>;

export interface RenameFile {
  /** The absolute path of the folder. */
  readonly root: string;
  /** The path relative to `root`, with forward slashes. */
  readonly path: string;
}

export interface RenameText extends RenameFile {
  readonly text: string;
  /** True if Git ignores the file. It may contain passwords, so its text must not be displayed. */
  readonly isIgnored: boolean;
}

/** The linter's results for one folder. */
export interface RenameFolder {
  readonly root: string;
  readonly files: readonly FileNames[];
  readonly uses: readonly LocatedUse[];
  readonly skipped: FolderScanResult['skipped'];
}

export interface RenameInput<File extends RenameText = RenameText> {
  readonly renames: Renames;
  readonly folders: readonly RenameFolder[];
  /** All files that contain one of the texts from `listSearchTerms`. */
  readonly texts: readonly File[];
  readonly unsearched: readonly RenameFile[];
}

export interface RenamePlace extends RenameFile {
  /** The zero-based line. */
  readonly line: number;
}

export interface RenameEdit<File extends RenameText = RenameText> {
  readonly file: File;
  /** The start of `oldName` in the file's text, in UTF-16 code units. */
  readonly offset: number;
  /** The line and the column are zero-based. */
  readonly line: number;
  readonly column: number;
  readonly oldName: string;
  readonly newName: string;
}

export type RenameDoubt =
  /** The linter did not recognize this text as a topic name. */
  | { readonly kind: 'text' }
  /** The text is a part of a longer name, such as `orders-group`. */
  | { readonly kind: 'partial' }
  | { readonly kind: 'ignored' }
  /** A constant with this topic name has another use, such as the name of a table. */
  | { readonly kind: 'sharedConstant'; readonly constant: string; readonly use: RenamePlace };

export interface DoubtfulEdit<File extends RenameText = RenameText> extends RenameEdit<File> {
  readonly doubt: RenameDoubt;
}

/** A place that may still use an old name, and that no replacement can fix. */
export type RenameWarning =
  | (RenamePlace & { readonly kind: 'built'; readonly name: string })
  /** Another topic, whose name is built from `oldName`. */
  | (RenamePlace & { readonly kind: 'dependent'; readonly name: string; readonly oldName: string })
  | (RenamePlace & { readonly kind: 'pattern'; readonly name: string; readonly newName: string })
  | (RenamePlace & { readonly kind: 'unknownTopic' })
  | (RenameFile & { readonly kind: 'unsearched' | 'unanalyzed' });

/** The edits are ordered by file and offset, and do not overlap. */
export interface RenamePlan<File extends RenameText = RenameText> {
  /** The requested renames, and those of their retry and dead-letter topics. */
  readonly renames: Renames;
  readonly certain: readonly RenameEdit<File>[];
  readonly doubtful: readonly DoubtfulEdit<File>[];
  readonly warnings: readonly RenameWarning[];
}

/** Identifies a file, even if nested folders list it with different relative paths. */
export function toFileKey({ root, path }: RenameFile): string {
  return `${root.replaceAll('\\', '/')}/${path}`;
}

export function toPlaceKey(place: RenamePlace): string {
  return `${toFileKey(place)}:${place.line}`;
}
