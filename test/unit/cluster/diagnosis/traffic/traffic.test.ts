/** Tests the progress model with generated traffic. `EDDY_SEED` and `EDDY_SEQUENCES` select the seeds. */
import assert from 'node:assert/strict';
import { scaleRuns } from '../../../../shortRun.ts';
import { readRecording } from '../table/recording.ts';
import { replay } from '../table/replay.ts';
import { findViolations } from './findViolations.ts';
import { generateTraffic, partitionCount } from './generateTraffic.ts';
import { playTraffic, type TrafficSample } from './playTraffic.ts';

const firstSeed = Number(process.env.EDDY_SEED ?? 1);
const seedCount = Number(process.env.EDDY_SEQUENCES ?? scaleRuns(50));

describe('The progress under generated traffic', () => {
  for (let seed = firstSeed; seed < firstSeed + seedCount; seed++) {
    it(`has all properties with seed ${seed}`, () => {
      assert.deepEqual([...findViolations(generateTraffic(seed))], []);
    });
  }
});

/** Returns the duration of a backlog, and the number of steps in which its lag has fallen. */
function measureCommits(samples: readonly Pick<TrafficSample, 'progress'>[]) {
  const lags = samples.map(({ progress }) => progress.waiting ?? 0).filter((lag) => lag > 0);
  return {
    seconds: lags.length,
    commitCount: lags.filter((lag, index) => lag > (lags[index + 1] ?? 0)).length,
  };
}

describe('The model consumer', () => {
  for (const [client, commits, threading, commitIntervalMs] of [
    ['spring-record', 'batch', 'pollLoop', 0],
    ['kafkajs', 'batch', 'pollLoop', 0],
    ['librdkafka', 'timer', 'inTurn', 5_000],
    ['sarama', 'timer', 'parallel', 1_000],
  ] as const) {
    it(`commits a backlog like the recording of ${client}`, () => {
      const recording = readRecording({ client, situation: 'slow-1' });
      const calls = recording.truth.filter(({ type, key }) => type === 'handled' && key?.startsWith('0@'));
      const handlerMs = ((calls.at(-1)?.at ?? 0) - (calls[0]?.at ?? 0)) / calls.length;
      const consumer = { commits, threading, commitIntervalMs, handlerMs, maxBatchSize: 500 };
      const backlog = Array.from(
        { length: partitionCount * calls.length },
        (_, index) => index % partitionCount,
      );
      const modelled = measureCommits([...playTraffic({ consumer, arrivals: [backlog] })]);
      const recorded = measureCommits(replay(recording).samples);
      for (const name of ['seconds', 'commitCount'] as const)
        assert.ok(
          Math.abs(modelled[name] / recorded[name] - 1) <= 0.25,
          `${name}: ${modelled[name]}, not ${recorded[name]}`,
        );
    });
  }
});
