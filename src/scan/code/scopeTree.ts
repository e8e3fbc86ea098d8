/**
 * What is known where. Scopes lie in each other or apart, so those around a place are found by halving and by
 * climbing, however many functions have a variable of the same name.
 */
import { partitionPoint } from '../../base/partitionPoint.ts';

interface Range {
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
}

/** All that is known in exactly this range, in the order of the text. */
export interface Scope<T> extends Range {
  readonly items: readonly T[];
  /** The next scope around it that has anything of its own. */
  readonly outer: Scope<T> | undefined;
}

export class ScopeTree<T extends Range> {
  /** By where they begin, outer ones first. */
  readonly #scopes: readonly Scope<T>[];

  constructor(items: readonly T[]) {
    const scopes: Scope<T>[] = [];
    let own: T[] = [];
    let last: Scope<T> | undefined;
    for (const item of [...items].sort((a, b) => a.from - b.from || b.to - a.to)) {
      const { from, to } = item;
      if (last?.from !== from || last.to !== to) {
        own = [];
        last = { from, to, items: own, outer: findScopeReaching(last, to) };
        scopes.push(last);
      }
      own.push(item);
    }
    this.#scopes = scopes;
  }

  /** The innermost scope that holds the offsets from `at` up to `end`. */
  findInnermost(offset: number, end: number = offset + 1): Scope<T> | undefined {
    return findScopeReaching(this.#scopes[this.#countStartingAtOrBefore(offset) - 1], end);
  }

  /** Whether some scope lies in the range, or is the same. */
  hasWithin({ from, to }: Range): boolean {
    const last = this.#scopes[this.#countStartingAtOrBefore(to - 1) - 1];
    // Scopes lie in each other or apart: of those that begin before the end, the last one is in the range if
    // any is.
    return last !== undefined && last.from >= from && last.to <= to;
  }

  /** How many scopes begin there or before. */
  #countStartingAtOrBefore(offset: number): number {
    return partitionPoint(this.#scopes, ({ from }) => from <= offset);
  }
}

/** The scope, or the first one around it, that ends no sooner. */
function findScopeReaching<T>(scope: Scope<T> | undefined, end: number): Scope<T> | undefined {
  let current = scope;
  while (current !== undefined && current.to < end) current = current.outer;
  return current;
}
