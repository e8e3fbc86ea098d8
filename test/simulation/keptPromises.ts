/** Tests of histories in which one more kind of client takes part: each seed keeps every promise. */
import assert from 'node:assert/strict';
import { availableParallelism } from 'node:os';
import { firstExtraSeed, type HistoryOutcome, runHistories, runsExtraSeeds } from './histories.ts';

const durationMs = 6_000;
const flags = {
  transactions: '--transactions',
  consumerGroup: '--consumer-group',
  shareGroup: '--share-group',
  streamsGroup: '--streams-group',
} as const;

/**
 * Adds a test for each seed to the suite around it.
 * @param fixedSeeds the seeds that always run; a soak run adds as many extra seeds
 * @returns once they ran, the traces of the known ones
 */
export function itSatisfiesInvariants(
  fixedSeeds: readonly number[],
  clients: keyof typeof flags,
): () => readonly (readonly string[])[] {
  const extraSeeds = runsExtraSeeds ? fixedSeeds.map((_, index) => firstExtraSeed + index) : [];
  const seeds = [...fixedSeeds, ...extraSeeds];
  const outcomes = new Map<number, HistoryOutcome>();

  before(async () => {
    const histories = seeds.map((seed) => ({ seed, durationMs, trace: true, [clients]: true }));
    await runHistories(histories, availableParallelism(), (outcome) => {
      outcomes.set(outcome.history.seed, outcome);
      return false;
    });
  });

  for (const seed of seeds) {
    it(`seed ${seed} keeps every promise`, () => {
      const { failure } = outcomes.get(seed) ?? {};
      const replay = `npm run simulate -- ${flags[clients]} --seed ${seed} --seconds ${durationMs / 1000} --trace`;
      assert.ok(failure === undefined, `${failure?.stack ?? failure?.message}\nreplay with: ${replay}`);
    });
  }

  return () => fixedSeeds.map((seed) => outcomes.get(seed)?.trace ?? []);
}
