/**
 * One answer out of many: for the requests that name several groups, each of which its own shard answers for.
 */

/** Asks for each item, and hands on the answers in the order of the items once all are there. */
export function gather<Item, Answer>(
  items: readonly Item[],
  ask: (item: Item, done: (answer: Answer) => void) => void,
  done: (answers: readonly Answer[]) => void,
): void {
  const answers: Answer[] = new Array(items.length);
  let missing = items.length;
  if (missing === 0) done(answers);
  items.forEach((item, index) => {
    ask(item, (answer) => {
      answers[index] = answer;
      missing -= 1;
      if (missing === 0) done(answers);
    });
  });
}
