/** Searches for a seed whose history detects a mutation. */
import { selectFaultProfile } from '../faultProfiles.ts';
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

/** Returns the history that tests a mutation with one seed. */
export function createHistory(mutation: Mutation, seed: number): History {
  return { seed, durationMs, trace: false, quorumOnly: isQuorumMutation(mutation), ...mutation.extras };
}

function* histories(mutation: Mutation, seeds: number, first: number | undefined): Generator<History> {
  if (first !== undefined) yield createHistory(mutation, first);
  const count = isQuorumMutation(mutation) ? seeds * quorumSeedFactor : seeds;
  for (let seed = 1; seed <= count; seed += 1) {
    if (mutation.needsPowerCuts === true && !selectFaultProfile(seed).powerCuts) continue;
    yield createHistory(mutation, seed);
  }
}

function isQuorumMutation({ file }: Mutation): boolean {
  return file.startsWith('cluster/broker/quorum/');
}
