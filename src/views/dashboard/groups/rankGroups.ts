/** Decides which group the Groups view opens if the user has not selected one. */
import type { GroupDetail } from '../../../client/model.ts';
import { needsAttention } from '../../../cluster/diagnosis/progress/needsAttention.ts';

/** Sorts running groups first, then groups with a problem, then by descending lag. Folded groups are last. */
export function rankGroups(groups: readonly GroupDetail[]): readonly GroupDetail[] {
  return groups.toSorted(
    (a, b) =>
      Number(a.isFolded === true) - Number(b.isFolded === true) ||
      Number(isRunning(b)) - Number(isRunning(a)) ||
      Number(needsAttention(b.progress)) - Number(needsAttention(a.progress)) ||
      (b.progress?.waiting ?? 0) - (a.progress?.waiting ?? 0) ||
      (a.groupId < b.groupId ? -1 : 1),
  );
}

/** A consumer that assigns its own partitions reads without being a member. */
function isRunning({ members, progress }: GroupDetail): boolean {
  return members.length > 0 || progress?.status === 'reading' || progress?.status === 'caught-up';
}
