/**
 * Sets of Kafka Streams tasks. There is one task for each partition that a subtopology reads, identified by a
 * string key. Active tasks process records, and standby tasks keep a copy of the state. The protocol also has
 * warm-up tasks, but Kafka 4.4 does not assign them.
 */
import { partitionKey } from '../../partitionKey.ts';
import { groupByTopic, haveSameKeys } from '../consumer/partitions.ts';

export interface TaskIds {
  readonly subtopologyId: string;
  readonly partitions: readonly number[];
}

export interface Tasks {
  readonly active: ReadonlySet<string>;
  readonly standby: ReadonlySet<string>;
}

/** A member's tasks. Each active task maps to the epoch in which it was assigned. */
export interface AssignedTasks {
  readonly active: ReadonlyMap<string, number>;
  readonly standby: ReadonlySet<string>;
}

/** Tasks in the format of requests and records. */
export interface TaskLists {
  readonly activeTasks: readonly TaskIds[];
  readonly standbyTasks: readonly TaskIds[];
  readonly warmupTasks: readonly TaskIds[];
}

export const noTasks: Tasks = { active: new Set(), standby: new Set() };

export const noAssignedTasks: AssignedTasks = { active: new Map(), standby: new Set() };

export function taskSet(tasks: readonly TaskIds[]): ReadonlySet<string> {
  return new Set(
    tasks.flatMap(({ subtopologyId, partitions }) =>
      partitions.map((partition) => partitionKey(subtopologyId, partition)),
    ),
  );
}

export function taskPartition(task: string): number {
  return Number(task.slice(task.lastIndexOf(':') + 1));
}

/** Groups task keys by subtopology, sorted by subtopology and partition. */
export function groupBySubtopology(tasks: Iterable<string>): TaskIds[] {
  return groupByTopic([...tasks].sort()).map(({ topicId, partitions }) => ({
    subtopologyId: topicId,
    partitions,
  }));
}

export function toTaskLists({ active, standby }: Tasks | AssignedTasks): TaskLists {
  return {
    activeTasks: groupBySubtopology(active.keys()),
    standbyTasks: groupBySubtopology(standby.keys()),
    warmupTasks: [],
  };
}

export function areTasksEqual(a: Tasks | AssignedTasks, b: Tasks | AssignedTasks): boolean {
  return haveSameKeys(a.active, b.active) && haveSameKeys(a.standby, b.standby);
}

export function includesAllTasks(tasks: Tasks, { active, standby }: AssignedTasks): boolean {
  return (
    [...active.keys()].every((task) => tasks.active.has(task)) &&
    [...standby].every((task) => tasks.standby.has(task))
  );
}
