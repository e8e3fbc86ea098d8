/**
 * The filter of the Messages view: what it lets through, what is wrong with it, and which records it could
 * not judge.
 */
import { compileFilter, type RecordTest } from '../../messages/filter.ts';
import type { StoredRecord } from '../../messages/message.ts';
import type { Unjudged } from '../../messages/unjudged.ts';
import type { FilterError, RecordsFilter, UnevaluatedRecords } from './recordsProtocol.ts';

const maxReasons = 3;

export class ActiveFilter {
  /** Why the filter that was asked for last is not the one in force. */
  error: FilterError | null = null;
  /** It is being asked about what has been read. */
  isFiltering = false;
  #test: RecordTest | undefined;
  #onlyUnevaluated = false;
  #reasons = new WeakMap<StoredRecord, Unjudged>();
  #hasUnevaluated = false;
  /** The last answer, and of what: lists are replaced, never changed. */
  #cachedCount:
    | { readonly input: readonly StoredRecord[]; readonly records: UnevaluatedRecords | null }
    | undefined;

  /** What a list shows: those that pass, or those alone that could not be judged; undefined = everything. */
  get test(): RecordTest | undefined {
    const test = this.#test;
    const reasons = this.#reasons;
    const only = this.#onlyUnevaluated;
    return (
      test &&
      ((record) => {
        const result = test(record);
        if (typeof result === 'object') {
          reasons.set(record, result);
          this.#hasUnevaluated = true;
          return only;
        }
        return result && !only;
      })
    );
  }

  /** False when the filter is not valid: then the last one stays in force. */
  change(filter: RecordsFilter): boolean {
    const compiled = compileFilter(filter);
    this.error = 'error' in compiled ? compiled.error : null;
    if ('error' in compiled) return false;
    this.#test = compiled.test;
    this.#reset(false);
    return true;
  }

  showUnevaluated(only: boolean): void {
    this.#reset(only);
  }

  /** Of the records in a list; null when it could judge them all. */
  summarizeUnevaluated(records: readonly StoredRecord[]): UnevaluatedRecords | null {
    if (this.isFiltering) return this.#count(records);
    if (this.#cachedCount?.input !== records) {
      this.#cachedCount = { input: records, records: this.#count(records) };
    }
    return this.#cachedCount.records;
  }

  #reset(onlyUnevaluated: boolean): void {
    this.#onlyUnevaluated = onlyUnevaluated;
    this.#reasons = new WeakMap();
    this.#hasUnevaluated = false;
    this.#cachedCount = undefined;
  }

  #count(records: readonly StoredRecord[]): UnevaluatedRecords | null {
    const byReason = new Map<string, { readonly reason: Unjudged; count: number }>();
    let count = 0;
    for (const record of this.#hasUnevaluated ? records : []) {
      const reason = this.#reasons.get(record);
      if (reason === undefined) continue;
      count++;
      const entry = byReason.get(reason.reason);
      if (entry === undefined) byReason.set(reason.reason, { reason, count: 1 });
      else entry.count++;
    }
    const mostCommon = [...byReason.values()].toSorted((a, b) => b.count - a.count);
    return count === 0 && !this.#onlyUnevaluated
      ? null
      : {
          count,
          reasons: mostCommon.slice(0, maxReasons).map(({ reason }) => reason),
          only: this.#onlyUnevaluated,
        };
  }
}
