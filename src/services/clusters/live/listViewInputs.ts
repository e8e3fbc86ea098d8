/** Separates the result of a poll from its time, so that a view can detect a poll without a change. */
import type { KafkaErrorFields } from '../../../client/errors.ts';
import { type ClusterSnapshot, isStale } from './clusterSnapshot.ts';

/**
 * Some results also depend on the clock: a time gets its date after midnight, and `SubscriptionGrace` needs a
 * graph in every minute.
 */
const clockStepMs = 30_000;

/** Returns the inputs for a `ChangeDetector`. */
export function listViewInputs(
  snapshot: ClusterSnapshot | undefined,
  failure?: KafkaErrorFields,
): readonly unknown[] {
  if (snapshot === undefined) return [failure];
  // After a failure, the views show the time of the snapshot, which may no longer advance.
  if (failure !== undefined) return [failure, snapshot, Math.floor(Date.now() / clockStepMs)];
  const data = { ...snapshot, at: undefined };
  const times = [data.topicsAt, ...(data.offsetsAt?.values() ?? []), ...data.groups.map((group) => group.at)];
  const staleCount = times.filter((time) => isStale(snapshot, time)).length;
  return [data, staleCount, Math.floor(snapshot.at / clockStepMs)];
}
