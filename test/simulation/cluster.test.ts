/**
 * Whole clusters under loss, delay, partitions, crashes and restarts, each history a function of its seed.
 * The checkers fail a history that loses an acknowledged record; this file runs one seed of each climate,
 * some seeds with power cuts, and some with little memory. A soak run adds as many extra seeds.
 */
import assert from 'node:assert/strict';
import { availableParallelism } from 'node:os';
import { climateCount, climateOf } from './climates.ts';
import type { SimulationResult } from './clusterSimulator.ts';
import {
  firstExtraSeed,
  type History,
  type HistoryOutcome,
  runHistories,
  runsExtraSeeds,
} from './histories.ts';

const durationMs = 6_000;
/** So little that records must go all the time; what nobody may drop, such as metadata, still fits. */
const memoryLimitBytes = 260_000;
const known = seedsFrom(1).map(historyOf);
const others = runsExtraSeeds ? seedsFrom(firstExtraSeed).map(historyOf) : [];
/** In which nodes lose what their disks have not synced. */
const cut = [12, 14, 16].map(historyOf);
const otherCut = runsExtraSeeds ? firstWithPowerCuts(firstExtraSeed, 3).map(historyOf) : [];
const capped = [41, 46, 58].map((seed) => ({ ...historyOf(seed), memoryLimitBytes }));
const otherCapped = others.slice(0, 3).map((history) => ({ ...history, memoryLimitBytes }));

describe('simulation of the cluster', function () {
  // The histories only compute, so the limit guards against a hang and not against a busy machine.
  this.timeout(900_000);
  const outcomes = new Map<History, HistoryOutcome>();

  before(async () => {
    const all = [...known, ...others, ...cut, ...otherCut, ...capped, ...otherCapped];
    let told = 0;
    await runHistories(all, availableParallelism(), (outcome) => {
      outcomes.set(all[told++] as History, outcome);
      return false;
    });
  });

  for (const history of [...known, ...others, ...cut, ...otherCut]) {
    it(`seed ${history.seed} keeps every promise`, () => {
      const { failure } = outcomes.get(history) ?? {};
      const replay = `npm run simulate -- --plain --seed ${history.seed} --seconds ${durationMs / 1000} --trace`;
      assert.ok(failure === undefined, `${failure?.stack ?? failure?.message}\nreplay with: ${replay}`);
    });
  }

  for (const history of [...capped, ...otherCapped]) {
    it(`seed ${history.seed} keeps every promise but for what a cap on memory removes`, () => {
      const { failure, result } = outcomes.get(history) ?? {};
      assert.ok(failure === undefined, failure?.stack ?? failure?.message);
      if (capped.includes(history)) assert.ok((result?.droppedBytes ?? 0) > 10_000, 'records were dropped');
    });
  }

  it('the same seed makes the same history, on however many threads', async () => {
    const again: (string | undefined)[] = [];
    const repeated = [...known.slice(0, 2), ...cut.slice(0, 1), ...capped.slice(0, 1)];
    await runHistories(repeated, repeated.length, ({ result }) => {
      again.push(result?.hash);
      return false;
    });
    assert.deepEqual(
      again,
      repeated.map((history) => outcomes.get(history)?.result?.hash),
    );
    assert.equal(new Set(again).size, repeated.length);
  });

  it('the histories are not idle: records, elections, controllers, generations, snapshots', () => {
    const sum = (of: keyof SimulationResult): number =>
      known.reduce((total, history) => total + Number(outcomes.get(history)?.result?.[of as 'elections']), 0);
    assert.ok(sum('acknowledgedRecords') > 100);
    assert.ok(sum('deletions') > 3);
    assert.ok(sum('elections') > known.length);
    assert.ok(sum('controllers') > known.length);
    assert.ok(sum('replays') > known.length);
    assert.ok(sum('removedRecords') > 100);
    assert.ok(sum('generations') > known.length);
    assert.ok(sum('snapshotFetches') > known.length);
    assert.ok(cut.reduce((total, history) => total + (outcomes.get(history)?.result?.powerCuts ?? 0), 0) > 2);
  });
});

function historyOf(seed: number): History {
  return { seed, durationMs, trace: false };
}

function firstWithPowerCuts(from: number, count: number): readonly number[] {
  const seeds: number[] = [];
  for (let seed = from; seeds.length < count; seed += 1) if (climateOf(seed).powerCuts) seeds.push(seed);
  return seeds;
}

/** One of each climate. */
function seedsFrom(first: number): readonly number[] {
  return Array.from({ length: climateCount }, (_, index) => first + index);
}
