/** The publish history of one dashboard, by cluster: the sends of its form, and all published files. */
import type { Disposable } from '../../../base/disposable.ts';
import type { ClusterProfile } from '../../../client/model.ts';
import { getChoiceId, maxHistoryEntries, type PublishedFiles } from './publishedFiles.ts';
import type { PublishResult } from './publishProtocol.ts';

export class PublishHistory implements Disposable {
  readonly #files: PublishedFiles;
  readonly #subscription: Disposable;
  readonly #sendsByCluster = new Map<string, readonly PublishResult[]>();

  constructor(files: PublishedFiles, onFile: (id: string) => void) {
    this.#files = files;
    this.#subscription = files.onDidAdd(({ profile, result }) => {
      this.add(profile, result);
      onFile(result.id);
    });
  }

  /** The newest result is first. */
  list(clusterId: string): readonly PublishResult[] {
    return this.#sendsByCluster.get(clusterId) ?? this.#files.list(clusterId);
  }

  /** Adds a result, or replaces the entry with the same ID. */
  add(profile: ClusterProfile, send: PublishResult): void {
    const clusterId = getChoiceId(profile);
    const sends = this.list(clusterId);
    const updated = sends.some(({ id }) => id === send.id)
      ? sends.map((entry) => (entry.id === send.id ? send : entry))
      : [send, ...sends].slice(0, maxHistoryEntries);
    this.#sendsByCluster.set(clusterId, updated);
  }

  clear(clusterId: string): void {
    this.#sendsByCluster.delete(clusterId);
    this.#files.clear(clusterId);
  }

  dispose(): void {
    this.#subscription.dispose();
  }
}
