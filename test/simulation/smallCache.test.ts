/** Simulates clusters that read most batches from their files, with slow, failing and corrupted reads. */
import assert from 'node:assert/strict';
import { availableParallelism } from 'node:os';
import { smallCacheBytes } from '../smallCache.ts';
import { defaultExtras } from './clients/workload.ts';
import { type HistoryOutcome, runHistories } from './histories.ts';

const durationMs = 6_000;
/** Seed 10 has one node, and the later seeds have power cuts. */
const seeds = [10, 11, 12, 13];

describe('cluster simulation with a small cache', function () {
  this.timeout(900_000);
  const outcomes = new Map<number, HistoryOutcome>();

  before(async () => {
    const histories = seeds.map((seed) => ({
      seed,
      durationMs,
      trace: false,
      cacheBytes: smallCacheBytes,
      ...defaultExtras(seed),
    }));
    await runHistories(histories, availableParallelism(), (outcome) => {
      outcomes.set(outcome.history.seed, outcome);
      return false;
    });
  });

  for (const seed of seeds) {
    it(`satisfies all invariants with seed ${seed}`, () => {
      const { failure, result } = outcomes.get(seed) ?? {};
      const replay = `npm run simulate -- --small-cache --seed ${seed} --seconds ${durationMs / 1000} --trace`;
      assert.ok(result !== undefined, `${failure?.stack ?? failure?.message}\nreplay with: ${replay}`);
      assert.ok(result.fileReads > 100 && result.readRepairs > 0, 'files were read and repaired');
    });
  }
});
