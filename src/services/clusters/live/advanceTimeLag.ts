/** Advances the time lag of a group that has not been read again. */
import { roundAgeMs } from '../../../base/time/duration.ts';
import type { Progress } from '../../../cluster/diagnosis/progress/groupProgress.ts';
import type { PolledGroup } from './clusterSnapshot.ts';

/** Returns the group with its exact time lag at `now`. */
export function advanceTimeLag(group: PolledGroup, now: number): PolledGroup {
  const { progress, timeLagAt } = group;
  if (progress === undefined || timeLagAt === undefined || now <= timeLagAt) return group;
  const advance = <Item extends Progress>(item: Item): Item => {
    // The age is 0 while the timestamp is in the future.
    if (!item.oldestAgeMs) return item;
    return { ...item, oldestAgeMs: item.oldestAgeMs + now - timeLagAt };
  };
  const partitions = progress.partitions.map(advance);
  return { ...group, timeLagAt: now, progress: { ...advance(progress), partitions } };
}

/** A stopped group remains the same object until one of its rounded time lags changes. */
export function advanceRoundedTimeLag(group: PolledGroup, now: number): PolledGroup {
  const { progress, timeLagAt, members } = group;
  if (progress === undefined || timeLagAt === undefined) return group;
  const isOutdated = ({ oldestAgeMs = 0 }: Progress): boolean =>
    oldestAgeMs > 0 && roundAgeMs(oldestAgeMs) !== roundAgeMs(oldestAgeMs + now - timeLagAt);
  return members.length > 0 || progress.partitions.some(isOutdated) ? advanceTimeLag(group, now) : group;
}
