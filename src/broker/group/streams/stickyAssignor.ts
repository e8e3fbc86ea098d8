/**
 * Kafka's task assignor `sticky`: tasks stay where their state is as long as everybody has about as many as
 * the others, and a copy of a state never lies in the instance that works on the state itself.
 */
import { partitionKey } from '../../partitionKey.ts';
import { Instance, lightest, Quota, Thread } from './taskLoad.ts';
import { noTasks, partitionOf, type Tasks } from './tasks.ts';

/** The only one that Kafka 4.4 brings. */
export const assignorName = 'sticky';

export interface AssignableMember {
  readonly memberId: string;
  /** The same for all threads of one instance. */
  readonly processId: string;
  readonly before: Tasks;
  /** How far states on its disk are restored, by task. */
  readonly offsets: ReadonlyMap<string, number>;
}

export interface AssignableSubtopology {
  readonly subtopologyId: string;
  readonly tasks: number;
  /** Only what has a state has standby tasks. */
  readonly isStateful: boolean;
}

/**
 * By member id: every task has one thread that works on it, and as many copies as there are other instances
 * for.
 */
export function assignTasks(
  members: readonly AssignableMember[],
  subtopologies: readonly AssignableSubtopology[],
  standbyReplicas: number,
): ReadonlyMap<string, Tasks> {
  const tasks = tasksOf(subtopologies);
  const stateful = tasksOf(subtopologies.filter(({ isStateful }) => isStateful));
  const allocation = new Allocation(members, tasks.length, tasks.length + stateful.length * standbyReplicas);
  allocation.assignActive(tasks);
  // From the last to the first: so the copies do not all go where the tasks went.
  if (standbyReplicas > 0) allocation.assignStandby(stateful.toReversed(), standbyReplicas);
  return new Map(allocation.threads.map(({ memberId, active, standby }) => [memberId, { active, standby }]));
}

function tasksOf(subtopologies: readonly AssignableSubtopology[]): readonly string[] {
  return subtopologies.flatMap(({ subtopologyId, tasks }) =>
    Array.from({ length: tasks }, (_, partition) => partitionKey(subtopologyId, partition)),
  );
}

class Allocation {
  readonly threads: readonly Thread[];
  readonly #instances: readonly Instance[];
  /** Who has worked on a task. */
  readonly #workers = new Map<string, Thread>();
  /** Who has a copy of a task's state, the best first. */
  readonly #keepers: ReadonlyMap<string, readonly Thread[]>;
  readonly #activeQuota: Quota;
  readonly #quota: Quota;

  constructor(members: readonly AssignableMember[], activeTasks: number, allTasks: number) {
    const instances = new Map<string, Instance>();
    this.threads = members.map(({ memberId, processId, before }) => {
      const instance = instances.get(processId) ?? new Instance();
      instances.set(processId, instance);
      const thread = new Thread(memberId, instance);
      instance.threads.push(thread);
      for (const task of before.active) this.#workers.set(task, thread);
      return thread;
    });
    this.#instances = [...instances.values()];
    this.#keepers = findKeepers(members, this.threads);
    this.#activeQuota = new Quota(activeTasks, members.length);
    this.#quota = new Quota(allTasks, members.length);
  }

  /** First to who has it, then to who has a copy of its state, then to who has the least to do. */
  assignActive(tasks: readonly string[]): void {
    const give = (task: string, thread: Thread | undefined): boolean => {
      if (thread === undefined || thread.load >= this.#activeQuota.perThread) return false;
      this.#give(task, thread, 'active');
      return true;
    };
    // Partition by partition: who must give something up keeps a part of each subtopology.
    const inTurn = tasks.toSorted((one, other) => partitionOf(one) - partitionOf(other));
    const moving = inTurn.filter((task) => !give(task, this.#workers.get(task)));
    const homeless = new Set(moving.filter((task) => !give(task, idlest(this.#keepers.get(task) ?? []))));
    for (const task of tasks) if (homeless.has(task)) this.#giveToLightest(task, this.#instances, 'active');
  }

  assignStandby(tasks: readonly string[], replicas: number): void {
    const missing = tasks.flatMap((task) => {
      const worker = this.#workers.get(task);
      const hasRoom = (thread: Thread): boolean =>
        !thread.instance.tasks.has(task) && thread.load < this.#quota.perThread;
      let left = replicas;
      for (; left > 0; left -= 1) {
        const isBack = worker !== undefined && hasRoom(worker);
        const thread = isBack ? worker : idlest((this.#keepers.get(task) ?? []).filter(hasRoom));
        if (thread === undefined) break;
        this.#give(task, thread, 'standby');
      }
      return Array.from({ length: left }, () => task);
    });
    for (const task of missing) {
      const others = this.#instances.filter((instance) => !instance.tasks.has(task));
      this.#giveToLightest(task, others, 'standby');
    }
  }

  #giveToLightest(task: string, instances: readonly Instance[], role: 'active' | 'standby'): void {
    const instance = lightest(instances, ({ load }) => load);
    const thread = lightest(instance?.threads ?? [], ({ load }) => load);
    if (thread !== undefined) this.#give(task, thread, role);
  }

  #give(task: string, thread: Thread, role: 'active' | 'standby'): void {
    thread[role].add(task);
    thread.instance.tasks.add(task);
    this.#activeQuota.note(thread);
    this.#quota.note(thread);
  }
}

function idlest(threads: readonly Thread[]): Thread | undefined {
  return lightest(threads, ({ instance }) => instance.load);
}

/**
 * Who has a standby task comes before who has an old state on its disk, and then who is nearest to the end.
 */
function findKeepers(
  members: readonly AssignableMember[],
  threads: readonly Thread[],
): ReadonlyMap<string, readonly Thread[]> {
  const copies = threads.flatMap((thread, index) => {
    const { before, offsets } = members[index] ?? { before: noTasks, offsets: new Map<string, number>() };
    return [...new Set([...before.standby, ...offsets.keys()])].map((task) => ({
      task,
      thread,
      isStandby: before.standby.has(task),
      offset: offsets.get(task) ?? 0,
    }));
  });
  copies.sort((one, other) => Number(other.isStandby) - Number(one.isStandby) || other.offset - one.offset);
  const keepers = new Map<string, Thread[]>();
  for (const { task, thread } of copies) keepers.set(task, [...(keepers.get(task) ?? []), thread]);
  return keepers;
}
