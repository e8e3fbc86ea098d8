/**
 * Stores the clusters that the user has added. Settings go into `globalState`, and secrets only into the
 * secret storage.
 */

import { hostname } from 'node:os';
import { Emitter } from '../../base/async/emitter.ts';
import type { Localizer } from '../../base/localizer.ts';
import type { SecretStorage, StateStorage } from '../../base/storedData/stateStorage.ts';
import type { ClusterProfile } from '../../client/model.ts';
import {
  buildClusterProfile,
  type ClusterSecrets,
  mergeSecrets,
  type SavedCluster,
  type SecretChanges,
  type SecretField,
} from './savedCluster.ts';
import { windowLocation } from './savedLocation.ts';

const clustersKey = 'eddy.clusters';
const secretKey = (id: string): string => `eddy.cluster.${id}`;

export class RemoteClusters {
  readonly #globalState: StateStorage;
  readonly #secrets: SecretStorage;
  readonly #changed = new Emitter();
  readonly onDidChange = this.#changed.event;
  /** Where this window runs: on the local machine or on a remote host. */
  readonly currentLocation: string;

  /** @param remoteName The value of `vscode.env.remoteName`. */
  constructor(
    { globalState, secrets }: { readonly globalState: StateStorage; readonly secrets: SecretStorage },
    remoteName: string | undefined,
  ) {
    this.currentLocation = windowLocation(remoteName, hostname());
    this.#globalState = globalState;
    this.#secrets = secrets;
  }

  /** The saved clusters, in the order in which they were added. */
  get list(): readonly SavedCluster[] {
    return this.#globalState.get<readonly SavedCluster[]>(clustersKey) ?? [];
  }

  get(id: string): SavedCluster | undefined {
    return this.list.find((saved) => saved.id === id);
  }

  /**
   * Adds the cluster, or replaces the one with the same ID. Secrets that are not in `changes` stay unchanged.
   */
  async save(cluster: SavedCluster, changes: SecretChanges): Promise<void> {
    const saved = { ...cluster, savedIn: this.currentLocation };
    const secrets = mergeSecrets(await this.#readSecrets(saved.id), changes);
    await this.#secrets.store(secretKey(saved.id), JSON.stringify(secrets));
    const { list } = this;
    const exists = list.some(({ id }) => id === saved.id);
    const updatedList = exists
      ? list.map((existing) => (existing.id === saved.id ? saved : existing))
      : [...list, saved];
    await this.#globalState.update(clustersKey, updatedList);
    this.#fireChange();
  }

  async remove(id: string): Promise<void> {
    await this.#secrets.delete(secretKey(id));
    await this.#globalState.update(
      clustersKey,
      this.list.filter((saved) => saved.id !== id),
    );
    this.#fireChange();
  }

  /** Returns the names of the stored secrets, without their values. */
  async storedSecrets(id: string): Promise<ReadonlySet<SecretField>> {
    return new Set(Object.keys(await this.#readSecrets(id)) as SecretField[]);
  }

  async #readSecrets(id: string): Promise<ClusterSecrets> {
    const stored = await this.#secrets.get(secretKey(id));
    return stored === undefined ? {} : (JSON.parse(stored) as ClusterSecrets);
  }

  /** @throws {Error} If a certificate file cannot be read. */
  async loadProfile(
    saved: SavedCluster,
    changes: SecretChanges = {},
    l10n?: Localizer,
  ): Promise<ClusterProfile> {
    const secrets = mergeSecrets(await this.#readSecrets(saved.id), changes);
    return await buildClusterProfile(saved, secrets, l10n);
  }

  #fireChange(): void {
    this.#changed.fire();
  }
}
