/**
 * Combines several asynchronous results, for requests that name multiple groups in different coordinator
 * shards.
 */

/**
 * Calls `run` for each item. When all calls have finished, passes their results to `done` in the order of the
 * items.
 */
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
