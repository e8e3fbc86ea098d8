/** Runs an asynchronous function for many items, with a limit on the calls in progress. */

/**
 * Returns the results in the order of the items. After a failure, no further call starts. The first error is
 * thrown when the running calls have ended, so that nothing changes after the caller has handled it.
 */
export async function mapConcurrently<Item, Result>(
  items: readonly Item[],
  maxConcurrentCalls: number,
  action: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  const errors: unknown[] = [];
  const entries = items.entries();
  const runWorker = async (): Promise<void> => {
    try {
      for (const [index, item] of entries) {
        if (errors.length > 0) return;
        results[index] = await action(item);
      }
    } catch (error) {
      errors.push(error);
    }
  };
  await Promise.all(Array.from({ length: Math.min(maxConcurrentCalls, items.length) }, runWorker));
  if (errors.length > 0) throw errors[0];
  return results;
}
