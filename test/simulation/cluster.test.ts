/**
 * Simulates whole clusters under message loss, delays, network partitions, crashes and restarts. It runs one
 * seed per fault profile, some seeds with power cuts, and some with a memory limit. A soak run adds the same
 * number of extra seeds.
 */
import assert from 'node:assert/strict';
import { availableParallelism } from 'node:os';
import type { SimulationResult } from './clusterSimulator.ts';
import { faultProfileCount, selectFaultProfile } from './faultProfiles.ts';
import {
  firstExtraSeed,
  type History,
  type HistoryOutcome,
  runHistories,
  runsExtraSeeds,
} from './histories.ts';
import { smallMemoryLimitBytes as memoryLimitBytes } from './simulatedOverflow.ts';

const durationMs = 6_000;
const retentionBytes = 2_000;
const fixedHistories = seedsFrom(1).map(createHistory);
const extraHistories = runsExtraSeeds ? seedsFrom(firstExtraSeed).map(createHistory) : [];
/** Histories in which nodes lose unsynced data. */
const powerCutHistories = [12, 14, 16].map(createHistory);
const extraPowerCutHistories = runsExtraSeeds ? firstWithPowerCuts(firstExtraSeed, 3).map(createHistory) : [];
const cappedHistories = [
  { ...createHistory(47), memoryLimitBytes },
  { ...createHistory(55), memoryLimitBytes, transactions: true },
  { ...createHistory(45), memoryLimitBytes, retentionBytes },
];
const extraCappedHistories = extraHistories.slice(0, 3).map((history) => ({ ...history, memoryLimitBytes }));

describe('cluster simulation', function () {
  // The histories are CPU-bound. The timeout only catches hangs, and allows for a busy machine.
  this.timeout(900_000);
  const outcomes = new Map<History, HistoryOutcome>();

  before(async () => {
    const all = [
      ...fixedHistories,
      ...extraHistories,
      ...powerCutHistories,
      ...extraPowerCutHistories,
      ...cappedHistories,
      ...extraCappedHistories,
    ];
    let nextIndex = 0;
    await runHistories(all, availableParallelism(), (outcome) => {
      outcomes.set(all[nextIndex++] as History, outcome);
      return false;
    });
  });

  for (const history of [
    ...fixedHistories,
    ...extraHistories,
    ...powerCutHistories,
    ...extraPowerCutHistories,
  ]) {
    it(`satisfies all invariants with seed ${history.seed}`, () => {
      const { failure } = outcomes.get(history) ?? {};
      const replay = `npm run simulate -- --plain --seed ${history.seed} --seconds ${durationMs / 1000} --trace`;
      assert.ok(failure === undefined, `${failure?.stack ?? failure?.message}\nreplay with: ${replay}`);
    });
  }

  for (const history of [...cappedHistories, ...extraCappedHistories]) {
    it(`satisfies all invariants under a memory limit with seed ${history.seed}`, () => {
      const { failure, result } = outcomes.get(history) ?? {};
      assert.ok(failure === undefined, failure?.stack ?? failure?.message);
      if (cappedHistories.includes(history))
        assert.ok((result?.fileReads ?? 0) > 100, 'records were read from files');
    });
  }

  it('produces the same history for a seed, regardless of the number of threads', async () => {
    const hashes: (string | undefined)[] = [];
    const repeated = [
      ...fixedHistories.slice(0, 2),
      ...powerCutHistories.slice(0, 1),
      ...cappedHistories.slice(0, 1),
    ];
    await runHistories(repeated, repeated.length, ({ result }) => {
      hashes.push(result?.hash);
      return false;
    });
    assert.deepEqual(
      hashes,
      repeated.map((history) => outcomes.get(history)?.result?.hash),
    );
    assert.equal(new Set(hashes).size, repeated.length);
  });

  it('exercises records, deletions, elections, compaction, rebalances, snapshots and power cuts', () => {
    const sum = (field: keyof SimulationResult): number =>
      fixedHistories.reduce(
        (total, history) => total + Number(outcomes.get(history)?.result?.[field as 'elections']),
        0,
      );
    assert.ok(sum('acknowledgedRecords') > 100);
    assert.ok(sum('deletions') > 3);
    assert.ok(sum('elections') > fixedHistories.length);
    assert.ok(sum('controllers') > fixedHistories.length);
    assert.ok(sum('replays') > fixedHistories.length);
    assert.ok(sum('removedRecords') > 100);
    assert.ok(sum('generations') > fixedHistories.length);
    assert.ok(sum('snapshotFetches') > fixedHistories.length);
    assert.ok(
      powerCutHistories.reduce(
        (total, history) => total + (outcomes.get(history)?.result?.powerCuts ?? 0),
        0,
      ) > 2,
    );
  });
});

function createHistory(seed: number): History {
  return { seed, durationMs, trace: false };
}

function firstWithPowerCuts(from: number, count: number): readonly number[] {
  const seeds: number[] = [];
  for (let seed = from; seeds.length < count; seed += 1)
    if (selectFaultProfile(seed).powerCuts) seeds.push(seed);
  return seeds;
}

/** Returns one seed per fault profile. */
function seedsFrom(first: number): readonly number[] {
  return Array.from({ length: faultProfileCount }, (_, index) => first + index);
}
