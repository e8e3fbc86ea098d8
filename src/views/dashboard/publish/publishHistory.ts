/** The results of all ways of sending, by cluster. It exists even if no dashboard is open. */
import { Emitter } from '../../../base/async/emitter.ts';
import type { ClusterProfile } from '../../../client/model.ts';
import type { PublishResult } from './publishProtocol.ts';

const maxEntries = 100;

export interface AddedSend {
  readonly profile: ClusterProfile;
  readonly result: PublishResult;
  /** False while a schedule still adds messages to the result. */
  readonly isFinished: boolean;
}

export class PublishHistory {
  readonly #sendsByCluster = new Map<string, readonly PublishResult[]>();
  readonly #changed = new Emitter<AddedSend | undefined>();
  /** Fires with undefined after a list was cleared. */
  readonly onDidChange = this.#changed.event;

  /** The newest result is first. */
  list(clusterId: string): readonly PublishResult[] {
    return this.#sendsByCluster.get(clusterId) ?? [];
  }

  /** Adds a result, or replaces the entry with the same ID. */
  add(profile: ClusterProfile, result: PublishResult, { isFinished = true } = {}): void {
    const clusterId = getChoiceId(profile);
    const sends = this.list(clusterId);
    const index = sends.findIndex(({ id }) => id === result.id);
    const updated = index < 0 ? [result, ...sends].slice(0, maxEntries) : sends.with(index, result);
    this.#sendsByCluster.set(clusterId, updated);
    this.#changed.fire({ profile, result, isFinished });
  }

  clear(clusterId: string): void {
    this.#sendsByCluster.delete(clusterId);
    this.#changed.fire(undefined);
  }
}

/** Returns the cluster's ID in `ClusterChoices`, where an attached cluster also counts as `embedded`. */
export function getChoiceId({ id, isRemote }: ClusterProfile): string {
  return isRemote ? id : 'embedded';
}
