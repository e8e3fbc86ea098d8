/**
 * The host side of the Messages view. Holds the filter, the selection and the trace, and posts the visible
 * rows to the webview. It reads from the topics only while the view is active.
 */

import type { Disposable } from '../../../base/async/disposable.ts';
import { toMonotonic } from '../../../base/time/clock.ts';
import type { RecordField } from '../../../client/schemas/topicChoices.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { isSameRecord, type RecordList, recordOrders } from '../../../formats/messages/recordList.ts';
import type { Demand } from '../../../services/clusters/live/demand.ts';
import type { DashboardViewId } from '../dashboardProtocol.ts';
import type { DashboardViewState } from '../dashboardViewState.ts';
import type { DashboardFrame, ViewSession } from '../viewSession.ts';
import { ActiveFilter } from './activeFilter.ts';
import { type DeadLetterDependencies, DeadLetters } from './deadLetters.ts';
import { type DeliveryDependencies, DeliveryWatcher } from './deliveries/deliveryWatcher.ts';
import { DetailPoster } from './detailPoster.ts';
import { HistogramUpdater } from './histogramUpdater.ts';
import { hasBinaryField, MessagesDecoder } from './messagesDecoder.ts';
import { streamIntervalMs } from './messagesReader.ts';
import type { MessagesOrder, MessagesQuery, MessagesRequest, RecordPosition } from './messagesRequests.ts';
import { messagesRequest } from './messagesRequests.ts';
import { MessagesSource } from './messagesSource.ts';
import { mayHaveMoreMessages, summarizeMessages } from './messagesSummary.ts';
import { RecordActions, type RecordActionsDependencies } from './recordActions.ts';
import { type ColumnsDependencies, RecordColumns } from './recordColumns.ts';
import { RecordStore, type StoreBounds } from './recordStore.ts';
import { toRecordRow } from './recordViews.ts';
import { refreshHistogram } from './refreshHistogram.ts';
import { removeDeleted } from './removeDeleted.ts';
import { SearchController } from './search/searchController.ts';
import { MessageTrace, type TraceDependencies } from './trace/messageTrace.ts';
import type { TraceField } from './trace/traceFields.ts';
import { TypeColumn } from './typeColumn.ts';

export interface MessagesDependencies
  extends RecordActionsDependencies,
    ColumnsDependencies,
    DeadLetterDependencies,
    DeliveryDependencies,
    TraceDependencies {
  readonly shown: DashboardViewState;
}

/** The minimum interval between updates that the user did not trigger. */
const postIntervalMs = 50;

export class MessagesSession implements ViewSession {
  readonly #frame: DashboardFrame;
  readonly #monotonicNow = toMonotonic(() => this.#frame.now());
  readonly #viewState: DashboardViewState;
  readonly #decoder: MessagesDecoder;
  readonly #saveSubscription: Disposable;
  readonly #actions: RecordActions;
  readonly #deadLetters: DeadLetters;
  readonly #detail: DetailPoster;
  readonly #histogram: HistogramUpdater;
  readonly #source: MessagesSource;
  readonly #search: SearchController;
  readonly #trace: MessageTrace;
  readonly #deliveries: DeliveryWatcher;
  #order: MessagesOrder = 'time';
  readonly #filter: ActiveFilter;
  readonly #columns: RecordColumns;
  #typeColumn = new TypeColumn();
  /** A record of the trace while one is open, and otherwise a record of the list. */
  #selected: StoredRecord | undefined;
  /** The record of the list from which the trace started. It is selected again when the trace closes. */
  #selectedBeforeTrace: StoredRecord | undefined;
  #window = { first: 0, count: 0 };
  /** The time from which a poll posts the rows again, to remove the expired marks of new rows. */
  #rowsDueAt = Number.POSITIVE_INFINITY;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(frame: DashboardFrame, dependencies: MessagesDependencies) {
    this.#frame = frame;
    this.#viewState = dependencies.shown;
    this.#filter = new ActiveFilter(dependencies.zones);
    this.#decoder = new MessagesDecoder(dependencies.topicSchemas);
    this.#saveSubscription = dependencies.topicSchemas.onDidSave(() => void this.#decodeAgain());
    this.#actions = new RecordActions(frame, dependencies, this.#decoder);
    this.#deadLetters = new DeadLetters(frame, dependencies);
    const getFilterFinder = () => (this.#trace.isOpen ? undefined : this.#filter.finder);
    this.#detail = new DetailPoster(frame, this.#decoder, this.#deadLetters, getFilterFinder);
    this.#histogram = new HistogramUpdater(frame);
    this.#columns = new RecordColumns(dependencies);
    this.#trace = new MessageTrace(frame, dependencies);
    this.#source = new MessagesSource({
      frame,
      decoder: this.#decoder,
      live: dependencies.live,
      createStore: (bounds) => this.#createStore(bounds),
      onChange: () => {
        if (this.#selected !== undefined && this.#source.pauseIfLoaded())
          this.#selected = this.#find(this.#selected) ?? this.#selected;
        this.#schedulePost();
      },
    });
    this.#search = new SearchController({
      frame,
      source: this.#source,
      schemas: dependencies.topicSchemas,
      zones: dependencies.zones,
      getOrder: () => recordOrders[this.#order],
      onChange: () => this.#schedulePost(),
      onListReplaced: () => this.#setPaused(false),
    });
    this.#deliveries = new DeliveryWatcher(frame, dependencies, () => ({
      topics: this.#source.topics.names,
      selected: this.#selected,
      rows: this.#list.rows(this.#window.first, this.#window.count),
      steps: this.#trace.isOpen ? this.#trace.records : undefined,
    }));
  }

  receive(message: unknown): Promise<void> | undefined {
    const request = messagesRequest.safeParse(message).data;
    return request && this.#handle(request);
  }

  setActiveView(view: DashboardViewId | null): void {
    this.#source.setActive(view === 'messages');
    this.#search.setVisible(view !== null);
  }

  getDemand(): Demand {
    const { isActive, query, topics } = this.#source;
    if (!isActive) return {};
    const openedGroups = query.from.kind === 'pending' ? [query.from.group] : [];
    return { openedTopics: topics.names, openedGroups, groups: this.#deliveries.listShownGroups() };
  }

  sendInitialState(): void {
    this.#postAll();
    this.#detail.show(this.#selected);
    this.#trace.post();
    this.#histogram.resend();
  }

  async reconnect(): Promise<void> {
    if (this.#trace.isOpen) this.#closeTrace();
    this.#search.close();
    this.#actions.cancelExport();
    this.#clearSelection();
    this.#deliveries.clear();
    await this.#source.stop();
    this.#histogram.reset();
    this.#postAll();
  }

  onMetadataUpdate(): void {
    if (!this.#source.followMetadata()) return void this.#removeDeleted();
    this.#search.followMetadata();
    this.#histogram.reset();
    if (!this.#trace.isOpen) this.#clearSelection();
  }

  async poll(): Promise<void> {
    const { isActive, query } = this.#source;
    if (isActive) this.#deliveries.refresh();
    if (isActive && query.uncommitted) {
      this.#postAll(); // Post even if no record arrived, because the status of a transaction can change without a new record.
    } else if (this.#monotonicNow() > this.#rowsDueAt) {
      this.#postRows();
    }
    refreshHistogram(this.#histogram, this.#source);
  }

  async close(): Promise<void> {
    this.#saveSubscription.dispose();
    this.#trace.cancel();
    this.#search.close();
    this.#actions.cancelExport();
    await this.#source.stop();
    clearTimeout(this.#timer);
  }

  async #handle(request: MessagesRequest): Promise<void> {
    switch (request.type) {
      case 'readRecords':
        return this.#read(request.query);
      case 'filterRecords':
        this.#search.followFilter(request.filter);
        return this.#filter.change(request.filter, this.#list.all) ? this.#refilter() : this.#postAll();
      case 'showUnevaluated':
        if (this.#search.current !== undefined) return this.#search.restart(request.only);
        this.#filter.showUnevaluated(request.only);
        return this.#refilter();
      case 'orderRecords':
        this.#order = request.order;
        this.#source.sort(recordOrders[request.order]);
        this.#search.current?.options.list.sort(recordOrders[request.order]);
        return this.#postAll();
      case 'recordsWindow':
        this.#window = { first: request.first, count: request.count };
        this.#deliveries.refresh();
        return this.#postRows();
      case 'pauseRecords':
        return this.#setPaused(request.isPaused);
      case 'selectRecord':
        return this.#select(request.position, request.all);
      case 'findInRecord':
        return this.#detail.find(request.text);
      case 'cancelRecords':
        return this.#search.current ? this.#search.current.stop() : await this.#source.cancel();
      case 'recordsRange':
        this.#histogram.range = request.range;
        return this.poll();
      case 'copyRecord':
      case 'resendRecord':
      case 'keepRecord':
      case 'selectForCompare':
      case 'compareRecords':
      case 'filterByField':
        return await this.#actions.handle(request, (position) => this.#find(position), this.#deadLetters);
      case 'exportRecords':
        if (this.#trace.isOpen) return await this.#actions.exportTrace(this.#trace.records, this.#selected);
        return await this.#actions.exportList(this.#source, this.#search.current, this.#selected);
      case 'cancelExport':
        return this.#actions.cancelExport();
      case 'sendBack':
        return await this.#sendBack(request.position && [request.position, ...(request.others ?? [])]);
      case 'decodeAs':
        return await this.#decodeAs(request.side);
      case 'decodeAgain':
        return await this.#decodeAgain();
      case 'openSchema':
        return await this.#decoder.open(this.#selected, request.side);
      case 'startTrace':
        return await this.#startTrace(request.position, request.names);
      case 'restartTrace':
        this.#select(null, false);
        return await this.#trace.restart();
      case 'cancelTrace':
      case 'continueTrace':
        return request.type === 'cancelTrace' ? this.#trace.cancel() : await this.#trace.resume();
      case 'closeTrace':
        return this.#closeTrace();
      case 'addColumn':
      case 'chooseColumn':
      case 'removeColumn':
        await this.#columns.change(request, this.#list.shown);
        return this.#postAll();
      default:
        return this.#search.handle(request);
    }
  }

  #read(query: MessagesQuery): void {
    this.#viewState.topic = query.topic;
    const { query: previous, reader } = this.#source;
    const isInUse = reader?.isActive || this.#search.current !== undefined;
    if (JSON.stringify(query) === JSON.stringify(previous) && isInUse) return;
    this.#search.close();
    if (query.topic !== previous.topic) {
      this.#histogram.reset();
      this.#typeColumn = new TypeColumn();
      this.#frame.clearActionError();
    }
    this.#columns.topic = query.topic;
    this.#trace.close();
    this.#clearSelection();
    this.#source.read(query);
  }

  #createStore(bounds: StoreBounds): RecordStore {
    const decode = (records: readonly StoredRecord[]) => this.#decoder.decode(records);
    return new RecordStore(bounds, this.#filter.test, recordOrders[this.#order], this.#monotonicNow, decode);
  }

  async #startTrace(position: RecordPosition, names: TraceField['names'] | null): Promise<void> {
    const record = this.#find(position);
    if (record === undefined) return this.#actions.reportEvicted();
    const field = await this.#trace.chooseField(record, await this.#decoder.inspect(record), names);
    if (field === undefined) return;
    if (!this.#trace.isOpen) this.#selectedBeforeTrace = record;
    this.#select(null, false); // The timeline needs the width of the details.
    await this.#trace.start(field, record.topic);
    this.#deliveries.refresh();
  }

  #closeTrace(): void {
    this.#trace.close();
    this.#select(this.#selectedBeforeTrace ?? null, false);
    this.#selectedBeforeTrace = undefined;
  }

  async #removeDeleted(): Promise<void> {
    if (!(await removeDeleted(this.#source, this.#search))) return;
    if (this.#selected !== undefined && this.#find(this.#selected) === undefined) this.#setPaused(false);
    else this.#postAll();
  }

  /** @param positions The records to send back, or null for all records that are shown. */
  async #sendBack(positions: readonly RecordPosition[] | null): Promise<void> {
    const records = positions?.flatMap((position) => this.#find(position) ?? []);
    if (records?.length !== positions?.length) return this.#actions.reportEvicted();
    if (records !== undefined) await this.#deadLetters.sendBack(records, false);
    else
      await this.#deadLetters.sendBack(
        [...this.#list.shown],
        this.#search.current?.isPartial ?? (await mayHaveMoreMessages(this.#source)),
      );
    this.#postRows();
  }

  async #decodeAs(field: RecordField): Promise<void> {
    const record = this.#selected ?? this.#list.all.findLast((listed) => hasBinaryField(listed, field));
    if (await this.#decoder.choose(record, field)) await this.#decodeAgain();
  }

  /** Reloads the schemas and decodes all records again. Keeps the list and the selection. */
  async #decodeAgain(): Promise<void> {
    this.#search.followSchemas();
    await Promise.all([this.#source.decodeAgain(), this.#trace.restart()]);
    this.#selected &&= this.#find(this.#selected);
    this.#detail.show(this.#selected);
    await this.#refilter();
  }

  async #refilter(): Promise<void> {
    this.#detail.updateMatches();
    this.#filter.isFiltering = true;
    this.#schedulePost();
    const isLatest = await this.#source.refilter(this.#filter.test);
    if (!isLatest) return;
    this.#filter.isFiltering = false;
    this.#postAll();
  }

  #setPaused(isPaused: boolean): void {
    if (isPaused) this.#source.store.pause();
    else {
      this.#source.store.resume();
      this.#clearSelection();
    }
    this.#postAll();
  }

  #select(position: RecordPosition | null, all: boolean): void {
    this.#selected = position === null ? undefined : this.#find(position);
    if (this.#selected !== undefined) this.#source.visibleStore.pause();
    this.#deliveries.refresh();
    this.#detail.show(this.#selected, all);
    this.#postAll();
  }

  #clearSelection(): void {
    this.#selected = undefined;
    this.#detail.show(this.#selected);
  }

  #find(position: RecordPosition): StoredRecord | undefined {
    const step = this.#trace.records.find((record) => isSameRecord(record, position));
    return step ?? this.#list.find(position);
  }

  get #list(): RecordList {
    return this.#search.current?.options.list ?? this.#source.visibleStore.list;
  }

  #schedulePost(): void {
    this.#timer ??= setTimeout(() => this.#postAll(), postIntervalMs);
  }

  #postAll(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#typeColumn.update(this.#list.all);
    const records = summarizeMessages({
      source: this.#source,
      search: this.#search.current,
      selected: this.#selected,
      filter: this.#filter,
      columns: this.#columns.paths,
      hasTypes: this.#typeColumn.isShownFor(this.#source.topics.names),
      schemaProblem: this.#decoder.problem,
    });
    this.#frame.postIfChanged({ type: 'records', records });
    this.#postRows();
  }

  #postRows(): void {
    const list = this.#list;
    const { visibleStore } = this.#source;
    const { first, count } = this.#window;
    const findMark = this.#deadLetters.createSentCheck();
    const records = list.rows(first, count);
    const matches = this.#filter.excerpts.list(records);
    if (matches.includes(undefined)) this.#schedulePost();
    const items = records.map((record, index) => ({
      ...toRecordRow(record, visibleStore.isNew(record), this.#columns.cells(record), findMark(record)),
      typeName: this.#typeColumn.getName(record),
      matches: matches[index],
    }));
    const hasNewRows = items.some(({ isNew }) => isNew);
    this.#rowsDueAt = hasNewRows ? this.#monotonicNow() + streamIntervalMs : Number.POSITIVE_INFINITY;
    this.#frame.postIfChanged({ type: 'recordRows', rows: { first, total: list.shown.length, items } });
  }
}
