/** Simulates a group on three partitions that receive messages at random. Times are in seconds. */
import type { LagSample } from '../../../../../src/views/dashboard/groups/lagHistory.ts';
import { seededRandom } from '../../../../simulation/seededRandom.ts';

export interface RandomTraffic {
  readonly seed: number;
  readonly seconds: number;
  readonly commitEvery: number;
  /** The number of messages in each partition at the start. */
  readonly backlog?: number;
  /** The largest distance of a sample from its whole second. */
  readonly jitter?: number;
  /** Returns the number of messages that the topic receives in the tick that starts at this time. */
  readonly countArrivals: (second: number, random: () => number) => number;
  /** Returns the messages per second that the group can handle. Each partition gets a third. */
  readonly getSpeed: (second: number) => number;
}

export const ticksPerSecond = 10;
export const allColumns = [0, 1, 2];

/** Returns the `countArrivals` of a Poisson process. */
export function arriveAtRandom(perSecond: number): RandomTraffic['countArrivals'] {
  return (_, random) => {
    let count = 0;
    const drawGap = (): number => -Math.log(random());
    for (let at = drawGap(); at < perSecond / ticksPerSecond; at += drawGap()) count++;
    return count;
  };
}

/** Returns one sample per second. */
export function simulateRandomTraffic(traffic: RandomTraffic): LagSample[] {
  const { seed, seconds, commitEvery, backlog = 0, jitter = 0, countArrivals, getSpeed } = traffic;
  const random = seededRandom(seed);
  const samples: LagSample[] = [];
  const partitions = allColumns.map(() => ({ end: backlog, position: 0, committed: 0 }));
  let sampleSecond = 0;
  for (let tick = 0; samples.length < seconds; tick++) {
    const second = tick / ticksPerSecond;
    const handled = getSpeed(second) / ticksPerSecond / partitions.length;
    const targets = Array.from({ length: countArrivals(second, random) }, () =>
      Math.floor(random() * partitions.length),
    );
    for (const [column, partition] of partitions.entries()) {
      partition.position = Math.min(partition.end, partition.position + handled);
      partition.end += targets.filter((target) => target === column).length;
      if (tick % (commitEvery * ticksPerSecond) === 0) partition.committed = Math.floor(partition.position);
    }
    if (second < sampleSecond) continue;
    samples.push({
      at: (tick * 1_000) / ticksPerSecond,
      ends: partitions.map(({ end }) => end),
      committed: partitions.map(({ committed }) => committed),
      lags: partitions.map(({ end, committed }) => end - committed),
      ages: [],
    });
    sampleSecond = samples.length + jitter * (2 * random() - 1);
  }
  return samples;
}
