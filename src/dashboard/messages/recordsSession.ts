/**
 * The host's side of the Messages view: holds the records, the filter and the selection, and tells the
 * webview the stretch of the list that it looks at. It reads while the view is in front of the user, and
 * rests else.
 */
import type { Disposable } from '../../base/disposable.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { byOffset, byTime, type RecordBounds, type RecordOrder } from '../../messages/recordList.ts';
import type { PanelView } from '../panelProtocol.ts';
import type { ShownInPanel } from '../shownInPanel.ts';
import type { PanelFrame, ViewSession } from '../viewSession.ts';
import { type DeadLetterDependencies, DeadLetters } from './deadLetters.ts';
import { FilterInForce } from './filterInForce.ts';
import { HistogramWatch } from './histogramWatch.ts';
import { identityOf, partitionsOf } from './queriedTopic.ts';
import { type ColumnsDependencies, RecordColumns } from './recordColumns.ts';
import { RecordStore } from './recordStore.ts';
import { type InspectedSides, RecordsDecoding, type TopicSchemas } from './recordsDecoding.ts';
import type { RecordsState } from './recordsProtocol.ts';
import { RecordsReading } from './recordsReading.ts';
import type { RecordPlace, RecordsOrder, RecordsQuery, RecordsRequest } from './recordsRequests.ts';
import { recordsRequest } from './recordsRequests.ts';
import { summaryOf } from './recordsSummary.ts';
import { RecordUses, type UsesDependencies } from './recordUses.ts';
import { detailOf, rowOf } from './recordViews.ts';

export interface RecordsDependencies extends UsesDependencies, ColumnsDependencies, DeadLetterDependencies {
  readonly shown: ShownInPanel;
  readonly topicSchemas: TopicSchemas;
}

const megabyte = 1024 * 1024;
/** What is kept: the newest of a tail, more of a reading that has a beginning. */
const tailBounds = { records: 5_000, bytes: 64 * megabyte };
const rangeBounds = { records: 100_000, bytes: 192 * megabyte };
/** Milliseconds between two messages about a list that changes by itself. */
const postEvery = 100;

const orders: Readonly<Record<RecordsOrder, RecordOrder>> = { time: byTime, offset: byOffset };

const noQuery: RecordsQuery = {
  topic: '',
  from: { kind: 'tail' },
  partitions: null,
  uncommitted: false,
};

export class RecordsSession implements ViewSession {
  readonly #frame: PanelFrame;
  readonly #shown: ShownInPanel;
  readonly #decoding: RecordsDecoding;
  readonly #saves: Disposable;
  readonly #uses: RecordUses;
  readonly #deadLetters: DeadLetters;
  readonly #histogram: HistogramWatch;
  #query = noQuery;
  #store: RecordStore;
  /** What was shown before, until something has been read. */
  #previous: RecordStore | undefined;
  #reading: RecordsReading | undefined;
  /** Which topic, as it was created, and how many partitions of it are being read. */
  #readingOf = '';
  /** It does not exist yet, and is waited for. */
  #isMissing = false;
  #order: RecordsOrder = 'time';
  readonly #filter = new FilterInForce();
  readonly #columns: RecordColumns;
  #selected: StoredRecord | undefined;
  #window = { first: 0, count: 0 };
  /** Rows in view are marked as new: soon they are not. */
  #showsNew = false;
  #inFront = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Beginnings and interruptions follow one another. */
  #work: Promise<void> = Promise.resolve();

  constructor(frame: PanelFrame, dependencies: RecordsDependencies) {
    this.#frame = frame;
    this.#shown = dependencies.shown;
    this.#decoding = new RecordsDecoding(dependencies.topicSchemas);
    this.#saves = dependencies.topicSchemas.onDidSave(() => void this.#decodeAgain());
    this.#uses = new RecordUses(frame, dependencies, this.#decoding);
    this.#deadLetters = new DeadLetters(frame, dependencies);
    this.#histogram = new HistogramWatch(frame);
    this.#columns = new RecordColumns(dependencies);
    this.#store = this.#newStore(tailBounds);
  }

  receive(arrived: unknown): Promise<void> | undefined {
    const request = recordsRequest.safeParse(arrived).data;
    return request && this.#handle(request);
  }

  attend(view: PanelView | null): void {
    const inFront = view === 'messages';
    if (inFront === this.#inFront) {
      return;
    }
    this.#inFront = inFront;
    const reading = this.#reading;
    if (reading === undefined || reading.goesOn) {
      this.#inTurn(async () => {
        if (this.#inFront) {
          await (this.#reading === undefined ? this.#begin() : this.#reading.run());
        } else {
          await this.#reading?.interrupt();
        }
      });
    }
  }

  greet(): void {
    this.#postAll();
    this.#postDetail(false);
    this.#histogram.resend();
  }

  async reconnect(): Promise<void> {
    this.#readingOf = '';
    await this.#inTurn(() => this.#end());
    this.#histogram.forget();
  }

  /** The topic may be there now, or have other partitions, or be another one of the same name. */
  listed(): void {
    if (this.#inFront && this.#identity() !== this.#readingOf) {
      this.#histogram.forget();
      this.#restart();
    }
  }

  async poll(): Promise<void> {
    if (this.#inFront && this.#query.uncommitted) {
      this.#postAll(); // Transactions end without a record.
    } else if (this.#showsNew) {
      this.#postRows();
    }
    if (this.#inFront && this.#readingOf !== '') {
      const { list, read } = this.#list;
      this.#histogram.look(
        {
          topic: this.#query.topic,
          partitions: partitionsOf(this.#frame.cluster, this.#query),
          live: this.#query.from.kind !== 'time' || this.#query.from.until === null,
        },
        { records: list.all, count: this.#reading?.phase === 'live' ? read : undefined },
      );
    }
  }

  async close(): Promise<void> {
    this.#saves.dispose();
    clearTimeout(this.#timer);
    await this.#inTurn(() => this.#end());
  }

  async #handle(request: RecordsRequest): Promise<void> {
    switch (request.type) {
      case 'readRecords':
        this.#shown.topic = request.query.topic;
        return this.#read(request.query);
      case 'filterRecords':
        return this.#filter.change(request.filter) ? this.#refilter() : this.#postAll();
      case 'showUnjudged':
        this.#filter.showUnjudged(request.only);
        return this.#refilter();
      case 'orderRecords':
        this.#order = request.order;
        this.#list.list.sort(orders[request.order]);
        return this.#postAll();
      case 'recordsWindow':
        this.#window = { first: request.first, count: request.count };
        return this.#postRows();
      case 'holdRecords':
        return this.#hold(request.held);
      case 'selectRecord':
        return this.#select(request.place, request.all);
      case 'cancelRecords':
        return this.#inTurn(async () => {
          await this.#reading?.cancel();
        });
      case 'recordsRange':
        this.#histogram.range = request.range;
        return this.poll();
      case 'copyRecord':
        return await this.#uses.copy(this.#find(request.place), request.part);
      case 'resendRecord':
        return this.#uses.resend(this.#find(request.place));
      case 'exportRecords':
        return await this.#uses.export(this.#query.topic, this.#list.list, this.#selected);
      case 'sendBack':
        await this.#deadLetters.sendBack(request.place, this.#list.list, this.#state());
        return this.#postRows();
      case 'decodeAs':
        return (await this.#decoding.choose(this.#selected, request.side)) ? this.#decodeAgain() : undefined;
      case 'decodeAgain':
        return await this.#decodeAgain();
      case 'openSchema':
        return await this.#decoding.open(this.#selected, request.side);
      case 'addColumn':
      case 'chooseColumn':
      case 'removeColumn':
        await this.#columns.change(request, this.#list.list.shown);
        return this.#postAll();
    }
  }

  #read(query: RecordsQuery): void {
    const isSame = JSON.stringify(query) === JSON.stringify(this.#query);
    if (isSame && this.#reading?.goesOn) {
      return;
    }
    if (query.topic !== this.#query.topic) {
      this.#isMissing = false;
      this.#histogram.forget();
      this.#frame.forgetTrouble();
    }
    this.#query = query;
    this.#columns.topic = query.topic;
    this.#restart();
  }

  /** Reads what is asked for from its beginning. */
  #restart(): void {
    this.#readingOf = this.#identity();
    this.#selected = undefined;
    this.#postDetail(false);
    this.#inTurn(async () => {
      const before = this.#list;
      await this.#end();
      const isOfThisTopic = before.list.all[0]?.topic === this.#query.topic;
      this.#store = this.#newStore(tailBounds);
      this.#previous = isOfThisTopic ? before : undefined;
      await this.#begin();
    });
  }

  async #begin(): Promise<void> {
    const { connection, cluster } = this.#frame;
    const { topic, from } = this.#query;
    this.#readingOf = this.#identity();
    const hasWaited = this.#isMissing;
    this.#isMissing = false;
    if (connection === undefined || cluster === undefined || topic === '' || !this.#inFront) {
      return this.#changed();
    }
    if (this.#readingOf === '') {
      this.#previous = undefined;
      this.#isMissing = true;
      return this.#changed();
    }
    const { service } = connection;
    this.#store = this.#newStore(from.kind === 'tail' || from.kind === 'latest' ? tailBounds : rangeBounds);
    const reading = new RecordsReading({
      service,
      // All that a topic has that was waited for has come since.
      query: hasWaited && from.kind === 'latest' ? { ...this.#query, from: { kind: 'tail' } } : this.#query,
      partitions: partitionsOf(this.#frame.cluster, this.#query),
      store: this.#store,
      onChange: () => this.#changed(),
    });
    this.#reading = reading;
    this.#changed();
    await this.#decoding.begin(topic);
    await reading.run();
  }

  #newStore(bounds: RecordBounds): RecordStore {
    const decode = (records: readonly StoredRecord[]) => this.#decoding.decode(records);
    return new RecordStore(bounds, this.#filter.test, orders[this.#order], () => this.#frame.now(), decode);
  }

  async #end(): Promise<void> {
    const reading = this.#reading;
    this.#reading = undefined;
    this.#decoding.end();
    await reading?.interrupt();
    this.#changed();
  }

  /** Empty while the topic is not known. */
  #identity(): string {
    return identityOf(this.#frame.cluster, this.#query);
  }

  /** The list and the selection stay. */
  async #decodeAgain(): Promise<void> {
    await this.#inTurn(() => this.#decoding.begin(this.#query.topic));
    await this.#store.decodeAgain();
    this.#selected &&= this.#find(this.#selected);
    this.#postDetail(false);
    await this.#refilter();
  }

  async #refilter(): Promise<void> {
    this.#filter.isAsked = true;
    this.#changed();
    const isLast = await this.#list.refilter(this.#filter.test);
    if (isLast) {
      this.#filter.isAsked = false;
      this.#postAll();
    }
  }

  #hold(held: boolean): void {
    if (held) {
      this.#store.hold();
    } else {
      this.#selected = undefined;
      this.#store.release();
      this.#postDetail(false);
    }
    this.#postAll();
  }

  #select(place: RecordPlace | null, all: boolean): void {
    this.#selected = place === null ? undefined : this.#find(place);
    if (this.#selected !== undefined) {
      this.#store.hold();
    }
    this.#postDetail(all);
    this.#postAll();
  }

  #find({ partition, offset }: RecordPlace): StoredRecord | undefined {
    return this.#list.list.find(partition, offset);
  }

  /** The records that are in view. */
  get #list(): RecordStore {
    return this.#previous ?? this.#store;
  }

  /** Tells the webview soon. */
  #changed(): void {
    const reading = this.#reading;
    if (this.#store.read > 0 || (reading !== undefined && reading.phase !== 'loading')) {
      this.#previous = undefined;
    }
    this.#timer ??= setTimeout(() => this.#postAll(), postEvery);
  }

  #postAll(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#frame.postChanges({ type: 'records', records: this.#state() });
    this.#postRows();
  }

  #postRows(): void {
    const { list } = this.#list;
    const { first, count } = this.#window;
    const isSent = this.#deadLetters.sentFrom(this.#query.topic);
    const items = list
      .rows(first, count)
      .map((one) => rowOf(one, this.#list.isNew(one), this.#columns.cells(one), isSent(one)));
    this.#showsNew = items.some(({ isNew }) => isNew);
    this.#frame.postChanges({ type: 'recordRows', rows: { first, total: list.shown.length, items } });
  }

  #postDetail(all: boolean): void {
    const record = this.#selected;
    const post = (inspected?: InspectedSides): void => {
      const detail = record === undefined ? null : detailOf(record, all, inspected);
      if (record === this.#selected) this.#frame.post({ type: 'recordDetail', detail });
    };
    if (record?.decoded === undefined) post();
    else void this.#decoding.inspect(record).then(post);
  }

  #state(): RecordsState {
    return summaryOf({
      query: this.#query,
      reading: this.#reading,
      isMissing: this.#isMissing,
      store: this.#list,
      selected: this.#selected,
      filter: this.#filter,
      columns: this.#columns.paths,
      schemaTrouble: this.#decoding.trouble,
    });
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    this.#work = this.#work.then(work, work);
    return this.#work;
  }
}
