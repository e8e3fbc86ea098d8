/**
 * Indexes items by their scope. Scopes are nested or disjoint, so a binary search followed by a walk up the
 * tree finds the scopes around an offset. This stays fast even if many functions have a variable of the same
 * name.
 */
import { partitionPoint } from '../../../../base/collections/partitionPoint.ts';

interface Range {
  readonly from: number;
  /** The end offset, exclusive. */
  readonly to: number;
}

/** A range with the items that have exactly this scope, in source order. */
export interface Scope<T> extends Range {
  readonly items: readonly T[];
  /** The nearest enclosing scope that has items. */
  readonly outer: Scope<T> | undefined;
}

export class ScopeTree<T extends Range> {
  /** The scopes, sorted by start offset with outer scopes first. */
  readonly #scopes: readonly Scope<T>[];

  constructor(items: readonly T[]) {
    const scopes: Scope<T>[] = [];
    let scopeItems: T[] = [];
    let lastScope: Scope<T> | undefined;
    for (const item of [...items].sort((a, b) => a.from - b.from || b.to - a.to)) {
      const { from, to } = item;
      if (lastScope?.from !== from || lastScope.to !== to) {
        scopeItems = [];
        lastScope = { from, to, items: scopeItems, outer: findScopeReaching(lastScope, to) };
        scopes.push(lastScope);
      }
      scopeItems.push(item);
    }
    this.#scopes = scopes;
  }

  /** Returns the innermost scope that contains the range from `offset` to `end`. */
  findInnermost(offset: number, end: number = offset + 1): Scope<T> | undefined {
    return findScopeReaching(this.#scopes[this.#countStartingAtOrBefore(offset) - 1], end);
  }

  /** Returns true if a scope is inside the range or equals it. */
  hasWithin({ from, to }: Range): boolean {
    const lastScope = this.#scopes[this.#countStartingAtOrBefore(to - 1) - 1];
    // Scopes are nested or disjoint, so it is enough to test the last scope that starts before the end of the
    // range.
    return lastScope !== undefined && lastScope.from >= from && lastScope.to <= to;
  }

  #countStartingAtOrBefore(offset: number): number {
    return partitionPoint(this.#scopes, ({ from }) => from <= offset);
  }
}

/** Walks outwards from `scope`, and returns the first scope that ends at or after `end`. */
function findScopeReaching<T>(scope: Scope<T> | undefined, end: number): Scope<T> | undefined {
  let current = scope;
  while (current !== undefined && current.to < end) current = current.outer;
  return current;
}
