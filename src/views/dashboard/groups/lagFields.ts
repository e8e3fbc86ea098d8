/** Converts the progress of a partition, a topic or a group into the lag that the webview shows. */
import type { Progress } from '../../../cluster/diagnosis/progress/groupProgress.ts';
import type { LagFields } from './groupsProtocol.ts';

export function toLagFields(progress: Progress | undefined): LagFields {
  return {
    lag: progress?.waiting ?? null,
    isApproximate: progress?.isApproximate ?? false,
    timeLagMs: (progress && getAgeMs(progress)) ?? null,
  };
}

export function getAgeMs({ waiting, oldestAgeMs }: Progress): number | undefined {
  return waiting === 0 ? 0 : oldestAgeMs;
}
