/**
 * Runs the query of the Messages view. Owns the reader and its store, and follows the metadata: it waits for
 * missing topics, adds new ones that match, and starts again if a topic was recreated.
 */

import { TaskQueue } from '../../../base/async/taskQueue.ts';
import { toPartitionKey } from '../../../base/kafka/topicPartition.ts';
import { inForeground } from '../../../client/connection/inBackground.ts';
import { findTopicInfo } from '../../../client/connection/metadata.ts';
import { findRemoval } from '../../../client/consume/findRemoval.ts';
import type { HistoryService } from '../../../client/history/historyReader.ts';
import type { ClusterInfo, PartitionOffsets } from '../../../client/model.ts';
import type { Removal } from '../../../cluster/diagnosis/describeRemoval.ts';
import type { RecordTest } from '../../../formats/messages/filter/filter.ts';
import type { RecordBounds, RecordOrder } from '../../../formats/messages/recordList.ts';
import type { DashboardFrame } from '../viewSession.ts';
import type { DeliveryDependencies } from './deliveries/deliveryWatcher.ts';
import { findExceptional, findPending } from './deliveries/findSubset.ts';
import { SubsetReader } from './deliveries/subsetReader.ts';
import type { MessagesDecoder } from './messagesDecoder.ts';
import { MessagesReader, type MessagesReaderOptions } from './messagesReader.ts';
import type { MessagesQuery } from './messagesRequests.ts';
import { fetchPartitionBounds } from './partitionBounds.ts';
import { findQueriedTopics, type QueriedTopics } from './queriedTopics.ts';
import type { RecordStore, StoreBounds } from './recordStore.ts';

interface MessagesSourceOptions extends DeliveryDependencies {
  readonly frame: DashboardFrame;
  readonly decoder: MessagesDecoder;
  createStore(bounds: StoreBounds): RecordStore;
  /** Called when the records or the state of reading change. */
  onChange(): void;
}

const megabyte = 1024 * 1024;
/**
 * The retention limits of the list. A live tail, which follows the end of the topic, keeps only the newest
 * records. A query with a start position has higher limits.
 */
const tailLimits: RecordBounds = { records: 5_000, bytes: 64 * megabyte };
const rangeLimits: RecordBounds = { records: 100_000, bytes: 192 * megabyte };

const noQuery: MessagesQuery = { topic: '', from: { kind: 'tail' }, partitions: null, uncommitted: false };
const noTopics = findQueriedTopics(undefined, noQuery);

/** An idle topic on a shared cluster costs 12 fetches per minute and leader. */
const sharedIdleWaitMs = 5_000;

export class MessagesSource {
  readonly #options: MessagesSourceOptions;
  #query = noQuery;
  #topics = noTopics;
  #store: RecordStore;
  /** The previous records, which stay visible until the new query has read something. */
  #previousStore: RecordStore | undefined;
  #reader: MessagesReader | SubsetReader | undefined;
  #isWaiting = false;
  #isActive = false;
  /** True if the query must start with the next metadata, even if that contains none of its topics. */
  #needsMetadata = false;
  /** The topic IDs that caused the last reload. They cause no second one if the brokers disagree. */
  #reloadedIds = '';
  #removalJson: string | undefined;
  /** Serializes the starting and interrupting of the reader. */
  readonly #queue = new TaskQueue();

  constructor(options: MessagesSourceOptions) {
    this.#options = options;
    this.#store = options.createStore(tailLimits);
  }

  get query(): MessagesQuery {
    return this.#query;
  }

  get topics(): QueriedTopics {
    return this.#topics;
  }

  /** undefined before reading starts. */
  get reader(): MessagesReader | SubsetReader | undefined {
    return this.#reader;
  }

  /** The store that receives new records. */
  get store(): RecordStore {
    return this.#store;
  }

  /** The store whose records the view shows. */
  get visibleStore(): RecordStore {
    return this.#previousStore ?? this.#store;
  }

  /** True while none of the query's topics exists. */
  get isWaiting(): boolean {
    return this.#isWaiting;
  }

  get isActive(): boolean {
    return this.#isActive;
  }

  get polledOffsets(): readonly PartitionOffsets[] {
    return (
      this.#options.live.snapshot?.offsets?.filter(({ topic }) => this.#topics.names.includes(topic)) ?? []
    );
  }

  get removal(): Removal | undefined {
    const { polledOffsets } = this;
    const removal = findRemoval(polledOffsets, this.#options.live.snapshot?.messageCounts);
    if (removal === undefined) return undefined;
    // A partition that has no leader, or was not polled yet, can still have messages.
    const polledKeys = new Set(polledOffsets.map(toPartitionKey));
    const isComplete = this.#topics.partitions.every((item) => polledKeys.has(toPartitionKey(item)));
    return isComplete ? removal : undefined;
  }

  /** Returns no offsets on failure. The reader and the poll report connection errors. */
  async fetchOffsets(): Promise<readonly PartitionOffsets[]> {
    return (await this.#options.frame.connection?.service.offsets(this.#topics.names).catch(() => [])) ?? [];
  }

  /** Reading pauses while the source is not active. */
  setActive(isActive: boolean): void {
    if (isActive === this.#isActive) return;
    this.#isActive = isActive;
    if (this.#reader?.isActive === false) return;
    void this.#queue.run(async () => {
      if (!this.#isActive) await this.#reader?.interrupt();
      else await (this.#reader === undefined ? this.#startReader() : this.#reader.run());
    });
  }

  /** Runs a query from its start position. */
  read(query: MessagesQuery): void {
    const isSameTopic = query.topic === this.#query.topic;
    if (!isSameTopic) this.#isWaiting = false;
    this.#query = query;
    const { names } = this.#updateTopics();
    void this.#queue.run(async () => {
      const { visibleStore } = this;
      await this.#stopReader();
      const isStillQueried = names.includes(visibleStore.list.all[0]?.topic ?? '');
      this.#store = this.#options.createStore(tailLimits);
      this.#previousStore = isSameTopic && isStillQueried ? visibleStore : undefined;
      await this.#startReader();
    });
  }

  /** Applies new metadata. Returns true if the query had to start again. */
  followMetadata(): boolean {
    return inForeground(() => this.#followTopics());
  }

  #followTopics(): boolean {
    if (!this.#isActive) return false;
    const previous = this.#topics;
    const { identities, partitions, missing, denied, omitted, completeness } = this.#updateTopics();
    const previousRemovalJson = this.#removalJson;
    this.#removalJson = JSON.stringify(this.removal);
    if (
      this.#removalJson !== previousRemovalJson ||
      omitted !== previous.omitted ||
      completeness !== previous.completeness ||
      denied !== previous.denied ||
      missing.length !== previous.missing.length
    )
      this.#notify();
    const keepsAll = previous.identities.every((identity) => identities.includes(identity));
    if (keepsAll && identities.length === previous.identities.length && !this.#needsMetadata) return false;
    const reader = this.#reader;
    if (!keepsAll || reader === undefined || !reader.isActive) {
      this.read(this.#query);
      return true;
    }
    reader.include(partitions);
    void this.#queue.run(async () => {
      if (reader !== this.#reader || !reader.isActive || !this.#isActive) return;
      await reader.interrupt();
      await reader.run();
    });
    return false;
  }

  /** Returns true if an open transaction hides messages from the query, or if that is unknown. */
  async mayHideMessages(): Promise<boolean> {
    const service = this.#options.frame.connection?.service;
    if (service === undefined) return true;
    return await fetchPartitionBounds(service, this.#topics.partitions, this.#query.uncommitted).then(
      (bounds) => bounds.some(({ end, high }) => end < high),
      () => true,
    );
  }

  async cancel(): Promise<void> {
    await this.#queue.run(async () => await this.#reader?.cancel());
  }

  /** Drops the records, and stops reading until the next query or metadata. */
  async stop(): Promise<void> {
    this.#topics = noTopics;
    await this.#queue.run(async () => {
      this.#store = this.#options.createStore(tailLimits);
      this.#previousStore = undefined;
      this.#isWaiting = false;
      this.#needsMetadata = true;
      await this.#stopReader();
    });
  }

  /**
   * Applies a filter to the visible records and to those of a query that is still starting. Returns false if
   * a newer filter superseded it.
   */
  async refilter(test: RecordTest | undefined): Promise<boolean> {
    const results = await Promise.all([this.#store.refilter(test), this.#previousStore?.refilter(test)]);
    return !results.includes(false);
  }

  /**
   * Pauses the list for a selection that was made among the previous query's rows. An earlier pause would
   * leave the list empty. Returns true if this call has paused it.
   */
  pauseIfLoaded(): boolean {
    if (this.#store.isPaused || this.#reader === undefined || this.#reader.phase === 'loading') return false;
    this.#store.pause();
    return true;
  }

  sort(order: RecordOrder): void {
    this.#store.list.sort(order);
    this.#previousStore?.list.sort(order);
  }

  /** Reloads the schemas and decodes all records again. The caller must apply the filter again. */
  async decodeAgain(): Promise<void> {
    await this.#queue.run(() => this.#options.decoder.start(this.#topics.names));
    await this.#store.decodeAgain();
  }

  async #startReader(): Promise<void> {
    const { frame, decoder, createStore } = this.#options;
    const { connection, cluster } = frame;
    const query = this.#query;
    const { names, partitions } = this.#updateTopics();
    const hasWaited = this.#isWaiting;
    this.#isWaiting = false;
    this.#needsMetadata = cluster === undefined;
    if (connection === undefined || cluster === undefined || query.topic === '' || !this.#isActive) {
      return this.#notify();
    }
    if (names.length === 0) {
      this.#previousStore = undefined;
      this.#isWaiting = true;
      return this.#notify();
    }
    const { kind } = query.from;
    const limits = kind === 'tail' || kind === 'latest' ? tailLimits : rangeLimits;
    this.#store = createStore({ ...limits, latestPerKey: kind === 'latestPerKey' });
    const reader = this.#createReader({
      service: connection.service,
      // If the view was waiting for the topic to be created, all of its records are new. Use `tail`, because
      // `latest` would skip the records that were already written.
      query: hasWaited && kind === 'latest' ? { ...query, from: { kind: 'tail' } } : query,
      partitions,
      store: this.#store,
      onChange: () => this.#notify(),
      onMetadata: (described) => void this.#restartIfRecreated(described),
    });
    this.#reader = reader;
    this.#notify();
    await decoder.start(names);
    await reader.run();
  }

  /**
   * The reader finds a recreated topic up to half a minute before the polls of a shared cluster do. It must
   * not add the new topic's records to the old ones.
   */
  async #restartIfRecreated({ topics }: ClusterInfo): Promise<void> {
    const { frame } = this.#options;
    const { cluster } = frame;
    const reader = this.#reader;
    if (cluster === undefined || reader === undefined) return;
    const recreated = topics.filter(({ name, id }) => findTopicInfo(cluster, name)?.id !== id);
    const ids = recreated.map(({ id }) => id).join();
    if (recreated.length === 0 || ids === this.#reloadedIds) return;
    this.#reloadedIds = ids;
    await reader.interrupt();
    await frame.refreshMetadata();
    await this.#queue.run(async () => {
      // `followMetadata` has replaced the reader, unless the reload failed or returned the old topic.
      if (reader === this.#reader && reader.isActive) this.read(this.#query);
    });
  }

  #createReader(
    options: MessagesReaderOptions & { readonly service: HistoryService },
  ): MessagesReader | SubsetReader {
    const { from } = options.query;
    const { isScheduled } = this.#options.frame;
    if (from.kind === 'exceptional')
      return new SubsetReader(options, (bounds) => findExceptional(options.service, bounds), isScheduled);
    if (from.kind === 'pending')
      return new SubsetReader(
        options,
        (bounds) =>
          findPending(
            this.#options.live.snapshot?.groups.find(({ groupId }) => groupId === from.group),
            bounds,
          ),
        isScheduled,
      );
    return new MessagesReader({ ...options, idleWaitMs: isScheduled ? sharedIdleWaitMs : undefined });
  }

  async #stopReader(): Promise<void> {
    const reader = this.#reader;
    this.#reader = undefined;
    this.#options.decoder.stop();
    await reader?.interrupt();
    this.#notify();
  }

  #updateTopics(): QueriedTopics {
    const { frame } = this.#options;
    const topics = findQueriedTopics(frame.cluster, this.#query);
    this.#topics = { ...topics, denied: topics.missing.find((name) => frame.isTopicDenied(name)) };
    return this.#topics;
  }

  #notify(): void {
    const reader = this.#reader;
    if (this.#store.read > 0 || (reader !== undefined && reader.phase !== 'loading')) {
      this.#previousStore = undefined;
    }
    this.#options.onChange();
  }
}
