/** The order of groups that the side bar and Publish share. */
import { removeFailureSuffix } from '../../../formats/naming/derivedTopics.ts';
import type { PolledGroup } from './clusterSnapshot.ts';

/** A stopped group keeps its position for this long, so that a restart moves no row. */
const maxRestartMs = 10 * 60_000;

/**
 * Groups that run, have just stopped or are named in the code come first, by name. The leftovers follow, the
 * most recently stopped first. If that time is unknown, the smallest lag leads.
 * @param listCodeGroups Is called only if a group can be a leftover, because it starts a scan.
 */
export function sortLeftoversLast(
  groups: readonly PolledGroup[],
  now: number,
  listCodeGroups: () => readonly string[],
): readonly PolledGroup[] {
  const byName = groups.toSorted((a, b) => (a.groupId < b.groupId ? -1 : 1));
  const stopped = byName.filter(isStopped).filter((group) => {
    const stoppedAt = findStopTime(group);
    return stoppedAt === undefined || now - stoppedAt > maxRestartMs;
  });
  if (stopped.length === 0) return byName;
  const named = new Set(listCodeGroups());
  const unnamed = stopped.filter(
    ({ groupId }) => !named.has(groupId) && !named.has(removeFailureSuffix(groupId)),
  );
  const leftovers = new Set(unnamed.sort(compareLeftovers));
  return [...byName.filter((group) => !leftovers.has(group)), ...leftovers];
}

function isStopped({ progress, members, lastKnown }: PolledGroup): boolean {
  if (lastKnown) return members.length === 0;
  // After a restart of the cluster, the restored members can still reconnect.
  if (progress?.status !== 'stopped' || progress.fact?.type === 'notConnected') return false;
  // One member that has ended determines the status, although the others still read.
  return progress.partitions.every(({ status }) => status === 'stopped' || status === 'unassigned');
}

function findStopTime({ progress, lastWarning }: PolledGroup): number | undefined {
  const known = progress ?? lastWarning;
  if (known === undefined) return undefined;
  // The group's fact is the most notable one, which may not be the latest departure.
  let latest: number | undefined;
  for (const { fact } of [known, ...known.partitions]) {
    const isDeparture =
      fact?.type === 'noMembers' || fact?.type === 'departed' || fact?.type === 'disconnected';
    if (isDeparture && fact.at !== undefined) latest = Math.max(latest ?? fact.at, fact.at);
  }
  return latest;
}

/** An unknown time or lag sorts after every known one. */
function compareLeftovers(a: PolledGroup, b: PolledGroup): number {
  const getLag = ({ progress }: PolledGroup): number => progress?.waiting ?? Number.MAX_SAFE_INTEGER;
  return (findStopTime(b) ?? 0) - (findStopTime(a) ?? 0) || getLag(a) - getLag(b);
}
