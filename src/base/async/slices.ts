/** Splits long work into time slices, so that the extension host stays responsive. */
import { setImmediate as nextTurn } from 'node:timers/promises';

const sliceMs = 12;
const itemsPerClockRead = 32;

/**
 * Calls `work` with each item. After each time slice, it yields to the event loop, and then stops if
 * `shouldContinue` returns false.
 */
export async function forEachInSlices<Item>(
  items: readonly Item[],
  work: (item: Item) => void,
  shouldContinue: () => boolean,
): Promise<void> {
  let sliceEnd = performance.now() + sliceMs;
  for (let index = 0; index < items.length; index++) {
    work(items[index] as Item);
    if ((index + 1) % itemsPerClockRead === 0 && performance.now() >= sliceEnd) {
      await nextTurn();
      if (!shouldContinue()) return;
      sliceEnd = performance.now() + sliceMs;
    }
  }
}
