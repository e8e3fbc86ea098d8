/**
 * Caches the analysis of each file. An analysis depends only on the file's content, its context (the
 * information from other files), and the files that it refers to. It is reused if all three are unchanged.
 */
import type { FileAnalysis } from './fileAnalysis.ts';
import type { FolderPrograms } from './folderPrograms.ts';
import type { SourceFile } from './sourceFile.ts';

export interface CachedAnalysis {
  readonly contextKey: string;
  /** A hash of the dependencies in `analysis.dependencies`. It changes when any of them changes. */
  readonly fingerprint: string;
  readonly analysis: FileAnalysis;
}

/**
 * The cache for one scan. Its entries are stored in each file's `FileRecord`, which is replaced when the
 * file's content changes.
 */
export class AnalysisCache {
  readonly #programs: FolderPrograms;
  /**
   * The entries that this scan has used. A file may have several entries, because it is analysed again
   * whenever its context grows. All of them are kept, because the next scan goes through the same sequence of
   * contexts.
   */
  readonly #used = new Set<CachedAnalysis>();
  readonly #added = new Set<CachedAnalysis>();

  constructor(programs: FolderPrograms) {
    this.#programs = programs;
  }

  get({ record }: SourceFile, contextKey: string): FileAnalysis | undefined {
    const cached = record.analyses.find(
      (entry) =>
        entry.contextKey === contextKey &&
        entry.fingerprint === this.#programs.fingerprint(entry.analysis.dependencies),
    );
    if (cached !== undefined) this.#used.add(cached);
    return cached?.analysis;
  }

  set({ record }: SourceFile, contextKey: string, analysis: FileAnalysis): void {
    const entry = { contextKey, fingerprint: this.#programs.fingerprint(analysis.dependencies), analysis };
    record.analyses = [...record.analyses, entry];
    this.#used.add(entry);
    this.#added.add(entry);
  }

  /** Removes the entries that this scan did not use. */
  prune(files: readonly SourceFile[]): void {
    retainEntries(files, (entry) => this.#used.has(entry));
  }

  /**
   * If any file changed during the scan, removes all entries that this scan added. Such an entry may have
   * been computed from newer content than its fingerprint describes.
   */
  discardUnreliable(files: readonly SourceFile[]): void {
    if (files.some(({ hasChanged }) => hasChanged)) retainEntries(files, (entry) => !this.#added.has(entry));
  }
}

function retainEntries(files: readonly SourceFile[], shouldRetain: (entry: CachedAnalysis) => boolean): void {
  for (const { record } of files) record.analyses = record.analyses.filter(shouldRetain);
}
