/** Defines the tests for histories that include one optional kind of client. */
import assert from 'node:assert/strict';
import { availableParallelism } from 'node:os';
import { firstExtraSeed, type HistoryOutcome, runHistories, runsExtraSeeds } from './histories.ts';

const durationMs = 6_000;
const flags = {
  transactions: '--transactions',
  consumerGroup: '--consumer-group',
  shareGroup: '--share-group',
  deadLetters: '--dead-letters',
  streamsGroup: '--streams-group',
} as const;

/**
 * Adds one test per seed to the enclosing suite.
 * @param fixedSeeds The seeds that always run. A soak run adds the same number of extra seeds.
 * @returns A function that returns the traces of the fixed seeds after they have run.
 */
export function itSatisfiesInvariants(
  fixedSeeds: readonly number[],
  clients: keyof typeof flags,
  { fastRejoin = false } = {},
): () => readonly (readonly string[])[] {
  const extraSeeds = runsExtraSeeds ? fixedSeeds.map((_, index) => firstExtraSeed + index) : [];
  const seeds = [...fixedSeeds, ...extraSeeds];
  const outcomes = new Map<number, HistoryOutcome>();

  before(async () => {
    const histories = seeds.map((seed) => ({ seed, durationMs, trace: true, [clients]: true, fastRejoin }));
    await runHistories(histories, availableParallelism(), (outcome) => {
      outcomes.set(outcome.history.seed, outcome);
      return false;
    });
  });

  for (const seed of seeds) {
    it(`satisfies all invariants with seed ${seed}`, () => {
      const { failure } = outcomes.get(seed) ?? {};
      const options = fastRejoin ? `${flags[clients]} --fast-rejoin` : flags[clients];
      const replay = `npm run simulate -- ${options} --seed ${seed} --seconds ${durationMs / 1000} --trace`;
      assert.ok(failure === undefined, `${failure?.stack ?? failure?.message}\nreplay with: ${replay}`);
    });
  }

  return () => fixedSeeds.map((seed) => outcomes.get(seed)?.trace ?? []);
}
