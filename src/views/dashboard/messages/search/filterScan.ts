/** Runs the scanner with the filter, the time range and the formats of the Messages view. */

import { forEachInSlices } from '../../../../base/async/slices.ts';
import type { Zone } from '../../../../base/time/timeZone.ts';
import { createPrefilter } from '../../../../client/search/createPrefilter.ts';
import { scanRanges } from '../../../../client/search/scanRanges.ts';
import type { ScanRequest, ScanResult } from '../../../../client/search/scanRequest.ts';
import type {
  EvaluationFailure,
  FilterWarning,
} from '../../../../formats/messages/filter/evaluationFailure.ts';
import type { MessageFilter, RecordTest } from '../../../../formats/messages/filter/filter.ts';
import { FilterWarningCollector } from '../../../../formats/messages/filter/filterWarnings.ts';
import type { StoredRecord } from '../../../../formats/messages/message.ts';
import type { MessagesDecoder } from '../messagesDecoder.ts';
import { isOutsideTimeRange } from '../messagesReader.ts';
import type { MessagesQuery } from '../messagesRequests.ts';
import type { QueriedTopics } from '../queriedTopics.ts';
import type { SearchClient } from './planSearch.ts';

export interface FilterScanOptions {
  readonly service: SearchClient;
  readonly query: MessagesQuery;
  readonly topics: QueriedTopics;
  readonly filter: MessageFilter;
  /** The zone with which `test` was compiled. */
  readonly zone: Zone;
  readonly test: RecordTest;
  /** If true, the search finds the records that the filter cannot evaluate. */
  readonly onlyUnevaluated: boolean;
  readonly decoder: MessagesDecoder;
}

/**
 * A match, or a record that the filter could not evaluate. The scanner can test a record several times but
 * delivers it once, so only delivered records can be counted.
 */
export interface FoundRecord extends StoredRecord {
  readonly failure?: EvaluationFailure;
}

export class FilterScan {
  readonly #options: FilterScanOptions;
  readonly #warningCollector: FilterWarningCollector;
  #hasFailure = false;

  constructor(options: FilterScanOptions) {
    const { mode, text } = options.filter;
    this.#options = options;
    this.#warningCollector = new FilterWarningCollector(mode === 'expression' ? [text] : [], options.zone);
  }

  get warnings(): readonly FilterWarning[] {
    return this.#warningCollector.warnings;
  }

  /** The request's callbacks receive `FoundRecord`s. */
  async run(request: Omit<ScanRequest, 'select' | 'prefilter'>): Promise<ScanResult> {
    const { service, query } = this.#options;
    const read: SearchClient['read'] = (options, handlers) =>
      service.read({ ...options, transactions: query.uncommitted ? new Map() : undefined }, handlers);
    const prefilter = await this.#createPrefilter();
    return await scanRanges(
      { read },
      { ...request, prefilter, select: (records) => this.#select(records, request.signal) },
    );
  }

  /** An expression's warning or failure suspends the prefilter, because their reports need every message. */
  async #createPrefilter(): Promise<ScanRequest['prefilter']> {
    const { filter, decoder, topics, onlyUnevaluated } = this.#options;
    const isExpression = filter.mode === 'expression';
    if (onlyUnevaluated && isExpression) return undefined;
    const decoders = await decoder.getDecoders(topics.names);
    const prefilter = createPrefilter({ filters: [filter] }, (topic) => decoders.get(topic));
    if (prefilter === undefined || !isExpression) return prefilter;
    return (topic) => (this.#warningCollector.isSettled && !this.#hasFailure ? prefilter(topic) : undefined);
  }

  async #select(
    candidates: readonly StoredRecord[],
    signal: AbortSignal | undefined,
  ): Promise<readonly FoundRecord[]> {
    const { query, decoder, test } = this.#options;
    const records = await decoder.decode(candidates.filter((record) => !isOutsideTimeRange(record, query)));
    const found: FoundRecord[] = [];
    const visit = (record: StoredRecord): void => {
      this.#warningCollector.add(record);
      const result = test(record);
      this.#hasFailure ||= typeof result === 'object';
      if (result === true) found.push(record);
      else if (result !== false) found.push({ ...record, failure: result });
    };
    await forEachInSlices(records, visit, () => signal?.aborted !== true);
    return found;
  }
}
