/** What the members of a streams group shall have: when that is made anew, and how. */
import { getNumericGroupConfig } from '../groupConfigs.ts';
import type { ShardState } from '../shardState.ts';
import { type ConfiguredTopology, configureTopology } from './configuredTopology.ts';
import { carryOut, GroupChange } from './groupChange.ts';
import { assignTasks } from './stickyAssignor.ts';
import { noTaskOffsets } from './taskOffsets.ts';
import { areSame, noTasks, type Tasks } from './tasks.ts';

const firstAssignment = 'first assignment';

/**
 * An empty group waits a while for more members, so that the first one does not build up the state of all
 * tasks.
 */
export function assignLater(shard: ShardState, groupId: string): void {
  const { configs, timers, streamsGroups, topics } = shard;
  const delayMs = getNumericGroupConfig(configs, groupId, 'streams.initial.rebalance.delay.ms');
  if (delayMs === 0 || timers.isScheduled(groupId, firstAssignment)) return;
  timers.schedule(groupId, firstAssignment, delayMs, () => {
    const group = streamsGroups.get(groupId);
    if (group?.topology === undefined || group.members.size === 0) return;
    const change = new GroupChange(group);
    makeTargets(shard, change, configureTopology(group.topology, topics));
    // Refused by the log, they are made with the next heartbeat.
    carryOut(shard, change, () => {});
  });
}

/** Why targets that are due are not made yet; undefined when nothing is in the way. */
export function delayOf({ configs, timers }: ShardState, { group }: GroupChange): string | undefined {
  const { groupId, targetsMadeAt } = group;
  if (timers.isScheduled(groupId, firstAssignment)) {
    return 'Assignment delayed due to the configured initial rebalance delay.';
  }
  const intervalMs = getNumericGroupConfig(configs, groupId, 'streams.assignment.interval.ms');
  return targetsMadeAt > 0 && timers.now < targetsMadeAt + intervalMs
    ? 'Assignment delayed due to the configured assignment interval.'
    : undefined;
}

/** Makes the targets for the group's present epoch. While topics are missing, nobody shall have anything. */
export function makeTargets(
  { configs, timers }: ShardState,
  change: GroupChange,
  { subtopologies, problem }: ConfiguredTopology,
): void {
  const { group } = change;
  const { epoch, members, targets, groupId, live } = group;
  const replicas = getNumericGroupConfig(configs, groupId, 'streams.num.standby.replicas');
  const assignable = Array.from(members.values(), ({ memberId, metadata, held }) => {
    const { reached } = live.taskOffsets.get(memberId) ?? noTaskOffsets;
    return {
      memberId,
      processId: metadata.processId,
      before: { active: new Set(held.active.keys()), standby: held.standby },
      offsets: new Map(Array.from(reached, ([task, { offset }]) => [task, offset] as const)),
    };
  });
  const parts = Array.from(
    subtopologies?.values() ?? [],
    ({ subtopologyId, tasks, stateChangelogTopics }) => ({
      subtopologyId,
      tasks,
      isStateful: stateChangelogTopics.length > 0,
    }),
  );
  const made: ReadonlyMap<string, Tasks> =
    problem === undefined
      ? assignTasks(assignable, parts, replicas)
      : new Map(Array.from(members.keys(), (memberId) => [memberId, noTasks]));
  for (const [memberId, tasks] of made) {
    const before = targets.get(memberId);
    if (before === undefined || !areSame(before, tasks)) change.write({ type: 'target', memberId, tasks });
  }
  change.write({ type: 'targets', epoch, at: timers.now });
}
