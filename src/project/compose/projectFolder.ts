/**
 * Read access for the importer. It is limited in size and never leaves the project, not even through links.
 */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { isAbsolute, relative, resolve, sep } from 'node:path';

const maxFileBytes = 1024 * 1024;
const maxTotalBytes = 32 * maxFileBytes;
const maxReads = 1_000;

/** The Compose file cannot be imported. Messages contain no file content, which could be a secret. */
export class ComposeError extends Error {}

export class ProjectFolder {
  readonly root: string;
  #reads = 0;
  #totalBytes = 0;

  constructor(root: string) {
    this.root = resolve(root);
  }

  /** Returns the path relative to the project, with forward slashes. */
  relative(path: string): string {
    return relative(this.root, resolve(this.root, path)).replaceAll(sep, '/');
  }

  /** @throws {ComposeError} */
  read(path: string): string {
    const fail = (reason: string) => new ComposeError(`${this.relative(path)} ${reason}.`);
    const absolutePath = resolve(this.root, path);
    if (++this.#reads > maxReads) throw fail(`exceeds the limit of ${maxReads} files`);
    if (!existsSync(absolutePath)) throw fail('does not exist');
    const inside = relative(realpathSync(this.root), realpathSync(absolutePath));
    if (isAbsolute(inside) || inside.split(sep)[0] === '..') throw fail('is outside the project folder');
    const stats = statSync(absolutePath);
    if (!stats.isFile()) throw fail('is not a file');
    if (stats.size > maxFileBytes) throw fail('is larger than 1 MiB');
    this.#totalBytes += stats.size;
    if (this.#totalBytes > maxTotalBytes) throw fail('exceeds the limit of 32 MiB for all files');
    return readFileSync(absolutePath, 'utf8')
      .replace(/^\uFEFF/, '')
      .replaceAll('\r\n', '\n');
  }

  /** Reads a file that the import can do without. If that fails, the reason is added to `notes`. */
  tryRead(path: string, notes: Set<string>): string | undefined {
    try {
      return this.read(path);
    } catch (error) {
      notes.add(error instanceof ComposeError ? error.message : `${this.relative(path)} cannot be read.`);
      return undefined;
    }
  }
}
