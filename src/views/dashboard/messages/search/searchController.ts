/**
 * Opens and closes the search of the Messages view. While a search is open, its matches replace the loaded
 * messages in the list.
 */
import { isDeepStrictEqual } from 'node:util';
import type { UserZones } from '../../../../base/time/timeZone.ts';
import { compileFilter, type MessageFilter } from '../../../../formats/messages/filter/filter.ts';
import { RecordList, type RecordOrder } from '../../../../formats/messages/recordList.ts';
import type { DashboardFrame } from '../../viewSession.ts';
import { MessagesDecoder, type TopicSchemas } from '../messagesDecoder.ts';
import type { SearchRequest } from '../messagesRequests.ts';
import type { MessagesSource } from '../messagesSource.ts';
import { TopicSearch } from './topicSearch.ts';

interface SearchControllerOptions {
  readonly frame: DashboardFrame;
  readonly source: MessagesSource;
  readonly schemas: TopicSchemas;
  readonly zones: UserZones;
  getOrder(): RecordOrder;
  onChange(): void;
  /** Called after a search has opened or closed. */
  onListReplaced(): void;
}

export class SearchController {
  readonly #options: SearchControllerOptions;
  #current: TopicSearch | undefined;
  /** The search that continues when the dashboard is visible again. */
  #suspended: TopicSearch | undefined;
  #isVisible = true;

  constructor(options: SearchControllerOptions) {
    this.#options = options;
  }

  get current(): TopicSearch | undefined {
    return this.#current;
  }

  handle(request: SearchRequest): void {
    if (request.type === 'startSearch') this.#start(request.filter, false);
    else if (request.type === 'stopSearch') this.#current?.stop();
    else if (request.type === 'continueSearch') this.#current?.run();
    else this.close();
  }

  /** Repeats the open search with new decoders. */
  restart(onlyUnevaluated?: boolean): void {
    const options = this.#current?.options;
    if (options !== undefined) this.#start(options.filter, onlyUnevaluated ?? options.onlyUnevaluated);
  }

  /** Discards the matches of the previous schemas. A stopped search stays stopped. */
  followSchemas(): void {
    const search = this.#current;
    if (search?.isStopped && search !== this.#suspended)
      this.#start(search.options.filter, search.options.onlyUnevaluated, { isStopped: true });
    else this.restart();
  }

  /** The view sends its filter with a delay, so the filter of a search can arrive after the search. */
  followFilter(filter: MessageFilter): void {
    if (!isDeepStrictEqual(filter, this.#current?.options.filter)) this.close();
  }

  /** Closes the search if one of its topics was deleted or recreated. */
  followMetadata(): void {
    const { identities } = this.#options.source.topics;
    if (this.#current?.options.topics.identities.some((identity) => !identities.includes(identity)))
      this.close();
  }

  /** A hidden or closed dashboard puts no load on the cluster. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    if (isVisible) {
      this.#suspended?.run();
      this.#suspended = undefined;
    } else if (this.#current?.isRunning) {
      this.#suspended = this.#current;
      this.#current.stop();
    }
  }

  close(): void {
    if (this.#current !== undefined) this.#replace(undefined);
  }

  #start(filter: MessageFilter, onlyUnevaluated: boolean, { isStopped = false } = {}): void {
    const { frame, source, schemas, zones, getOrder, onChange } = this.#options;
    const zone = zones.getLocalZone();
    const compiled = compileFilter(filter, zone);
    // The view reports an invalid filter and a missing connection independently of the search.
    if ('error' in compiled || compiled.test === undefined || frame.connection === undefined) return;
    const search = new TopicSearch({
      service: frame.connection.service,
      query: source.query,
      topics: source.topics,
      filter,
      zone,
      test: compiled.test,
      // The view's decoder stops whenever its query starts again.
      decoder: new MessagesDecoder(schemas),
      list: new RecordList(getOrder()),
      onlyUnevaluated,
      isRemote: frame.isScheduled === true,
      startedAt: frame.now(),
      listLoaded: () => source.visibleStore.list.all,
      onChange: () => search === this.#current && onChange(),
    });
    if (!isStopped && this.#isVisible) search.run();
    this.#replace(search);
    if (!isStopped && !this.#isVisible) this.#suspended = search;
  }

  #replace(search: TopicSearch | undefined): void {
    this.#current?.stop();
    this.#current = search;
    this.#suspended = undefined;
    this.#options.onListReplaced();
  }
}
