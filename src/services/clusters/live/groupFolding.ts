/** Decides which groups all views fold into the row of stopped temporary groups. */
import { hasAbsentConsumer } from '../../../cluster/diagnosis/progress/groupProgress.ts';
import { needsAttention } from '../../../cluster/diagnosis/progress/needsAttention.ts';
import { removeFailureSuffix } from '../../../formats/naming/derivedTopics.ts';
import type { PolledGroup } from './clusterSnapshot.ts';
import { getFixedPart, isTemporaryGroupId } from './isTemporaryGroupId.ts';

/** Unchanged lists and groups keep their identity, because the views detect changes by it. */
export class GroupFolding {
  readonly #listCodeGroups: () => readonly string[];
  readonly #lists = new WeakMap<readonly PolledGroup[], readonly PolledGroup[]>();
  readonly #groups = new WeakMap<PolledGroup, PolledGroup>();

  /** @param listCodeGroups Returns the group IDs in the code. If they change, create a new instance. */
  constructor(listCodeGroups: () => readonly string[]) {
    this.#listCodeGroups = listCodeGroups;
  }

  /** Returns the groups with `isFolded`. */
  mark(groups: readonly PolledGroup[]): readonly PolledGroup[] {
    const marked = this.#lists.get(groups) ?? this.#markList(groups);
    this.#lists.set(groups, marked);
    return marked;
  }

  #markList(groups: readonly PolledGroup[]): readonly PolledGroup[] {
    const candidates = listRepeatedRuns(groups).filter(isStopped);
    if (candidates.length === 0) return groups;
    const named = new Set(this.#listCodeGroups());
    const unnamed = candidates.filter(
      ({ groupId }) => !named.has(groupId) && !named.has(removeFailureSuffix(groupId)),
    );
    const failed = findLatestFailure(unnamed);
    const folded = new Set(unnamed.filter((group) => group !== failed));
    return groups.map((group) => (folded.has(group) ? this.#markGroup(group) : group));
  }

  #markGroup(group: PolledGroup): PolledGroup {
    const marked = this.#groups.get(group) ?? { ...group, isFolded: true };
    this.#groups.set(group, marked);
    return marked;
  }
}

/** A generated ID without a similar one can belong to a lasting group, such as that of a tenant. */
function listRepeatedRuns(groups: readonly PolledGroup[]): readonly PolledGroup[] {
  const temporary = groups.filter(({ groupId }) => isTemporaryGroupId(groupId));
  const byFixedPart = Map.groupBy(temporary, ({ groupId }) => getFixedPart(groupId));
  return [...byFixedPart.values()].filter((runs) => runs.length > 1).flat();
}

/** An empty group is not enough, because a consumer that assigns its own partitions is not a member. */
function isStopped({ members, progress, failure, lastKnown }: PolledGroup): boolean {
  if (failure !== undefined || lastKnown) return false;
  return members.length === 0 && progress?.status === 'stopped' && !hasAbsentConsumer(progress);
}

/** The last consumer that failed on a message keeps its row, so that folding does not hide a crash. */
function findLatestFailure(groups: readonly PolledGroup[]): PolledGroup | undefined {
  const failures = groups.flatMap((group) => {
    const fact = group.progress?.fact;
    if (fact?.type !== 'departed' || fact.offset === undefined) return [];
    return needsAttention(group.progress) ? [{ group, at: fact.at }] : [];
  });
  return failures.sort((a, b) => b.at - a.at)[0]?.group;
}
