/**
 * Kafka's `sticky` task assignor. As long as the load is balanced, a task is assigned to a member that
 * already has the task's local state. A standby task is never on the same instance as its active task.
 */
import { partitionKey } from '../../partitionKey.ts';
import { findLeastLoaded, StreamsInstance, StreamThread, TaskQuota } from './taskLoad.ts';
import { noTasks, type Tasks, taskPartition } from './tasks.ts';

/** The only task assignor in Kafka 4.4. */
export const stickyAssignorName = 'sticky';

export interface AssignableMember {
  readonly memberId: string;
  /** The same for all threads of one instance. */
  readonly processId: string;
  readonly previousTasks: Tasks;
  /** The offsets up to which the member's local state is restored, by task. */
  readonly offsets: ReadonlyMap<string, number>;
}

export interface AssignableSubtopology {
  readonly subtopologyId: string;
  readonly tasks: number;
  /** Only stateful subtopologies have standby tasks. */
  readonly isStateful: boolean;
}

/**
 * Returns the tasks by member ID. Every task is active on one thread and has up to `standbyReplicas` standbys
 * on other instances.
 */
export function assignTasks(
  members: readonly AssignableMember[],
  subtopologies: readonly AssignableSubtopology[],
  standbyReplicas: number,
): ReadonlyMap<string, Tasks> {
  const tasks = listTasks(subtopologies);
  const statefulTasks = listTasks(subtopologies.filter(({ isStateful }) => isStateful));
  const allocation = new Allocation(
    members,
    tasks.length,
    tasks.length + statefulTasks.length * standbyReplicas,
  );
  allocation.assignActive(tasks);
  // Reverse order spreads the standby tasks differently from the active tasks.
  if (standbyReplicas > 0) allocation.assignStandby(statefulTasks.toReversed(), standbyReplicas);
  return new Map(allocation.threads.map(({ memberId, active, standby }) => [memberId, { active, standby }]));
}

function listTasks(subtopologies: readonly AssignableSubtopology[]): readonly string[] {
  return subtopologies.flatMap(({ subtopologyId, tasks }) =>
    Array.from({ length: tasks }, (_, partition) => partitionKey(subtopologyId, partition)),
  );
}

class Allocation {
  readonly threads: readonly StreamThread[];
  readonly #instances: readonly StreamsInstance[];
  /** The thread on which each task was active. */
  readonly #previousOwners = new Map<string, StreamThread>();
  /** The threads that have a copy of each task's state, best candidate first. */
  readonly #stateHolders: ReadonlyMap<string, readonly StreamThread[]>;
  readonly #activeQuota: TaskQuota;
  readonly #totalQuota: TaskQuota;

  constructor(members: readonly AssignableMember[], activeTasks: number, allTasks: number) {
    const instances = new Map<string, StreamsInstance>();
    this.threads = members.map(({ memberId, processId, previousTasks }) => {
      const instance = instances.get(processId) ?? new StreamsInstance();
      instances.set(processId, instance);
      const thread = new StreamThread(memberId, instance);
      instance.threads.push(thread);
      for (const task of previousTasks.active) this.#previousOwners.set(task, thread);
      return thread;
    });
    this.#instances = [...instances.values()];
    this.#stateHolders = findStateHolders(members, this.threads);
    this.#activeQuota = new TaskQuota(activeTasks, members.length);
    this.#totalQuota = new TaskQuota(allTasks, members.length);
  }

  /** Prefers the previous owner, then a thread with a copy of the state, then the least loaded thread. */
  assignActive(tasks: readonly string[]): void {
    const tryAssign = (task: string, thread: StreamThread | undefined): boolean => {
      if (thread === undefined || thread.load >= this.#activeQuota.perThread) return false;
      this.#assign(task, thread, 'active');
      return true;
    };
    // Sort by partition number to interleave the subtopologies. A thread that must give up tasks then keeps
    // some tasks of each subtopology.
    const byPartition = tasks.toSorted((a, b) => taskPartition(a) - taskPartition(b));
    const tasksToMove = byPartition.filter((task) => !tryAssign(task, this.#previousOwners.get(task)));
    const unassigned = new Set(
      tasksToMove.filter(
        (task) => !tryAssign(task, findOnLeastLoadedInstance(this.#stateHolders.get(task) ?? [])),
      ),
    );
    for (const task of tasks)
      if (unassigned.has(task)) this.#assignToLeastLoaded(task, this.#instances, 'active');
  }

  assignStandby(tasks: readonly string[], replicas: number): void {
    const unassignedTasks = tasks.flatMap((task) => {
      const previousOwner = this.#previousOwners.get(task);
      const hasRoom = (thread: StreamThread): boolean =>
        !thread.instance.tasks.has(task) && thread.load < this.#totalQuota.perThread;
      let remaining = replicas;
      for (; remaining > 0; remaining -= 1) {
        const canUsePreviousOwner = previousOwner !== undefined && hasRoom(previousOwner);
        const thread = canUsePreviousOwner
          ? previousOwner
          : findOnLeastLoadedInstance((this.#stateHolders.get(task) ?? []).filter(hasRoom));
        if (thread === undefined) break;
        this.#assign(task, thread, 'standby');
      }
      return Array.from({ length: remaining }, () => task);
    });
    for (const task of unassignedTasks) {
      const others = this.#instances.filter((instance) => !instance.tasks.has(task));
      this.#assignToLeastLoaded(task, others, 'standby');
    }
  }

  #assignToLeastLoaded(
    task: string,
    instances: readonly StreamsInstance[],
    role: 'active' | 'standby',
  ): void {
    const instance = findLeastLoaded(instances, ({ load }) => load);
    const thread = findLeastLoaded(instance?.threads ?? [], ({ load }) => load);
    if (thread !== undefined) this.#assign(task, thread, role);
  }

  #assign(task: string, thread: StreamThread, role: 'active' | 'standby'): void {
    thread[role].add(task);
    thread.instance.tasks.add(task);
    this.#activeQuota.onTaskAssigned(thread);
    this.#totalQuota.onTaskAssigned(thread);
  }
}

function findOnLeastLoadedInstance(threads: readonly StreamThread[]): StreamThread | undefined {
  return findLeastLoaded(threads, ({ instance }) => instance.load);
}

/**
 * Returns the threads that have a copy of each task's state, best candidate first. Threads that run the task
 * as a standby come before threads that only have old local state. Within each of these two sets, higher
 * offsets come first.
 */
function findStateHolders(
  members: readonly AssignableMember[],
  threads: readonly StreamThread[],
): ReadonlyMap<string, readonly StreamThread[]> {
  const copies = threads.flatMap((thread, index) => {
    const { previousTasks, offsets } = members[index] ?? {
      previousTasks: noTasks,
      offsets: new Map<string, number>(),
    };
    return [...new Set([...previousTasks.standby, ...offsets.keys()])].map((task) => ({
      task,
      thread,
      isStandby: previousTasks.standby.has(task),
      offset: offsets.get(task) ?? 0,
    }));
  });
  copies.sort((a, b) => Number(b.isStandby) - Number(a.isStandby) || b.offset - a.offset);
  const stateHolders = new Map<string, StreamThread[]>();
  for (const { task, thread } of copies) stateHolders.set(task, [...(stateHolders.get(task) ?? []), thread]);
  return stateHolders;
}
