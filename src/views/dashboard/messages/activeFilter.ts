/**
 * The active filter of the Messages view, its validation error, its warnings, and the records that it could
 * not evaluate.
 */

import { processZones, type UserZones } from '../../../base/time/timeZone.ts';
import type { EvaluationFailure, FilterWarning } from '../../../formats/messages/filter/evaluationFailure.ts';
import { findFieldReferences } from '../../../formats/messages/filter/fieldReferences.ts';
import { compileFilter, type RecordTest } from '../../../formats/messages/filter/filter.ts';
import { FilterWarningCollector } from '../../../formats/messages/filter/filterWarnings.ts';
import { createMatchFinder, type MatchFinder } from '../../../formats/messages/filter/matchFinder.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { correctForRecords, suggestExpression } from './fieldExpressions.ts';
import type { FilterError, MessageFilter, MessagesState, UnevaluatedRecords } from './messagesProtocol.ts';
import { RowExcerpts } from './rowExcerpts.ts';
import { UnevaluatedTally } from './unevaluatedTally.ts';

export class ActiveFilter {
  /** The validation error of the last requested filter. While it is set, the previous filter stays active. */
  error: FilterError | null = null;
  /** True while the filter is being applied to the records that were already read. */
  isFiltering = false;
  /** Undefined unless the filter is a text or a regular expression. */
  finder: MatchFinder | undefined;
  excerpts = new RowExcerpts();
  readonly #zones: UserZones;
  #test: RecordTest | undefined;
  /** The text of the filter, if it is an expression. */
  #expressions: readonly string[] = [];
  #warningCollector = new FilterWarningCollector([]);
  /** The text of the filter, if it is a plain text. */
  #text = '';
  #cachedSuggestion:
    | { readonly input: readonly StoredRecord[]; readonly suggestion: MessagesState['suggestion'] }
    | undefined;
  #onlyUnevaluated = false;
  #reasons = new WeakMap<StoredRecord, EvaluationFailure>();
  #hasUnevaluated = false;
  /**
   * The last summary, and the record array from which it was built. These arrays are immutable, so `===` is
   * enough to detect a change.
   */
  #cachedSummary:
    | { readonly input: readonly StoredRecord[]; readonly records: UnevaluatedRecords | null }
    | undefined;

  constructor(zones = processZones) {
    this.#zones = zones;
  }

  /**
   * The predicate that selects the records to show. It normally accepts the records that match the filter.
   * After `showUnevaluated(true)`, it accepts only the records that the filter could not evaluate. undefined
   * means that all records are shown.
   *
   * Each access resets the warnings, because the caller applies the new predicate to all records, which may
   * belong to another topic.
   */
  get test(): RecordTest | undefined {
    const warningCollector = new FilterWarningCollector(this.#expressions, this.#zones.getLocalZone());
    this.#warningCollector = warningCollector;
    const test = this.#test;
    const reasons = this.#reasons;
    const onlyUnevaluated = this.#onlyUnevaluated;
    return (
      test &&
      ((record) => {
        warningCollector.add(record);
        const result = test(record);
        if (typeof result === 'object') {
          reasons.set(record, result);
          this.#hasUnevaluated = true;
          return onlyUnevaluated;
        }
        return result && !onlyUnevaluated;
      })
    );
  }

  /** Empty while the filter is being applied, because a later record can disprove a warning. */
  get warnings(): readonly FilterWarning[] {
    return this.isFiltering ? [] : this.#warningCollector.warnings;
  }

  /**
   * Activates a filter. Returns false and keeps the previous filter if the new one is invalid.
   * @param records the loaded records, whose fields determine the correction of an invalid expression
   */
  change(filter: MessageFilter, records: readonly StoredRecord[] = []): boolean {
    const compiled = compileFilter(filter, this.#zones.getLocalZone());
    this.error = 'error' in compiled ? refineCorrection(compiled.error, filter.text, records) : null;
    if ('error' in compiled) return false;
    this.#test = compiled.test;
    this.finder = createMatchFinder(filter);
    this.#expressions = filter.mode === 'expression' && compiled.test !== undefined ? [filter.text] : [];
    const references = this.#expressions.flatMap((text) => findFieldReferences(text).named);
    this.excerpts = new RowExcerpts(this.finder, references);
    this.#text = filter.mode === 'text' ? filter.text : '';
    this.#cachedSuggestion = undefined;
    this.#reset(false);
    return true;
  }

  /** Returns the expression for a text such as `customer.id = c-42`. */
  suggestExpression(records: readonly StoredRecord[]): MessagesState['suggestion'] {
    if (this.#cachedSuggestion?.input !== records)
      this.#cachedSuggestion = { input: records, suggestion: createSuggestion(this.#text, records) };
    return this.#cachedSuggestion.suggestion;
  }

  showUnevaluated(onlyUnevaluated: boolean): void {
    this.#reset(onlyUnevaluated);
  }

  /** Summarizes the records that the filter could not evaluate. Returns null if there are none. */
  summarizeUnevaluated(records: readonly StoredRecord[]): UnevaluatedRecords | null {
    if (this.isFiltering) return this.#buildSummary(records);
    if (this.#cachedSummary?.input !== records) {
      this.#cachedSummary = { input: records, records: this.#buildSummary(records) };
    }
    return this.#cachedSummary.records;
  }

  #reset(onlyUnevaluated: boolean): void {
    this.#onlyUnevaluated = onlyUnevaluated;
    this.#reasons = new WeakMap();
    this.#hasUnevaluated = false;
    this.#cachedSummary = undefined;
  }

  #buildSummary(records: readonly StoredRecord[]): UnevaluatedRecords | null {
    const tally = new UnevaluatedTally();
    for (const record of this.#hasUnevaluated ? records : []) {
      const reason = this.#reasons.get(record);
      if (reason !== undefined) tally.add(reason);
    }
    return tally.summarize(this.#onlyUnevaluated);
  }
}

function refineCorrection(error: FilterError, text: string, records: readonly StoredRecord[]): FilterError {
  const { kind, detail } = error;
  if (kind !== 'expression' || records.length === 0) return error;
  return { kind, detail, ...correctForRecords(text, records) };
}

function createSuggestion(text: string, records: readonly StoredRecord[]): MessagesState['suggestion'] {
  const expression = suggestExpression(text, records);
  if (expression === undefined) return undefined;
  return { text, expression, alternative: correctForRecords(text, records).alternative };
}
