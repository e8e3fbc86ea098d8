/**
 * Tasks of Kafka Streams: one for each partition that a subtopology reads, each by its key. Active tasks
 * process records, standby tasks keep a copy of the state. (Kafka's messages also know warm-up tasks; Kafka
 * 4.4 assigns none.)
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

/** What a member has, the active tasks with the epoch in which they were given to it. */
export interface HeldTasks {
  readonly active: ReadonlyMap<string, number>;
  readonly standby: ReadonlySet<string>;
}

/** Tasks as messages name them. */
export interface NamedTasks {
  readonly activeTasks: readonly TaskIds[];
  readonly standbyTasks: readonly TaskIds[];
  readonly warmupTasks: readonly TaskIds[];
}

export const noTasks: Tasks = { active: new Set(), standby: new Set() };

export const nothingHeld: HeldTasks = { active: new Map(), standby: new Set() };

export function taskSet(tasks: readonly TaskIds[]): ReadonlySet<string> {
  return new Set(
    tasks.flatMap(({ subtopologyId, partitions }) =>
      partitions.map((partition) => partitionKey(subtopologyId, partition)),
    ),
  );
}

export function partitionOf(task: string): number {
  return Number(task.slice(task.lastIndexOf(':') + 1));
}

/** In the order of subtopologies and partitions. */
export function bySubtopology(tasks: Iterable<string>): TaskIds[] {
  return groupByTopic([...tasks].sort()).map(({ topicId, partitions }) => ({
    subtopologyId: topicId,
    partitions,
  }));
}

export function named({ active, standby }: Tasks | HeldTasks): NamedTasks {
  return {
    activeTasks: bySubtopology(active.keys()),
    standbyTasks: bySubtopology(standby.keys()),
    warmupTasks: [],
  };
}

export function areSame(one: Tasks | HeldTasks, other: Tasks | HeldTasks): boolean {
  return haveSameKeys(one.active, other.active) && haveSameKeys(one.standby, other.standby);
}

export function hasAll(tasks: Tasks, { active, standby }: HeldTasks): boolean {
  return (
    [...active.keys()].every((task) => tasks.active.has(task)) &&
    [...standby].every((task) => tasks.standby.has(task))
  );
}
