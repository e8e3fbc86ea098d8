/** Decides when a streams group gets a new target assignment, and computes it. */
import { getNumericGroupConfig } from '../groupConfigs.ts';
import type { ShardState } from '../shardState.ts';
import { type ConfiguredTopology, configureTopology } from './configuredTopology.ts';
import { assignTasks } from './stickyAssignor.ts';
import { commitStreamsGroupChange, StreamsGroupChange } from './streamsGroupChange.ts';
import { noTaskOffsets } from './taskOffsets.ts';
import { areTasksEqual, noTasks, type Tasks } from './tasks.ts';

const initialDelayTimer = 'first assignment';

/**
 * Delays the first assignment so that more members can join. Otherwise the first member would get all tasks
 * and restore the state of all of them.
 */
export function scheduleInitialAssignment(shard: ShardState, groupId: string): void {
  const { configs, timers, streamsGroups, topics } = shard;
  const delayMs = getNumericGroupConfig(configs, groupId, 'streams.initial.rebalance.delay.ms');
  if (delayMs === 0 || timers.isScheduled(groupId, initialDelayTimer)) return;
  timers.schedule(groupId, initialDelayTimer, delayMs, () => {
    const group = streamsGroups.get(groupId);
    if (group?.topology === undefined || group.members.size === 0) return;
    const change = new StreamsGroupChange(group);
    updateTargetAssignment(shard, change, configureTopology(group.topology, topics));
    // If the write fails, the next heartbeat computes the assignment.
    commitStreamsGroupChange(shard, change, () => {});
  });
}

/** Returns the reason why a new target assignment must wait, or undefined if it can be computed now. */
export function assignmentDelayReason(
  { configs, timers }: ShardState,
  { group }: StreamsGroupChange,
): string | undefined {
  const { groupId, assignmentTimestamp } = group;
  if (timers.isScheduled(groupId, initialDelayTimer)) {
    return 'Assignment delayed due to the configured initial rebalance delay.';
  }
  const intervalMs = getNumericGroupConfig(configs, groupId, 'streams.assignment.interval.ms');
  return assignmentTimestamp > 0 && timers.now < assignmentTimestamp + intervalMs
    ? 'Assignment delayed due to the configured assignment interval.'
    : undefined;
}

/** Computes the target assignment for the current group epoch. It is empty while topics are missing. */
export function updateTargetAssignment(
  { configs, timers }: ShardState,
  change: StreamsGroupChange,
  { subtopologies, problem }: ConfiguredTopology,
): void {
  const { group } = change;
  const { epoch, members, targets, groupId, inMemoryState } = group;
  const replicas = getNumericGroupConfig(configs, groupId, 'streams.num.standby.replicas');
  const assignableMembers = Array.from(members.values(), ({ memberId, metadata, assigned }) => {
    const { current } = inMemoryState.taskOffsets.get(memberId) ?? noTaskOffsets;
    return {
      memberId,
      processId: metadata.processId,
      previousTasks: { active: new Set(assigned.active.keys()), standby: assigned.standby },
      offsets: new Map(Array.from(current, ([task, { offset }]) => [task, offset] as const)),
    };
  });
  const assignableSubtopologies = Array.from(
    subtopologies?.values() ?? [],
    ({ subtopologyId, tasks, stateChangelogTopics }) => ({
      subtopologyId,
      tasks,
      isStateful: stateChangelogTopics.length > 0,
    }),
  );
  const assignment: ReadonlyMap<string, Tasks> =
    problem === undefined
      ? assignTasks(assignableMembers, assignableSubtopologies, replicas)
      : new Map(Array.from(members.keys(), (memberId) => [memberId, noTasks]));
  for (const [memberId, tasks] of assignment) {
    const previous = targets.get(memberId);
    if (previous === undefined || !areTasksEqual(previous, tasks))
      change.write({ type: 'target', memberId, tasks });
  }
  change.write({ type: 'targets', epoch, at: timers.now });
}
