/** The parsed files of a scanned folder, and the cached results of lookups between them. */
import type { Expression, Program } from '../program.ts';
import type { ImportContext, OutlineIndex } from './imports.ts';
import type { SymbolTable } from './symbolTable.ts';

export interface ParsedFile {
  readonly importContext: ImportContext;
  readonly program: Program;
  readonly scopes: SymbolTable;
  /** The length of the parsed text. For a long file, this is the length of the excerpt. */
  readonly parsedLength: number;
}

/** The other files of the scanned folder. */
export interface Project {
  readonly outlines: OutlineIndex;
  /** Returns undefined for a file that cannot be read or parsed. */
  read(path: string): ParsedFile | undefined;
  /** The cache of resolved expressions, shared by all analyses of one scan. */
  readonly resolutions: Map<string, Resolution>;
}

export interface Resolution {
  readonly values: readonly Expression[];
  /** See `ExternalLookup.dependencies`. */
  readonly dependencies: ReadonlySet<string>;
  /** True if some values are missing because the analysis reached a limit. */
  readonly isPartial: boolean;
}
