/**
 * The host side of the Messages view. Holds the records, the filter and the selection, and posts the visible
 * rows to the webview. It reads from the topic only while the view is active.
 */
import type { Disposable } from '../../base/disposable.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { byOffset, byTime, type RecordBounds, type RecordOrder } from '../../messages/recordList.ts';
import type { DashboardViewId } from '../dashboardProtocol.ts';
import type { DashboardViewState } from '../dashboardViewState.ts';
import type { DashboardFrame, ViewSession } from '../viewSession.ts';
import { ActiveFilter } from './activeFilter.ts';
import { type DeadLetterDependencies, DeadLetters } from './deadLetters.ts';
import { HistogramUpdater } from './histogramUpdater.ts';
import { type InspectedSides, MessagesDecoder, type TopicSchemas } from './messagesDecoder.ts';
import type { MessagesState } from './messagesProtocol.ts';
import { MessagesReader } from './messagesReader.ts';
import type { MessagesOrder, MessagesQuery, MessagesRequest, RecordPosition } from './messagesRequests.ts';
import { messagesRequest } from './messagesRequests.ts';
import { summarizeMessages } from './messagesSummary.ts';
import { getQueriedPartitions, getTopicIdentity } from './queriedTopic.ts';
import { RecordActions, type RecordActionsDependencies } from './recordActions.ts';
import { type ColumnsDependencies, RecordColumns } from './recordColumns.ts';
import { RecordStore } from './recordStore.ts';
import { toRecordDetail, toRecordRow } from './recordViews.ts';

export interface MessagesDependencies
  extends RecordActionsDependencies,
    ColumnsDependencies,
    DeadLetterDependencies {
  readonly shown: DashboardViewState;
  readonly topicSchemas: TopicSchemas;
}

const megabyte = 1024 * 1024;
/**
 * The retention limits of the list. A live tail, which follows the end of the topic, keeps only the newest
 * records. A query with a start position has higher limits.
 */
const tailLimits = { records: 5_000, bytes: 64 * megabyte };
const rangeLimits = { records: 100_000, bytes: 192 * megabyte };
/** The minimum interval between updates that the user did not trigger. */
const postIntervalMs = 100;

const orders: Readonly<Record<MessagesOrder, RecordOrder>> = { time: byTime, offset: byOffset };

const noQuery: MessagesQuery = {
  topic: '',
  from: { kind: 'tail' },
  partitions: null,
  uncommitted: false,
};

export class MessagesSession implements ViewSession {
  readonly #frame: DashboardFrame;
  readonly #viewState: DashboardViewState;
  readonly #decoder: MessagesDecoder;
  readonly #saveSubscription: Disposable;
  readonly #actions: RecordActions;
  readonly #deadLetters: DeadLetters;
  readonly #histogram: HistogramUpdater;
  #query = noQuery;
  #store: RecordStore;
  /** The previous records, which stay visible until the new query has read something. */
  #previousStore: RecordStore | undefined;
  #reader: MessagesReader | undefined;
  /** Identifies the topic that is being read, by its ID and partition count. */
  #topicIdentity = '';
  /** True while the view is waiting for the topic to be created. */
  #isTopicMissing = false;
  #order: MessagesOrder = 'time';
  readonly #filter = new ActiveFilter();
  readonly #columns: RecordColumns;
  #selected: StoredRecord | undefined;
  #window = { first: 0, count: 0 };
  /** True if a visible row is marked as new. The rows must be posted again when the mark expires. */
  #hasNewRows = false;
  #isActive = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Serializes the starting and interrupting of the reader. */
  #queue: Promise<void> = Promise.resolve();

  constructor(frame: DashboardFrame, dependencies: MessagesDependencies) {
    this.#frame = frame;
    this.#viewState = dependencies.shown;
    this.#decoder = new MessagesDecoder(dependencies.topicSchemas);
    this.#saveSubscription = dependencies.topicSchemas.onDidSave(() => void this.#decodeAgain());
    this.#actions = new RecordActions(frame, dependencies, this.#decoder);
    this.#deadLetters = new DeadLetters(frame, dependencies);
    this.#histogram = new HistogramUpdater(frame);
    this.#columns = new RecordColumns(dependencies);
    this.#store = this.#createStore(tailLimits);
  }

  receive(message: unknown): Promise<void> | undefined {
    const request = messagesRequest.safeParse(message).data;
    return request && this.#handle(request);
  }

  setActiveView(view: DashboardViewId | null): void {
    const isActive = view === 'messages';
    if (isActive === this.#isActive) {
      return;
    }
    this.#isActive = isActive;
    const reader = this.#reader;
    if (reader === undefined || reader.isActive) {
      this.#enqueue(async () => {
        if (this.#isActive) {
          await (this.#reader === undefined ? this.#startReader() : this.#reader.run());
        } else {
          await this.#reader?.interrupt();
        }
      });
    }
  }

  sendInitialState(): void {
    this.#postAll();
    this.#postDetail(false);
    this.#histogram.resend();
  }

  async reconnect(): Promise<void> {
    this.#topicIdentity = '';
    await this.#enqueue(() => this.#stopReader());
    this.#histogram.reset();
  }

  /** Restarts reading if the topic was created, was recreated, or has new partitions. */
  onMetadataUpdate(): void {
    if (this.#isActive && this.#getTopicIdentity() !== this.#topicIdentity) {
      this.#histogram.reset();
      this.#restart();
    }
  }

  async poll(): Promise<void> {
    if (this.#isActive && this.#query.uncommitted) {
      this.#postAll(); // Post even if no record arrived, because the status of a transaction can change without a new record.
    } else if (this.#hasNewRows) {
      this.#postRows();
    }
    if (this.#isActive && this.#topicIdentity !== '') {
      const { list, read } = this.#visibleStore;
      this.#histogram.refreshIfDue(
        {
          topic: this.#query.topic,
          partitions: getQueriedPartitions(this.#frame.cluster, this.#query),
          live: this.#query.from.kind !== 'time' || this.#query.from.until === null,
        },
        { records: list.all, count: this.#reader?.phase === 'live' ? read : undefined },
      );
    }
  }

  async close(): Promise<void> {
    this.#saveSubscription.dispose();
    clearTimeout(this.#timer);
    await this.#enqueue(() => this.#stopReader());
  }

  async #handle(request: MessagesRequest): Promise<void> {
    switch (request.type) {
      case 'readRecords':
        this.#viewState.topic = request.query.topic;
        return this.#read(request.query);
      case 'filterRecords':
        return this.#filter.change(request.filter) ? this.#refilter() : this.#postAll();
      case 'showUnevaluated':
        this.#filter.showUnevaluated(request.only);
        return this.#refilter();
      case 'orderRecords':
        this.#order = request.order;
        this.#visibleStore.list.sort(orders[request.order]);
        return this.#postAll();
      case 'recordsWindow':
        this.#window = { first: request.first, count: request.count };
        return this.#postRows();
      case 'pauseRecords':
        return this.#setPaused(request.isPaused);
      case 'selectRecord':
        return this.#select(request.position, request.all);
      case 'cancelRecords':
        return this.#enqueue(async () => {
          await this.#reader?.cancel();
        });
      case 'recordsRange':
        this.#histogram.range = request.range;
        return this.poll();
      case 'copyRecord':
        return await this.#actions.copy(this.#find(request.position), request.part);
      case 'resendRecord':
        return this.#actions.resend(this.#find(request.position));
      case 'exportRecords':
        return await this.#actions.export(this.#query.topic, this.#visibleStore.list, this.#selected);
      case 'sendBack':
        await this.#deadLetters.sendBack(request.position, this.#visibleStore.list, this.#buildState());
        return this.#postRows();
      case 'decodeAs':
        return (await this.#decoder.choose(this.#selected, request.side)) ? this.#decodeAgain() : undefined;
      case 'decodeAgain':
        return await this.#decodeAgain();
      case 'openSchema':
        return await this.#decoder.open(this.#selected, request.side);
      case 'addColumn':
      case 'chooseColumn':
      case 'removeColumn':
        await this.#columns.change(request, this.#visibleStore.list.shown);
        return this.#postAll();
    }
  }

  #read(query: MessagesQuery): void {
    const isSame = JSON.stringify(query) === JSON.stringify(this.#query);
    if (isSame && this.#reader?.isActive) {
      return;
    }
    if (query.topic !== this.#query.topic) {
      this.#isTopicMissing = false;
      this.#histogram.reset();
      this.#frame.clearActionError();
    }
    this.#query = query;
    this.#columns.topic = query.topic;
    this.#restart();
  }

  /** Runs the query again from its start position. */
  #restart(): void {
    this.#topicIdentity = this.#getTopicIdentity();
    this.#selected = undefined;
    this.#postDetail(false);
    this.#enqueue(async () => {
      const visibleStore = this.#visibleStore;
      await this.#stopReader();
      const isSameTopic = visibleStore.list.all[0]?.topic === this.#query.topic;
      this.#store = this.#createStore(tailLimits);
      this.#previousStore = isSameTopic ? visibleStore : undefined;
      await this.#startReader();
    });
  }

  async #startReader(): Promise<void> {
    const { connection, cluster } = this.#frame;
    const { topic, from } = this.#query;
    this.#topicIdentity = this.#getTopicIdentity();
    const hasWaited = this.#isTopicMissing;
    this.#isTopicMissing = false;
    if (connection === undefined || cluster === undefined || topic === '' || !this.#isActive) {
      return this.#schedulePost();
    }
    if (this.#topicIdentity === '') {
      this.#previousStore = undefined;
      this.#isTopicMissing = true;
      return this.#schedulePost();
    }
    const { service } = connection;
    this.#store = this.#createStore(
      from.kind === 'tail' || from.kind === 'latest' ? tailLimits : rangeLimits,
    );
    const reader = new MessagesReader({
      service,
      // If the view was waiting for the topic to be created, all of its records are new. Use `tail`, because
      // `latest` would skip the records that were already written.
      query: hasWaited && from.kind === 'latest' ? { ...this.#query, from: { kind: 'tail' } } : this.#query,
      partitions: getQueriedPartitions(this.#frame.cluster, this.#query),
      store: this.#store,
      onChange: () => this.#schedulePost(),
    });
    this.#reader = reader;
    this.#schedulePost();
    await this.#decoder.start(topic);
    await reader.run();
  }

  #createStore(bounds: RecordBounds): RecordStore {
    const decode = (records: readonly StoredRecord[]) => this.#decoder.decode(records);
    return new RecordStore(bounds, this.#filter.test, orders[this.#order], () => this.#frame.now(), decode);
  }

  async #stopReader(): Promise<void> {
    const reader = this.#reader;
    this.#reader = undefined;
    this.#decoder.stop();
    await reader?.interrupt();
    this.#schedulePost();
  }

  /** Returns an empty string while the topic is unknown. */
  #getTopicIdentity(): string {
    return getTopicIdentity(this.#frame.cluster, this.#query);
  }

  /** Reloads the schemas and decodes all records again. Keeps the list and the selection. */
  async #decodeAgain(): Promise<void> {
    await this.#enqueue(() => this.#decoder.start(this.#query.topic));
    await this.#store.decodeAgain();
    this.#selected &&= this.#find(this.#selected);
    this.#postDetail(false);
    await this.#refilter();
  }

  async #refilter(): Promise<void> {
    this.#filter.isFiltering = true;
    this.#schedulePost();
    const isLatest = await this.#visibleStore.refilter(this.#filter.test);
    if (isLatest) {
      this.#filter.isFiltering = false;
      this.#postAll();
    }
  }

  #setPaused(isPaused: boolean): void {
    if (isPaused) {
      this.#store.pause();
    } else {
      this.#selected = undefined;
      this.#store.resume();
      this.#postDetail(false);
    }
    this.#postAll();
  }

  #select(position: RecordPosition | null, all: boolean): void {
    this.#selected = position === null ? undefined : this.#find(position);
    if (this.#selected !== undefined) {
      this.#store.pause();
    }
    this.#postDetail(all);
    this.#postAll();
  }

  #find({ partition, offset }: RecordPosition): StoredRecord | undefined {
    return this.#visibleStore.list.find(partition, offset);
  }

  /** The store whose records the view shows. */
  get #visibleStore(): RecordStore {
    return this.#previousStore ?? this.#store;
  }

  /** Schedules an update of the webview. */
  #schedulePost(): void {
    const reader = this.#reader;
    if (this.#store.read > 0 || (reader !== undefined && reader.phase !== 'loading')) {
      this.#previousStore = undefined;
    }
    this.#timer ??= setTimeout(() => this.#postAll(), postIntervalMs);
  }

  #postAll(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#frame.postIfChanged({ type: 'records', records: this.#buildState() });
    this.#postRows();
  }

  #postRows(): void {
    const { list } = this.#visibleStore;
    const { first, count } = this.#window;
    const isSent = this.#deadLetters.createSentCheck(this.#query.topic);
    const items = list
      .rows(first, count)
      .map((record) =>
        toRecordRow(record, this.#visibleStore.isNew(record), this.#columns.cells(record), isSent(record)),
      );
    this.#hasNewRows = items.some(({ isNew }) => isNew);
    this.#frame.postIfChanged({ type: 'recordRows', rows: { first, total: list.shown.length, items } });
  }

  #postDetail(all: boolean): void {
    const record = this.#selected;
    const post = (inspected?: InspectedSides): void => {
      const detail = record === undefined ? null : toRecordDetail(record, all, inspected);
      if (record === this.#selected) this.#frame.post({ type: 'recordDetail', detail });
    };
    if (record?.decoded === undefined) post();
    else void this.#decoder.inspect(record).then(post);
  }

  #buildState(): MessagesState {
    return summarizeMessages({
      query: this.#query,
      reader: this.#reader,
      isTopicMissing: this.#isTopicMissing,
      store: this.#visibleStore,
      selected: this.#selected,
      filter: this.#filter,
      columns: this.#columns.paths,
      schemaProblem: this.#decoder.problem,
    });
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(work, work);
    return this.#queue;
  }
}
