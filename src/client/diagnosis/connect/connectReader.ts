/** Reads the state of Kafka Connect from a remote cluster. Without a worker group, it sends no request. */

import { errorMessage } from '../../../base/errors.ts';
import { hasElapsed } from '../../../base/time/clock.ts';
import type { ConnectorState, ConnectState } from '../../../cluster/diagnosis/connect/connectState.ts';
import type { ClusterService } from '../../clusterService.ts';
import type { KnownState } from '../knownState.ts';
import type { RemoteState } from '../remoteState.ts';
import type { ConnectGap } from './connectGap.ts';
import { type StatusBudget, StatusTopicReader } from './statusTopicReader.ts';
import { type ConnectScope, WorkerTopicFinder } from './workerTopicFinder.ts';

export interface ConnectReport {
  readonly connect?: ConnectState | undefined;
  readonly connectGaps?: readonly ConnectGap[] | undefined;
}

/** Views can stay open all day, so they read a shared cluster's status topic at most this often. */
const backgroundIntervalMs = 30_000;
/** The limits of one update. */
const maxBackgroundBytes = 128 * 1024;
const maxForegroundBytes = 16 * 1024 * 1024;
/** After a longer pause, compaction may have removed tombstones that were not read. */
const maxPauseMs = 60 * 60_000;

export class ConnectReader {
  readonly #service: ClusterService;
  readonly #finder: WorkerTopicFinder;
  readonly #budget: StatusBudget = { leftBytes: 0 };
  /** Keyed by the topic's ID and name. Before Kafka 2.8, topics have no IDs. */
  #readers = new Map<string, StatusTopicReader>();
  #updatedAt = Number.NEGATIVE_INFINITY;
  #connectors: readonly ConnectorState[] = [];
  #gaps: readonly ConnectGap[] = [];

  constructor(service: ClusterService) {
    this.#service = service;
    this.#finder = new WorkerTopicFinder(service);
  }

  /**
   * Calls must not overlap. An error becomes a gap, so that the other rules still run.
   * @param view if set, the limits for views and the focus apply
   */
  async read(
    { allTopics: topics, details }: Pick<RemoteState, 'allTopics' | 'details'>,
    now: number,
    view?: Pick<KnownState, 'isConnectorInFocus'>,
  ): Promise<ConnectReport> {
    const workerGroups = details.filter(({ protocolType }) => protocolType === 'connect');
    if (workerGroups.length === 0) return {};
    const workerGroupIds = workerGroups.map(({ groupId }) => groupId);
    await this.#updateIfDue({ topics, workerGroupIds, now, isBackground: view !== undefined });
    if (this.#finder.found.size === 0) return { connectGaps: this.#gaps };
    const connect: ConnectState = {
      connectors: this.#connectors.filter((connector) => view?.isConnectorInFocus?.(connector) ?? true),
      workerTopics: [...this.#finder.found].map(([topic, { role }]) => ({ topic, role })),
      hasWorker: workerGroups.some(({ members }) => members.length > 0),
    };
    return { connect, connectGaps: this.#gaps };
  }

  async #updateIfDue(scope: ConnectScope): Promise<void> {
    const { isBackground, now } = scope;
    if (isBackground && !hasElapsed(backgroundIntervalMs, this.#updatedAt, now)) return;
    if (hasElapsed(maxPauseMs, this.#updatedAt, now)) this.#readers.clear();
    this.#updatedAt = now;
    // A large batch can exceed the budget. The next updates then read less.
    const maxBytes = isBackground ? maxBackgroundBytes : maxForegroundBytes;
    this.#budget.leftBytes = Math.min(this.#budget.leftBytes, 0) + maxBytes;
    try {
      await this.#finder.update(scope);
      this.#gaps = [...this.#listSearchGaps(scope), ...(await this.#readStatuses(scope))];
      this.#connectors = [...this.#readers.values()]
        .flatMap(({ connectors }) => connectors)
        .sort((a, b) => (a.name < b.name ? -1 : 1));
    } catch (error) {
      this.#connectors = [];
      this.#gaps = [{ reason: 'failed', message: errorMessage(error) }];
    }
  }

  #listSearchGaps(scope: ConnectScope): readonly ConnectGap[] {
    if (!this.#finder.isMissing('status', scope)) return [];
    return [{ reason: this.#finder.isSearching ? 'searching' : 'notFound' }];
  }

  async #readStatuses(scope: ConnectScope): Promise<readonly ConnectGap[]> {
    const topics = scope.topics.filter(({ name }) => this.#finder.found.get(name)?.role === 'status');
    const offsets = await this.#service.polling.listOffsets(topics.map(({ name }) => name));
    const readers = new Map<string, StatusTopicReader>();
    const gaps: ConnectGap[] = [];
    for (const topic of topics) {
      const key = `${topic.id} ${topic.name}`;
      const reader = this.#readers.get(key) ?? new StatusTopicReader(this.#service);
      readers.set(key, reader);
      await reader.update(topic, offsets, this.#budget);
      if (reader.gap !== undefined) gaps.push({ reason: reader.gap, topic: topic.name });
    }
    this.#readers = readers;
    return gaps;
  }
}
