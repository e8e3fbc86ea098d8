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
  /** All files, whatever they contain. */
  readonly listed?: readonly RenameFile[];
  readonly outsideClients?: readonly OutsideClient[];
}

/** A group or publisher of the cluster that belongs to no service of the workspace. */
export interface OutsideClient {
  readonly id: string;
  readonly topic: string;
}

/** A topic that another repository probably uses too. */
export interface OtherEnd {
  readonly name: string;
  /** The name, and those of its retry and dead-letter topics. */
  readonly family: readonly string[];
  /** Undefined if only `clientIds` shows the other end. */
  readonly missing: 'publisher' | 'reader' | 'both' | undefined;
  readonly clientIds: readonly string[];
}

/** Replaces text within one line. The new text can have several lines. */
export interface TextReplacement {
  readonly offset: number;
  readonly line: number;
  readonly column: number;
  readonly oldText: string;
  readonly newText: string;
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
  /** Set if the new name cannot simply replace the old one. */
  readonly replacements?: readonly TextReplacement[];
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
  /** True in comments and documentation. */
  readonly isProse: boolean;
}

/** A place that may still use an old name, and that no replacement can fix. */
export type RenameWarning =
  | (RenamePlace & { readonly kind: 'built' | 'migration' | 'sink' | 'key'; readonly name: string })
  /** Another topic, whose name is built from `oldName`. */
  | (RenamePlace & { readonly kind: 'dependent'; readonly name: string; readonly oldName: string })
  | (RenamePlace & {
      readonly kind: 'pattern' | 'resourceName';
      readonly name: string;
      readonly newName: string;
    })
  | (RenamePlace & { readonly kind: 'unknownTopic' })
  | (RenameFile & { readonly kind: 'fileName'; readonly name: string })
  | (RenameFile & { readonly kind: 'unsearched' | 'unanalyzed' });

/** The edits are ordered by file and offset, and do not overlap. */
export interface RenamePlan<File extends RenameText = RenameText> {
  /** The requested renames, and those of their retry and dead-letter topics. */
  readonly renames: Renames;
  readonly certain: readonly RenameEdit<File>[];
  readonly doubtful: readonly DoubtfulEdit<File>[];
  readonly warnings: readonly RenameWarning[];
  /** The tables, indexes and files that may be named after a topic, and undecodable source files. */
  readonly sideEffects: readonly RenameWarning[];
  /** The object keys and enum constants that have an old name, with the likely uses first. */
  readonly keys: readonly RenameWarning[];
  readonly otherEnds: readonly OtherEnd[];
}

/** Identifies a file, even if nested folders list it with different relative paths. */
export function toFileKey({ root, path }: RenameFile): string {
  return `${root.replaceAll('\\', '/')}/${path}`;
}

export function toPlaceKey(place: RenamePlace): string {
  return `${toFileKey(place)}:${place.line}`;
}

/** Returns the replacements for the edits of one file, ordered by offset. */
export function listReplacements(edits: readonly RenameEdit[]): readonly TextReplacement[] {
  return edits
    .flatMap(
      ({ replacements, offset, line, column, oldName, newName }) =>
        replacements ?? [{ offset, line, column, oldText: oldName, newText: newName }],
    )
    .sort((a, b) => a.offset - b.offset);
}

/** Returns the text on each side of the old name, within its line. */
export function readSurroundings(
  { file, offset, column, oldName }: RenameEdit,
  maxLength = 200,
): { readonly before: string; readonly after: string } {
  const end = offset + oldName.length;
  const [after = ''] = file.text.slice(end, end + maxLength).split(/[\r\n]/);
  return { before: file.text.slice(offset - Math.min(column, maxLength), offset), after };
}
