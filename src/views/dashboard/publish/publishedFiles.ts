/** The results of published files. The editor can publish a file while no dashboard is open. */
import { Emitter } from '../../../base/emitter.ts';
import type { ClusterProfile } from '../../../client/model.ts';
import type { PublishResult } from './publishProtocol.ts';

export const maxHistoryEntries = 100;

interface PublishedFile {
  readonly profile: ClusterProfile;
  readonly result: PublishResult;
}

/** Returns the cluster's ID in `ClusterChoices`, where an attached cluster also counts as `embedded`. */
export function getChoiceId({ id, isRemote }: ClusterProfile): string {
  return isRemote ? id : 'embedded';
}

export class PublishedFiles {
  readonly #resultsByCluster = new Map<string, readonly PublishResult[]>();
  readonly #added = new Emitter<PublishedFile>();
  readonly onDidAdd = this.#added.event;

  /** The newest result is first. */
  list(clusterId: string): readonly PublishResult[] {
    return this.#resultsByCluster.get(clusterId) ?? [];
  }

  add(profile: ClusterProfile, result: PublishResult): void {
    const clusterId = getChoiceId(profile);
    this.#resultsByCluster.set(clusterId, [result, ...this.list(clusterId)].slice(0, maxHistoryEntries));
    this.#added.fire({ profile, result });
  }

  clear(clusterId: string): void {
    this.#resultsByCluster.delete(clusterId);
  }
}
