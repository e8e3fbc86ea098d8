/**
 * The filter of the Messages view: what it lets through, what is wrong with it, and which records it could
 * not judge.
 */
import { compileFilter, type RecordTest } from '../../messages/filter.ts';
import type { StoredRecord } from '../../messages/message.ts';
import type { Unjudged } from '../../messages/unjudged.ts';
import type { FilterError, RecordsFilter, UnjudgedRecords } from './recordsProtocol.ts';

const toldReasons = 3;

export class FilterInForce {
  /** Why the filter that was asked for last is not the one in force. */
  error: FilterError | null = null;
  /** It is being asked about what has been read. */
  isAsked = false;
  #test: RecordTest | undefined;
  #onlyUnjudged = false;
  #reasons = new WeakMap<StoredRecord, Unjudged>();
  #hasUnjudged = false;
  /** The last answer, and of what: lists are replaced, never changed. */
  #counted: { readonly of: readonly StoredRecord[]; readonly records: UnjudgedRecords | null } | undefined;

  /** What a list shows: those that pass, or those alone that could not be judged; undefined = everything. */
  get test(): RecordTest | undefined {
    const test = this.#test;
    const reasons = this.#reasons;
    const only = this.#onlyUnjudged;
    return (
      test &&
      ((record) => {
        const verdict = test(record);
        if (typeof verdict === 'object') {
          reasons.set(record, verdict);
          this.#hasUnjudged = true;
          return only;
        }
        return verdict && !only;
      })
    );
  }

  /** False when the filter is not valid: then the last one stays in force. */
  change(filter: RecordsFilter): boolean {
    const compiled = compileFilter(filter);
    this.error = 'error' in compiled ? compiled.error : null;
    if ('error' in compiled) return false;
    this.#test = compiled.test;
    this.#begin(false);
    return true;
  }

  showUnjudged(only: boolean): void {
    this.#begin(only);
  }

  /** Of the records in a list; null when it could judge them all. */
  unjudged(records: readonly StoredRecord[]): UnjudgedRecords | null {
    if (this.isAsked) return this.#count(records);
    if (this.#counted?.of !== records) {
      this.#counted = { of: records, records: this.#count(records) };
    }
    return this.#counted.records;
  }

  #begin(onlyUnjudged: boolean): void {
    this.#onlyUnjudged = onlyUnjudged;
    this.#reasons = new WeakMap();
    this.#hasUnjudged = false;
    this.#counted = undefined;
  }

  #count(records: readonly StoredRecord[]): UnjudgedRecords | null {
    const found = new Map<string, { readonly reason: Unjudged; count: number }>();
    let count = 0;
    for (const record of this.#hasUnjudged ? records : []) {
      const reason = this.#reasons.get(record);
      if (reason === undefined) continue;
      count++;
      const same = found.get(reason.reason);
      if (same === undefined) found.set(reason.reason, { reason, count: 1 });
      else same.count++;
    }
    const commonest = [...found.values()].toSorted((one, other) => other.count - one.count);
    return count === 0 && !this.#onlyUnjudged
      ? null
      : {
          count,
          reasons: commonest.slice(0, toldReasons).map(({ reason }) => reason),
          only: this.#onlyUnjudged,
        };
  }
}
