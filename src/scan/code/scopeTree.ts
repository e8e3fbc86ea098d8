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
  readonly own: readonly T[];
  /** The next scope around it that has anything of its own. */
  readonly outer: Scope<T> | undefined;
}

export class ScopeTree<T extends Range> {
  /** By where they begin, outer ones first. */
  readonly #scopes: readonly Scope<T>[];

  constructor(known: readonly T[]) {
    const scopes: Scope<T>[] = [];
    let own: T[] = [];
    let last: Scope<T> | undefined;
    for (const one of [...known].sort((a, b) => a.from - b.from || b.to - a.to)) {
      const { from, to } = one;
      if (last?.from !== from || last.to !== to) {
        own = [];
        last = { from, to, own, outer: reaching(last, to) };
        scopes.push(last);
      }
      own.push(one);
    }
    this.#scopes = scopes;
  }

  /** The innermost scope that holds the offsets from `at` up to `end`. */
  around(at: number, end: number = at + 1): Scope<T> | undefined {
    return reaching(this.#scopes[this.#countUpTo(at) - 1], end);
  }

  /** Whether some scope lies in the range, or is the same. */
  hasWithin({ from, to }: Range): boolean {
    const last = this.#scopes[this.#countUpTo(to - 1) - 1];
    // Scopes lie in each other or apart: of those that begin before the end, the last one is in the range if
    // any is.
    return last !== undefined && last.from >= from && last.to <= to;
  }

  /** How many scopes begin there or before. */
  #countUpTo(at: number): number {
    return partitionPoint(this.#scopes, ({ from }) => from <= at);
  }
}

/** The scope, or the first one around it, that ends no sooner. */
function reaching<T>(scope: Scope<T> | undefined, end: number): Scope<T> | undefined {
  let found = scope;
  while (found !== undefined && found.to < end) found = found.outer;
  return found;
}
