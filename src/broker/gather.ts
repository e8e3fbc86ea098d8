/**
 * One answer out of many: for the requests that name several groups, each of which its own shard answers for.
 */

/** Asks for each item, and hands on the answers in the order of the items once all are there. */
export function gather<Item, Result>(
  items: readonly Item[],
  run: (item: Item, done: (result: Result) => void) => void,
  done: (results: readonly Result[]) => void,
): void {
  const results: Result[] = new Array(items.length);
  let remaining = items.length;
  if (remaining === 0) done(results);
  items.forEach((item, index) => {
    run(item, (result) => {
      results[index] = result;
      remaining -= 1;
      if (remaining === 0) done(results);
    });
  });
}
