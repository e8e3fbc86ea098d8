/**
 * Replays recorded seeds from `caught.txt`. It verifies that the simulation detects injected bugs, and that
 * the file is up to date. `npm run simulate:mutations` runs all mutations.
 */
import assert from 'node:assert/strict';
import { runHistories } from './histories.ts';
import { readCaught, rewriteCommand } from './mutations/caught.ts';
import { createHistory } from './mutations/findCatchingSeed.ts';
import { mutations } from './mutations/mutationList.ts';

/** Mutations that cover the main checkers. Most seeds catch them. */
const mainMutationNames = [
  'leader acknowledges before the in-sync replicas have the records',
  'consumers can read beyond the high watermark',
  'leader never reports a diverging epoch to a follower',
  'coordinator responds before its records are committed',
  'read_committed consumers see open transactions',
  "fenced producer can write in its successor's transaction",
  'coordinator assigns a partition before its previous owner has revoked it',
];
/** Few seeds catch a mutation with a high recorded seed, so its entry is the first to become outdated. */
const highestSeedCount = 4;

const caught = readCaught();
const highestSeedNames = caught
  .toSorted((a, b) => b.seed - a.seed)
  .slice(0, highestSeedCount)
  .map(({ name }) => name);

function findRecordedHistory(name: string) {
  const mutation = mutations.find((candidate) => candidate.name === name);
  assert.ok(mutation !== undefined, `unknown mutation: ${name}`);
  const seed = caught.find((entry) => entry.name === name)?.seed;
  assert.ok(seed !== undefined, `caught.txt has no seed for "${name}". Run: ${rewriteCommand}`);
  return { mutation, history: createHistory(mutation, seed) };
}

describe('recorded seeds of mutations', () => {
  const names = [...new Set([...mainMutationNames, ...highestSeedNames])];

  for (const name of names) {
    it(`catches with the recorded seed: ${name}`, async () => {
      const { mutation, history } = findRecordedHistory(name);
      let isCaught = false;
      await runHistories(
        [history],
        1,
        ({ failure }) => {
          isCaught = failure !== undefined;
          return false;
        },
        { mutation },
      );
      assert.ok(isCaught, `Seed ${history.seed} no longer catches this mutation. Run: ${rewriteCommand}`);
    });
  }

  it('finds no failure with the same seeds and no mutation', async () => {
    const histories = new Map(
      names
        .map((name) => findRecordedHistory(name).history)
        .map((history) => [JSON.stringify(history), history]),
    );
    const failures: (string | undefined)[] = [];
    await runHistories(histories.values(), 1, ({ history, failure }) => {
      failures.push(failure && `seed ${history.seed}: ${failure.message}`);
      return false;
    });
    assert.deepEqual(failures, new Array(histories.size).fill(undefined));
  });
});
