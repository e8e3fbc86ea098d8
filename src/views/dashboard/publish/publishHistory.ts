/** The publish history of one dashboard: the sends of its form, and all published files. */
import type { Disposable } from '../../../base/disposable.ts';
import { maxHistoryEntries, type PublishedFiles } from './publishedFiles.ts';
import type { PublishResult } from './publishProtocol.ts';

export class PublishHistory implements Disposable {
  readonly #files: PublishedFiles;
  readonly #subscription: Disposable;
  /** The newest result is first. */
  sends: readonly PublishResult[];

  constructor(files: PublishedFiles, onFile: (id: string) => void) {
    this.#files = files;
    this.sends = files.results;
    this.#subscription = files.onDidAdd((result) => {
      this.add(result);
      onFile(result.id);
    });
  }

  /** Adds a result, or replaces the entry with the same ID. */
  add(send: PublishResult): void {
    this.sends = this.sends.some(({ id }) => id === send.id)
      ? this.sends.map((entry) => (entry.id === send.id ? send : entry))
      : [send, ...this.sends].slice(0, maxHistoryEntries);
  }

  clear(): void {
    this.sends = [];
    this.#files.clear();
  }

  dispose(): void {
    this.#subscription.dispose();
  }
}
