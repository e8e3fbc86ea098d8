/** The results of published files. The editor can publish a file while no dashboard is open. */
import { Emitter } from '../../../base/emitter.ts';
import type { PublishResult } from './publishProtocol.ts';

export const maxHistoryEntries = 100;

export class PublishedFiles {
  #results: readonly PublishResult[] = [];
  readonly #added = new Emitter<PublishResult>();
  readonly onDidAdd = this.#added.event;

  /** The newest result is first. */
  get results(): readonly PublishResult[] {
    return this.#results;
  }

  add(result: PublishResult): void {
    this.#results = [result, ...this.#results].slice(0, maxHistoryEntries);
    this.#added.fire(result);
  }

  clear(): void {
    this.#results = [];
  }
}
