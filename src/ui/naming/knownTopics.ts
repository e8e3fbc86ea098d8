/**
 * The topic names of the connected cluster: collisions, near-duplicates, unknown topics and pick lists are
 * answered from here. It never creates a topic, and asks only when somebody wants to know.
 */

import * as vscode from 'vscode';
import type { Disposable } from '../../base/disposable.ts';
import type { TopicInfo } from '../../client/model.ts';
import type { LiveCluster } from '../../clusters/live/liveCluster.ts';

const maxAgeMs = 3000;

export class KnownTopics implements vscode.Disposable {
  readonly #live: LiveCluster;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #subscription: Disposable;
  #names: readonly string[] | undefined;

  /** Fires when the set of names has changed. */
  readonly onDidChange = this.#changed.event;

  constructor(live: LiveCluster) {
    this.#live = live;
    this.#subscription = live.onDidChange(() => this.#update());
  }

  /** The names as last seen, internal topics included; empty while no cluster is connected. */
  get current(): readonly string[] {
    return this.#names ?? [];
  }

  /** True once the connected cluster has answered: only then does an absent name mean an unknown topic. */
  get isLoaded(): boolean {
    return this.#names !== undefined;
  }

  topic(name: string): TopicInfo | undefined {
    return this.#live.cluster?.topics.find((topic) => topic.name === name);
  }

  /**
   * Asks the cluster unless the last answer is younger than three seconds; a failure keeps the last names.
   * `force` asks after this moment: a question already under way may be answered from before a change.
   */
  async refresh(force = false): Promise<void> {
    // The explorer tells that a cluster does not answer; here the names simply stay as they were.
    await this.#live.refreshTopics(force ? 0 : maxAgeMs).catch(() => undefined);
  }

  dispose(): void {
    this.#subscription.dispose();
    this.#changed.dispose();
  }

  #update(): void {
    const names = this.#live.cluster?.topics.map(({ name }) => name);
    if (names?.join('\n') === this.#names?.join('\n')) return;
    this.#names = names;
    this.#changed.fire();
  }
}
