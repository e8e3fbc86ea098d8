/** Converts the lag that an Eddy cluster has recorded into the samples of the chart. */
import type { LagPeriod } from '../../../cluster/diagnosis/lag/lagSeries.ts';
import { getSampleStepMs, type LagSample } from './lagHistory.ts';

/** @param now the time of the cluster's response */
export function toLagSamples(periods: readonly LagPeriod[], now: number): readonly LagSample[] {
  const samples: LagSample[] = [];
  for (const period of periods) {
    const ends = period.ends.map((end) => end ?? undefined);
    const committed = period.committed.map((offset) => offset ?? undefined);
    const lags = period.lags.map((lag) => lag ?? undefined);
    const received = period.received.map((count) => count ?? undefined);
    const owners = period.owners.map((owner) => owner ?? undefined);
    const stopped = owners.map((owner, index) => owner === undefined && received[index] === undefined);
    for (const agoMs of listSampleTimes(period)) {
      const ages = period.oldestAgoMs.map((oldestAgoMs, partition) => {
        if (lags[partition] === 0) return 0;
        return oldestAgoMs === null ? undefined : Math.max(0, oldestAgoMs - agoMs);
      });
      samples.push({
        at: now - agoMs,
        ends,
        committed,
        lags,
        received,
        owners,
        stopped,
        ages,
        isConnected: samples.length > 0,
      });
    }
  }
  return samples;
}

function listSampleTimes({ startAgoMs, endAgoMs, ends }: LagPeriod): readonly number[] {
  const stepMs = getSampleStepMs(ends.length);
  const length = Math.round((startAgoMs - endAgoMs) / stepMs);
  return [...Array.from({ length }, (_, index) => Math.round(startAgoMs - index * stepMs)), endAgoMs];
}
