/** Searches for a seed whose history detects a mutation. */
import { type History, runHistories } from '../histories.ts';
import type { CaughtMutation } from './caught.ts';
import type { Mutation } from './installMutation.ts';

/** The simulated time per history. Many short histories find more bugs than a few long ones. */
const durationMs = 6_000;
/** Quorum-only histories are about this many times cheaper, so more seeds are tried. */
const quorumSeedFactor = 20;

/**
 * Tries the seed that caught the mutation before, then the seeds from 1 to `seeds`.
 * @param previous The entry in `caught.txt`. Its seed may be outdated if the histories have changed.
 */
export async function findCatchingSeed(
  mutation: Mutation,
  seeds: number,
  previous?: CaughtMutation,
): Promise<CaughtMutation | undefined> {
  let caught: CaughtMutation | undefined;
  await runHistories(
    histories(mutation, seeds, previous?.seed),
    1,
    ({ history: { seed }, failure }) => {
      if (failure !== undefined) caught = { name: mutation.name, seed, failure: failure.message };
      return caught !== undefined;
    },
    { mutation },
  );
  return caught;
}

function* histories(mutation: Mutation, seeds: number, first: number | undefined): Generator<History> {
  const quorumOnly = mutation.file.startsWith('broker/quorum/');
  const createHistory = (seed: number): History => ({
    seed,
    durationMs,
    trace: false,
    quorumOnly,
    ...mutation.extras,
  });
  if (first !== undefined) yield createHistory(first);
  const count = quorumOnly ? seeds * quorumSeedFactor : seeds;
  for (let seed = 1; seed <= count; seed += 1) yield createHistory(seed);
}
