/**
 * The replacements that can wait while another program holds their file. The new contents of each are
 * complete and flushed, in a temporary file.
 */
import { promises } from 'node:fs';
import { rename } from '../../../base/files/retryingFs.ts';
import { isBusyError } from '../../../base/files/retryWhileBusy.ts';

export class PostponedRenames {
  /** The temporary files by their targets. */
  readonly #sources = new Map<string, string>();

  add(source: string, target: string): void {
    this.#sources.set(target, source);
  }

  /** Tries each rename once. */
  async tryAll(): Promise<void> {
    for (const [target, source] of this.#sources) {
      try {
        await promises.rename(source, target);
        this.#sources.delete(target);
      } catch (error) {
        if (!isBusyError(error)) throw error;
      }
    }
  }

  /** Waits for the rename of this file, if it has one. */
  async complete(target: string): Promise<void> {
    const source = this.#sources.get(target);
    if (source !== undefined) await rename(source, target);
    this.#sources.delete(target);
  }
}
