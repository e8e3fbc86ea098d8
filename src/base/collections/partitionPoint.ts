/** Binary search in a sorted list. */

/**
 * Returns the number of items at the start of the list for which `isBefore` is true. In the list, all of
 * these items must come before all other items.
 */
export function partitionPoint<T>(items: ArrayLike<T>, isBefore: (item: T) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(items[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}
