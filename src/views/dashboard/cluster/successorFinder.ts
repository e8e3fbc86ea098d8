/** Finds a group that has started to read the picture's topic after the shown group had stopped. */
import type { ClusterSnapshot, PolledGroup } from '../../../services/clusters/live/clusterSnapshot.ts';

export class SuccessorFinder {
  /** The topic and the group of the previous call. */
  #shownKey = '';
  /** The first poll of each group's current run. 0 if it was running when the group was first shown. */
  #startTimes: ReadonlyMap<string, number> = new Map();
  /** The last poll in which the shown group may have been running. */
  #runningAt = 0;

  /** Call it with every poll. */
  find(
    topic: string,
    shown: PolledGroup,
    readers: readonly PolledGroup[],
    { at, groups }: ClusterSnapshot,
  ): string | undefined {
    const shownKey = JSON.stringify([topic, shown.groupId]);
    const isNew = shownKey !== this.#shownKey;
    this.#shownKey = shownKey;
    this.#startTimes = new Map(
      groups
        .filter((group) => !hasStopped(group))
        .map(({ groupId }) => [groupId, isNew ? 0 : (this.#startTimes.get(groupId) ?? at)]),
    );
    if (isNew || !hasStopped(shown)) this.#runningAt = at;
    if (!hasStopped(shown)) return undefined;
    // Eddy reports a closed connection only after the client has had time to reconnect.
    const fact = shown.progress?.fact;
    const closedAt = fact?.type === 'disconnected' || fact?.type === 'departed' ? fact.at : Infinity;
    this.#runningAt = Math.min(this.#runningAt, closedAt);
    const isLater = ({ groupId }: PolledGroup) => (this.#startTimes.get(groupId) ?? 0) > this.#runningAt;
    return readers.find((group) => isLater(group) && isConnected(group))?.groupId;
  }
}

function hasStopped(group: PolledGroup): boolean {
  return group.failure === undefined && group.lastKnown !== true && !isConnected(group);
}

/**
 * A consumer that assigns its own partitions is no member. A killed consumer remains a member until its
 * session expires, and its successor can start before that.
 */
function isConnected({ members, progress }: PolledGroup): boolean {
  const statuses = progress?.partitions.map(({ status }) => status) ?? [];
  if (statuses.some((status) => status !== 'stopped' && status !== 'unassigned')) return true;
  return members.length > 0 && !statuses.includes('stopped');
}
