// @slow

import assert from 'node:assert/strict';
import {
  consumedPerSecond,
  ordersPerSecond,
  sendIntervalMs,
} from '../../../../../src/views/dashboard/example/orders.ts';
import type { LagSample } from '../../../../../src/views/dashboard/groups/lagHistory.ts';
import { computeLagTrend } from '../../../../../src/views/dashboard/groups/lagTrend.ts';
import {
  allColumns,
  arriveAtRandom,
  type RandomTraffic,
  simulateRandomTraffic,
  ticksPerSecond,
} from './randomTraffic.ts';

/** Two partitions that each receive 10 messages per second. Times are in seconds. */
interface Traffic {
  readonly publishEvery: number;
  readonly commitEvery: number;
  readonly sampleEvery?: number;
  /** The number of additional messages at the start. */
  readonly burst: number;
  readonly getSpeed: (second: number, partition: number) => number;
}

function simulate({ publishEvery, commitEvery, sampleEvery = 1, burst, getSpeed }: Traffic): LagSample[] {
  const samples: LagSample[] = [];
  let end = 0;
  let positions = [0, 0];
  let committed = positions;
  for (let second = 0; second < 300; second++) {
    positions = positions.map((position, index) => Math.min(end, position + getSpeed(second, index)));
    if (second === 1) end += burst;
    if ((second + 2) % publishEvery === 0) end += 10 * publishEvery;
    if (second % commitEvery === 0) committed = positions;
    if (second % sampleEvery !== 0) continue;
    const lags = committed.map((offset) => end - offset);
    samples.push({
      at: second * 1_000,
      ends: [end, end],
      committed,
      lags,
      ages: [],
      isConnected: sampleEvery > 1,
    });
  }
  return samples;
}

/** Returns the distinct arrows in a period. */
function listArrows(traffic: Traffic, fromSecond: number, untilSecond = 300): string[] {
  const samples = simulate(traffic);
  const partitions = [0, 1].map((column) => ({ column, isWorking: true }));
  const arrows = samples.flatMap(({ at }, index) => {
    if (at < fromSecond * 1_000 || at >= untilSecond * 1_000) return [];
    const { kind } = computeLagTrend(samples.slice(0, index + 1), partitions);
    return kind === 'rising' || kind === 'falling' ? kind : 'none';
  });
  return [...new Set(arrows)];
}

describe('computeLagTrend', () => {
  const situations: [string, string, number, Traffic['getSpeed']][] = [
    ['a healthy group', 'none', 0, () => 1_000],
    ['a constant backlog', 'none', 9_000, () => 10],
    ['a slow consumer', 'rising', 0, () => 4],
    ['a shrinking backlog', 'falling', 9_000, () => 20],
    ['a stuck partition', 'rising', 0, (second, partition) => (partition === 1 && second > 30 ? 0 : 1_000)],
  ];
  for (const [name, arrow, burst, getSpeed] of situations)
    for (const publishEvery of [1, 5, 30])
      for (const commitEvery of [1, 5, 12, 30])
        for (const sampleEvery of [1, 10])
          it(`${name}: publishes ${publishEvery} s, commits ${commitEvery} s, samples ${sampleEvery} s apart`, () => {
            const traffic = { publishEvery, commitEvery, sampleEvery, burst, getSpeed };
            assert.deepEqual(listArrows(traffic, 100), [arrow]);
          });

  for (const publishEvery of [1, 5, 30])
    for (const commitEvery of [1, 5, 12, 30])
      it(`drops the old arrow within a cycle: publishes ${publishEvery} s, commits ${commitEvery} s apart`, () => {
        for (const [before, after, oldArrow] of [
          [5, 20, 'rising'],
          [20, 5, 'falling'],
          [20, 0, 'falling'],
        ] as const)
          for (const changeSecond of [151, 163, 175]) {
            const getSpeed = (second: number): number => (second < changeSecond ? before : after);
            const traffic = { publishEvery, commitEvery, burst: 9_000, getSpeed };
            // Only a commit reveals the change.
            const commitSecond = Math.ceil(changeSecond / commitEvery) * commitEvery;
            const from = commitSecond + Math.max(publishEvery, commitEvery) + 1;
            assert.ok(!listArrows(traffic, from).includes(oldArrow), `${oldArrow} after second ${from}`);
          }
      });

  // The published and the committed rate must differ by more than a tenth of the committed rate.
  for (const [speed, arrow] of [
    [8.9, 'rising'],
    [9.2, 'none'],
    [11, 'none'],
    [11.3, 'falling'],
  ] as const)
    it(`shows the arrow "${arrow}" if a consumer with a backlog handles ${speed} of 10 messages`, () => {
      const traffic = { publishEvery: 1, commitEvery: 5, burst: 9_000, getSpeed: () => speed };
      assert.deepEqual(listArrows(traffic, 20), [arrow]);
    });

  it('shows no arrow for a small difference if publishes and commits have different cycles', () => {
    const traffic = { publishEvery: 5, commitEvery: 12, burst: 9_000, getSpeed: () => 10.9 };
    assert.deepEqual(listArrows(traffic, 60), ['none']);
  });

  for (const speeds of [
    [12, 8],
    [8.5, 10, 11.5],
  ])
    it(`shows no arrow for a constant backlog if the speed varies between ${speeds.join(', ')}`, () => {
      const getSpeed = (second: number): number => speeds[Math.floor(second / 5) % speeds.length] ?? 0;
      assert.deepEqual(listArrows({ publishEvery: 1, commitEvery: 5, burst: 9_000, getSpeed }, 20), ['none']);
    });

  it('rises early if a consumer commits every second, and is slightly too slow', () => {
    const traffic = { publishEvery: 1, commitEvery: 1, burst: 0, getSpeed: () => 7.5 };
    assert.deepEqual(listArrows(traffic, 8), ['rising']);
  });

  it('does not rise if a healthy consumer falls behind by one second only once', () => {
    const getSpeed = (second: number): number => (second === 50 ? 0 : 10);
    assert.deepEqual(listArrows({ publishEvery: 1, commitEvery: 1, burst: 0, getSpeed }, 0), ['none']);
  });

  it('does not mistake an outage of the consumer for its commit interval', () => {
    const getSpeed = (second: number): number => (second > 60 && second <= 120 ? 0 : 13);
    assert.deepEqual(listArrows({ publishEvery: 1, commitEvery: 5, burst: 0, getSpeed }, 135), ['falling']);
  });

  for (const commitEvery of [5, 12, 30]) {
    it(`falls after a burst, with commits every ${commitEvery} s`, () => {
      const traffic = { publishEvery: Infinity, commitEvery, burst: 9_000, getSpeed: () => 20 };
      assert.deepEqual(listArrows(traffic, commitEvery + 3), ['falling']);
    });

    it(`does not call a new, shrinking backlog rising, with commits every ${commitEvery} s`, () => {
      const traffic = { publishEvery: 1, commitEvery, burst: 9_000, getSpeed: () => 20 };
      assert.deepEqual(listArrows(traffic, 0), ['none', 'falling']);
    });
  }

  for (const publishEvery of [1, 5])
    it(`shows an added consumer within 10 s, with messages every ${publishEvery} s`, () => {
      const getSpeed = (second: number): number => (second > 100 ? 14 : 7);
      const traffic = { publishEvery, commitEvery: 5, burst: 9_000, getSpeed };
      assert.deepEqual(listArrows(traffic, 20, 100), ['rising']);
      assert.deepEqual(listArrows(traffic, 110), ['falling']);
    });

  it('is unknown after a gap, and if the lag of a partition becomes unknown', () => {
    const samples = simulate({ publishEvery: 1, commitEvery: 1, burst: 0, getSpeed: () => 4 });
    const last = samples.pop() as LagSample;
    const partitions = [0, 1].map((column) => ({ column, isWorking: true }));
    for (const change of [{ at: last.at + 9_000 }, { lags: [last.lags[0], undefined] }])
      assert.equal(computeLagTrend([...samples, { ...last, ...change }], partitions).kind, 'unknown');
  });
});

/** Returns the arrow of the columns at each sample, from the given index. */
function readArrows(samples: readonly LagSample[], columns: readonly number[], from = 0): string[] {
  const partitions = columns.map((column) => ({ column, isWorking: true }));
  return samples.slice(from).map((_, index) => {
    const { kind } = computeLagTrend(samples.slice(0, from + index + 1), partitions);
    return kind === 'rising' || kind === 'falling' ? kind : 'none';
  });
}

const scopes = { topic: allColumns, partition: [0] };

describe('computeLagTrend with random arrivals', () => {
  /** The speed is a multiple of the arrival rate. */
  const situations = {
    'a slow consumer': { arrow: 'rising', backlog: 0, speed: 0.7 },
    'a constant backlog': { arrow: 'none', backlog: 3_000, speed: 1 },
    'a shrinking backlog': { arrow: 'falling', backlog: 3_000, speed: 1.5 },
    'a healthy group': { arrow: 'none', backlog: 0, speed: 3 },
  };
  const rates = [1, 3, 10, 30];
  // Chance moves the real lag, so some readings differ. Each list has one limit for each rate of the topic.
  const table = [
    { name: 'a slow consumer', scope: 'topic', minPercent: [65, 90, 95, 100], maxChanges: [20, 12, 6, 0] },
    {
      name: 'a constant backlog',
      scope: 'topic',
      minPercent: [70, 85, 85, 95],
      maxChanges: [20, 20, 40, 15],
    },
    {
      name: 'a shrinking backlog',
      scope: 'topic',
      minPercent: [90, 100, 95, 100],
      maxChanges: [6, 0, 10, 0],
    },
    { name: 'a healthy group', scope: 'topic', minPercent: [100, 100, 100, 100], maxChanges: [0, 0, 0, 0] },
    {
      name: 'a slow consumer',
      scope: 'partition',
      minPercent: [50, 65, 90, 80],
      maxChanges: [25, 15, 35, 45],
    },
    {
      name: 'a constant backlog',
      scope: 'partition',
      minPercent: [65, 55, 85, 80],
      maxChanges: [20, 20, 40, 50],
    },
    {
      name: 'a shrinking backlog',
      scope: 'partition',
      minPercent: [70, 90, 90, 95],
      maxChanges: [12, 10, 15, 4],
    },
    {
      name: 'a healthy group',
      scope: 'partition',
      minPercent: [100, 100, 100, 100],
      maxChanges: [0, 0, 0, 0],
    },
  ] as const;
  for (const { name, scope, minPercent, maxChanges } of table)
    for (const [index, rate] of rates.entries())
      it(`${name}: the arrow of the ${scope}, if the topic receives ${rate} messages per second`, () => {
        const { arrow, backlog, speed } = situations[name];
        const traffic = {
          seconds: 250,
          commitEvery: 5,
          backlog,
          countArrivals: arriveAtRandom(rate),
          getSpeed: () => speed * rate,
        };
        const runs = [1, 2, 3].map((seed) =>
          readArrows(simulateRandomTraffic({ ...traffic, seed }), scopes[scope], 100),
        );
        const readings = runs.flat();
        const percent = (100 * readings.filter((reading) => reading === arrow).length) / readings.length;
        const changes = runs.flatMap((run) =>
          run.slice(1).filter((reading, at) => reading !== run[at]),
        ).length;
        assert.ok(percent >= (minPercent[index] as number), `${percent} % of the readings are "${arrow}"`);
        assert.ok(changes <= (maxChanges[index] as number), `The arrow changes ${changes} times`);
      });

  it('shows a change of direction within 45 s, with 3 messages per second', () => {
    const getSpeed = (second: number): number => (second < 70 ? 2 : 6);
    const traffic = {
      seconds: 130,
      commitEvery: 5,
      backlog: 300,
      countArrivals: arriveAtRandom(3),
      getSpeed,
    };
    for (const seed of [1, 2, 3]) {
      const arrows = readArrows(simulateRandomTraffic({ ...traffic, seed }), allColumns, 115);
      assert.deepEqual([...new Set(arrows)], ['falling'], `seed ${seed}`);
    }
  });
});

describe('computeLagTrend with the traffic of the example', () => {
  /** Multiplies all offsets, so the traffic is not light. No other rule depends on the scale. */
  function makeHeavy(sample: LagSample): LagSample {
    const scale = (offsets: LagSample['ends']): number[] =>
      offsets.map((offset) => 1_024 * (offset as number));
    return {
      ...sample,
      ends: scale(sample.ends),
      committed: scale(sample.committed),
      lags: scale(sample.lags),
    };
  }

  function simulateExample(
    seed: number,
    jitter: number,
    isPublishing: (second: number) => boolean,
  ): LagSample[] {
    const ticksPerSend = (sendIntervalMs * ticksPerSecond) / 1_000;
    const countArrivals: RandomTraffic['countArrivals'] = (second) => {
      const isSend = Math.round(second * ticksPerSecond) % ticksPerSend === 0;
      return isSend && isPublishing(second) ? (ordersPerSecond * sendIntervalMs) / 1_000 : 0;
    };
    // The user adds a second consumer. Practice consumers commit twice per second.
    const getSpeed = (second: number): number => (second < 40 ? 1 : 2) * consumedPerSecond;
    return simulateRandomTraffic({ seed, seconds: 55, commitEvery: 0.5, jitter, countArrivals, getSpeed });
  }

  const schedules: Record<string, (second: number) => boolean> = {
    'runs from the first sample': () => true,
    'starts just before a sample': (second) => second > 20.7,
    'starts again after a pause': (second) => second < 8 || second > 20.7,
    stops: (second) => second < 20.1,
  };
  for (const [name, isPublishing] of Object.entries(schedules))
    for (const jitter of [0, 0.4])
      it(`is as early as with heavy traffic if the example ${name}, with a jitter of ${jitter} s`, () => {
        for (let seed = 1; seed <= 5; seed++) {
          const samples = simulateExample(seed, jitter, isPublishing);
          for (const columns of [allColumns, [0], [1], [2]]) {
            const expected = readArrows(samples.map(makeHeavy), columns);
            assert.deepEqual(readArrows(samples, columns), expected, `seed ${seed}, partitions ${columns}`);
          }
        }
      });

  it('rises within 10 s', () => {
    for (let seed = 1; seed <= 5; seed++) {
      const samples = simulateExample(seed, 0.4, () => true).slice(0, 10);
      assert.ok(readArrows(samples, allColumns).includes('rising'), `seed ${seed}`);
    }
  });
});
