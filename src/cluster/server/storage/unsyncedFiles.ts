/**
 * Tracks the files and directories that have changed since the last flush. Files are grouped by directory,
 * because there can be tens of thousands of files, and deleting a log removes a whole directory.
 */
import { basename, dirname, join } from 'node:path/posix';

export class UnsyncedFiles {
  /** File names by directory. */
  readonly #files = new Map<string, Set<string>>();
  readonly #directories = new Set<string>();

  get files(): readonly string[] {
    return [...this.#files.keys()].flatMap((directory) => this.filesIn(directory));
  }

  get directories(): readonly string[] {
    return [...this.#directories];
  }

  filesIn(directory: string): readonly string[] {
    return [...(this.#files.get(directory) ?? [])].map((name) => join(directory, name));
  }

  hasDirectory(path: string): boolean {
    return this.#directories.has(path);
  }

  fileChanged(path: string): void {
    const directory = dirname(path);
    const names = this.#files.get(directory);
    if (names === undefined) this.#files.set(directory, new Set([basename(path)]));
    else names.add(basename(path));
  }

  directoryChanged(path: string): void {
    this.#directories.add(path);
  }

  /** Stops tracking a file or directory that was flushed or deleted. */
  remove(path: string): void {
    this.#files.get(dirname(path))?.delete(basename(path));
    this.#files.delete(path);
    this.#directories.delete(path);
  }

  /** Moves the pending flushes from the old path to the new one. */
  renamed(path: string, to: string): void {
    const filesInDirectory = this.#files.get(path);
    const isFile = this.#files.get(dirname(path))?.has(basename(path)) === true;
    const hasChanged = this.#directories.has(path);
    this.remove(path);
    if (filesInDirectory !== undefined) this.#files.set(to, filesInDirectory);
    if (isFile) this.fileChanged(to);
    if (hasChanged) this.directoryChanged(to);
    this.directoryChanged(dirname(path));
    this.directoryChanged(dirname(to));
  }

  clear(): void {
    this.#files.clear();
    this.#directories.clear();
  }
}
