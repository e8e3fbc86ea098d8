/**
 * What the connected cluster knows of the topics that are on the screen. It never creates a topic, and asks
 * nothing while no source file that names one is visible.
 */

import * as vscode from 'vscode';
import type { Disposable } from '../../base/disposable.ts';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { LiveCluster } from '../../clusters/live/liveCluster.ts';
import { asOfText, noMajorityText } from '../../sidebar/labels.ts';
import { summarizeTopics, type TopicSummary } from '../../sidebar/topicSummary.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';

export class TopicWatch implements vscode.Disposable {
  readonly #live: LiveCluster;
  readonly #clusters: ClusterAccess;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #subscription: Disposable;
  /** While any topic is wanted. */
  #polling: Disposable | undefined;
  #topics: ReadonlySet<string> = new Set();
  #summaries: ReadonlyMap<string, TopicSummary> | undefined;

  /** Fires after every answer, and when the cluster is another or none. */
  readonly onDidChange = this.#changed.event;

  constructor(live: LiveCluster, clusters: ClusterAccess) {
    this.#live = live;
    this.#clusters = clusters;
    this.#subscription = live.onDidChange(() => this.#update());
  }

  /** The name of the cluster that has answered; undefined while none has. */
  get cluster(): string | undefined {
    return this.#summaries === undefined ? undefined : this.#clusters.current?.service.profile.name;
  }

  /** Why facts are worth less than they seem; undefined while all is well. */
  statusWarning(l10n: FormattingLocalizer): string | undefined {
    const { reading, failure } = this.#live;
    if (reading === undefined) return undefined;
    if (failure !== undefined) return asOfText(reading.at, l10n);
    return reading.withoutMajority ? noMajorityText(l10n) : undefined;
  }

  /** undefined when the cluster has no such topic, or has not answered. */
  getSummary(topic: string): TopicSummary | undefined {
    return this.#summaries?.get(topic);
  }

  /** The topics that somebody looks at from now on. */
  setTopics(topics: ReadonlySet<string>): void {
    const hasNewTopic = [...topics].some((topic) => !this.#topics.has(topic));
    this.#topics = topics;
    if (topics.size === 0) {
      this.#polling?.dispose();
      this.#polling = undefined;
      // Nobody asks any more, so what is known grows old.
      this.#summaries = undefined;
    } else if (this.#polling === undefined) {
      this.#polling = this.#live.watch((all) => all.filter(({ name }) => this.#topics.has(name)));
    } else if (hasNewTopic) {
      void this.#live.now();
    }
  }

  dispose(): void {
    this.#polling?.dispose();
    this.#subscription.dispose();
    this.#changed.dispose();
  }

  #update(): void {
    if (this.#polling === undefined) return;
    const { reading } = this.#live;
    this.#summaries = reading && summarizeTopics(reading);
    this.#changed.fire();
  }
}
