/**
 * Caches the topic names of the connected cluster, for collision and near-duplicate checks, unknown topic
 * warnings and quick picks. It fetches metadata only on demand, and never creates a topic.
 */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import type { TopicInfo } from '../../client/model.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';

const maxAgeMs = 3000;

export class KnownTopics implements vscode.Disposable {
  readonly #live: LiveCluster;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #disposables = new DisposableStore();
  #names: readonly string[] | undefined;

  /** Fires when the set of names or a result of `isDenied` changes. */
  readonly onDidChange = this.#changed.event;

  constructor(live: LiveCluster) {
    this.#live = live;
    this.#disposables.addAll(
      live.onDidChange(() => this.#update()),
      live.deniedTopics.onDidChange(() => this.#changed.fire()),
    );
  }

  /** The last known names, including internal topics. Empty while no cluster is connected. */
  get current(): readonly string[] {
    return this.#names ?? [];
  }

  /**
   * True once the cluster has responded. Until then, a missing name does not mean that the topic does not
   * exist.
   */
  get isLoaded(): boolean {
    return this.#names !== undefined;
  }

  /** Returns true if the name is missing for lack of permission, and undefined until that is known. */
  isDenied(name: string): boolean | undefined {
    return this.#live.deniedTopics.has(name);
  }

  topic(name: string): TopicInfo | undefined {
    return this.#live.cluster?.topics.find((topic) => topic.name === name);
  }

  /**
   * Fetches the names unless they are newer than `maxAgeMs`. `force` always sends a new request, because one
   * that is already in flight may return the state before a change.
   * @returns false if the request has failed, so that the names may be outdated
   */
  async refresh(force = false): Promise<boolean> {
    // On failure, keep the previous names. The Kafka view reports connection errors.
    return await this.#live.refreshTopics(force ? 0 : maxAgeMs).then(
      () => this.isLoaded,
      () => false,
    );
  }

  dispose(): void {
    this.#disposables.dispose();
    this.#changed.dispose();
  }

  #update(): void {
    const names = this.#live.cluster?.topics.map(({ name }) => name);
    if (names?.join('\n') === this.#names?.join('\n')) return;
    this.#names = names;
    this.#changed.fire();
  }
}
