/** Separates the result of a poll from its time, so that a view can detect a poll without a change. */
import type { KafkaErrorFields } from '../../../client/errors.ts';
import type { Progress } from '../../../cluster/diagnosis/progress/groupProgress.ts';
import { type ClusterSnapshot, isStale, type PolledGroup } from './clusterSnapshot.ts';

/**
 * Some results also depend on the clock: a time gets its date after midnight, and `SubscriptionGrace` needs a
 * graph in every minute.
 */
const clockStepMs = 30_000;
/**
 * A longer time lag of a stopped group advances only with the clock step. Among hundreds of groups, one would
 * otherwise reach its next minute in every poll.
 */
const maxComparedAgeMs = 600_000;
const comparedGroups = new WeakMap<PolledGroup, PolledGroup>();

/** Returns the inputs for a `ChangeDetector`. */
export function listViewInputs(
  snapshot: ClusterSnapshot | undefined,
  failure?: KafkaErrorFields,
): readonly unknown[] {
  if (snapshot === undefined) return [failure];
  // After a failure, the views show the time of the snapshot, which may no longer advance.
  if (failure !== undefined) return [failure, snapshot, Math.floor(Date.now() / clockStepMs)];
  const data = { ...snapshot, at: undefined, groups: snapshot.groups.map(toComparedGroup) };
  const times = [data.topicsAt, ...(data.offsetsAt?.values() ?? []), ...data.groups.map((group) => group.at)];
  const staleCount = times.filter((time) => isStale(snapshot, time)).length;
  return [data, staleCount, Math.floor(snapshot.at / clockStepMs)];
}

function toComparedGroup(group: PolledGroup): PolledGroup {
  const { progress } = group;
  if (progress?.status !== 'stopped') return group;
  const cached = comparedGroups.get(group);
  if (cached !== undefined) return cached;
  const compared = {
    ...group,
    timeLagAt: 0,
    progress: { ...limitAge(progress), partitions: progress.partitions.map(limitAge) },
  };
  comparedGroups.set(group, compared);
  return compared;
}

function limitAge<Item extends Progress>(progress: Item): Item {
  if ((progress.oldestAgeMs ?? 0) <= maxComparedAgeMs) return progress;
  return { ...progress, oldestAgeMs: maxComparedAgeMs };
}
