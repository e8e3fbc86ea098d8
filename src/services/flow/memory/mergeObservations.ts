/** Adds the current traffic to the stored observations, and removes those that it contradicts. */
import { compareIds } from '../flowIds.ts';
import { isSharedId } from '../matchPublishers.ts';
import { type LiveObservation, type Observation, toArrowKey, toObservationKey } from './observation.ts';

/** Times are rounded down, so that unchanged traffic rarely causes a write. */
export const observationIntervalMs = 15 * 60_000;
const maxAgeMs = 90 * 24 * 60 * 60_000;
const maxIdsPerArrow = 10;
const maxPerService = 500;
const maxObservations = 5_000;

/** @param folders the services of this workspace. Another project may use the same IDs. */
export function mergeObservations(
  stored: readonly Observation[],
  live: readonly LiveObservation[],
  folders: ReadonlySet<string>,
  now: number,
): readonly Observation[] {
  const previous = new Map(stored.map((observation) => [toObservationKey(observation), observation]));
  const replaced = new Set(live.flatMap(listScopes));
  const isRetained = (observation: Observation): boolean =>
    !folders.has(observation.folder) || !listScopes(observation).some((scope) => replaced.has(scope));
  const merged = new Map([...previous].filter(([, observation]) => isRetained(observation)));
  const connectedLast = live.toSorted((a, b) => Number(a.isConnected) - Number(b.isConnected));
  for (const { isConnected, ...observation } of connectedLast) {
    const key = toObservationKey(observation);
    const earlier = previous.get(key);
    const seenAt =
      earlier === undefined || isConnected ? now - (now % observationIntervalMs) : earlier.seenAt;
    // After an edit, the application still runs the old code until it restarts. A gap indicates a restart.
    const isSameRun = earlier !== undefined && seenAt - earlier.seenAt <= observationIntervalMs;
    const wasInCode = observation.wasInCode || (isSameRun && earlier.wasInCode);
    merged.set(key, { ...observation, wasInCode, seenAt });
    if (observation.program !== undefined)
      merged.delete(toObservationKey({ ...observation, program: undefined }));
  }
  const newestFirst = [...merged]
    .sort(([keyA, a], [keyB, b]) => b.seenAt - a.seenAt || compareIds(keyA, keyB))
    .map(([, observation]) => observation);
  const perArrow = limitPerKey(omitExpired(newestFirst, now), toArrowKey, maxIdsPerArrow);
  return limitPerKey(perArrow, ({ folder }) => folder, maxPerService).slice(0, maxObservations);
}

export function omitExpired(observations: readonly Observation[], now: number): readonly Observation[] {
  return observations.filter(({ seenAt }) => now - seenAt < maxAgeMs);
}

/**
 * Returns the keys within which live traffic is complete: the owner of an ID in a topic, and the topics of a
 * service's group. A publisher may use its other topics later.
 */
function listScopes({ folder, program, kind, id, topic }: Omit<Observation, 'seenAt'>): readonly string[] {
  const owner = JSON.stringify([kind, id, topic]);
  if (kind === 'group') return [owner, JSON.stringify([folder, program?.name, id])];
  return isSharedId(id) ? [] : [owner];
}

function limitPerKey(
  observations: readonly Observation[],
  toKey: (observation: Observation) => string,
  maxCount: number,
): readonly Observation[] {
  const counts = new Map<string, number>();
  return observations.filter((observation) => {
    const key = toKey(observation);
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return count <= maxCount;
  });
}
