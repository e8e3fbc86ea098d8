/**
 * Polls the connected cluster for the topics that visible source files refer to. It never creates a topic,
 * and sends no requests while no such file is visible.
 */

import * as vscode from 'vscode';
import type { Disposable } from '../../base/async/disposable.ts';
import { ChangeDetector } from '../../base/changeDetector.ts';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { listViewInputs } from '../../services/clusters/live/listViewInputs.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { LiveFlow } from '../../views/dashboard/flow/liveFlow.ts';
import { asOfText, noMajorityText } from '../../views/sidebar/labels.ts';
import {
  findStaleTime,
  getTopicDemand,
  summarizeTopics,
  type TopicSummary,
} from '../../views/sidebar/topicSummary.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import { timeZoneOptions } from '../common/timeZone.ts';

export class TopicWatch implements vscode.Disposable {
  readonly #live: LiveCluster;
  readonly #clusters: ClusterAccess;
  readonly #flow: LiveFlow;
  readonly #inputs = new ChangeDetector();
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #subscription: Disposable;
  /** Set while at least one topic is watched. */
  #polling: Disposable | undefined;
  #topics: ReadonlySet<string> = new Set();
  #summaries: ReadonlyMap<string, TopicSummary> | undefined;

  /** Fires after a poll that can change a lens, and when the connection changes or closes. */
  readonly onDidChange = this.#changed.event;

  constructor(live: LiveCluster, clusters: ClusterAccess, flow: LiveFlow) {
    this.#flow = flow;
    this.#live = live;
    this.#clusters = clusters;
    this.#subscription = live.onDidChange(() => this.#update());
  }

  /** The name of the cluster. Undefined until its first response. */
  get cluster(): string | undefined {
    return this.#summaries === undefined ? undefined : this.#clusters.current?.service.profile.name;
  }

  /** Returns a warning if the data is outdated or the controller quorum has no majority. */
  statusWarning(topic: string, l10n: FormattingLocalizer): string | undefined {
    const { snapshot, failure } = this.#live;
    if (snapshot === undefined) return undefined;
    if (failure !== undefined) return asOfText(snapshot.at, l10n);
    if (snapshot.withoutMajority) return noMajorityText(l10n);
    const staleAt = findStaleTime(snapshot, topic, this.getSummary(topic));
    return staleAt === undefined ? undefined : asOfText(staleAt, l10n);
  }

  /** Returns undefined if the topic does not exist or the cluster has not responded yet. */
  getSummary(topic: string): TopicSummary | undefined {
    return this.#summaries?.get(topic);
  }

  /** Returns true if the topic has no summary for lack of permission, and undefined until that is known. */
  isDenied(topic: string): boolean | undefined {
    return this.#live.deniedTopics.has(topic);
  }

  /** Replaces the set of watched topics. */
  setTopics(topics: ReadonlySet<string>): void {
    const hasNewTopic = [...topics].some((topic) => !this.#topics.has(topic));
    this.#topics = topics;
    if (topics.size === 0) {
      this.#polling?.dispose();
      this.#polling = undefined;
      // Without polling, the summaries would become outdated.
      this.#summaries = undefined;
      this.#inputs.reset();
    } else if (this.#polling === undefined) {
      this.#polling = this.#live.watch((all, groups) => getTopicDemand(this.#topics, all, groups));
    } else if (hasNewTopic) {
      void this.#live.updateDemand();
    }
  }

  dispose(): void {
    this.#polling?.dispose();
    this.#subscription.dispose();
    this.#changed.dispose();
  }

  /** `DeniedTopics` checks a name only while a view queries it after each poll. */
  #listDenials(): readonly (boolean | undefined)[] {
    const { snapshot } = this.#live;
    if (snapshot === undefined) return [];
    const existing = new Set(snapshot.cluster.topics.map(({ name }) => name));
    return [...this.#topics].filter((topic) => !existing.has(topic)).map((topic) => this.isDenied(topic));
  }

  #update(): void {
    if (this.#polling === undefined) return;
    const { snapshot, failure } = this.#live;
    const graceClock = this.#flow.isInGrace ? snapshot?.at : undefined;
    const inputs = [
      listViewInputs(snapshot, failure),
      this.#listDenials(),
      graceClock,
      timeZoneOptions().timeZone,
    ];
    if (!this.#inputs.update(inputs)) return;
    this.#summaries = snapshot && summarizeTopics(snapshot);
    this.#changed.fire();
  }
}
