/**
 * Read access for the importer. It is limited in size and never leaves the project, not even through links.
 */

import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import { containsPath } from '../../../base/files/containsPath.ts';
import { englishLocalizer, type LocalizableText, type Localizer } from '../../../base/localizer.ts';
import { decodeText } from '../../../base/text/decodeText.ts';

const maxFileBytes = 1024 * 1024;
const maxTotalBytes = 32 * maxFileBytes;
/** Each of 500 services can have a Dockerfile, several env files and scripts. */
const maxReads = 10_000;

/** The Compose file cannot be imported. Messages contain no file content, which could be a secret. */
export class ComposeError extends Error {
  readonly text: LocalizableText;

  constructor(text: LocalizableText, l10n: Localizer = englishLocalizer) {
    super(text(l10n));
    this.text = text;
  }
}

/** The settings that were not imported or need a check. Equal texts are merged after their translation. */
export type ImportNotes = Set<LocalizableText>;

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

  hasFile(path: string): boolean {
    const absolutePath = resolve(this.root, path);
    return existsSync(absolutePath) && statSync(absolutePath).isFile();
  }

  /** @throws {ComposeError} */
  read(path: string): string {
    const name = this.relative(path);
    const absolutePath = resolve(this.root, path);
    if (++this.#reads > maxReads)
      throw new ComposeError((l10n) => l10n.t('{0} exceeds the limit of {1} files.', name, maxReads));
    if (!existsSync(absolutePath)) throw new ComposeError((l10n) => l10n.t('{0} does not exist.', name));
    if (!containsPath(realpathSync(this.root), realpathSync(absolutePath)))
      throw new ComposeError((l10n) => l10n.t('{0} is outside the project folder.', name));
    const stats = statSync(absolutePath);
    if (!stats.isFile()) throw new ComposeError((l10n) => l10n.t('{0} is not a file.', name));
    if (stats.size > maxFileBytes)
      throw new ComposeError((l10n) => l10n.t('{0} is larger than 1 MiB.', name));
    this.#totalBytes += stats.size;
    if (this.#totalBytes > maxTotalBytes)
      throw new ComposeError((l10n) => l10n.t('{0} exceeds the limit of 32 MiB for all files.', name));
    const decoded = decodeText(readFileSync(absolutePath));
    if (decoded === undefined)
      throw new ComposeError((l10n) => l10n.t('{0} is not a text file. Save it as text in UTF-8.', name));
    return decoded.text.replaceAll('\r\n', '\n');
  }

  /** Reads a file that the import can do without. If that fails, the reason is added to `notes`. */
  tryRead(path: string, notes: ImportNotes): string | undefined {
    try {
      return this.read(path);
    } catch (error) {
      notes.add(
        error instanceof ComposeError
          ? error.text
          : (l10n) => l10n.t('{0} cannot be read.', this.relative(path)),
      );
      return undefined;
    }
  }
}
