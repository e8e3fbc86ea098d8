/** Tracks the load of threads and instances while the sticky assignor distributes tasks. */

/** A member of the group. */
export class StreamThread {
  readonly memberId: string;
  readonly instance: StreamsInstance;
  readonly active = new Set<string>();
  readonly standby = new Set<string>();

  constructor(memberId: string, instance: StreamsInstance) {
    this.memberId = memberId;
    this.instance = instance;
  }

  get load(): number {
    return this.active.size + this.standby.size;
  }
}

/** A Kafka Streams process. Its threads share a disk, so a task is assigned to at most one of them. */
export class StreamsInstance {
  readonly threads: StreamThread[] = [];
  readonly tasks = new Set<string>();

  get load(): number {
    return this.tasks.size / this.threads.length;
  }
}

/**
 * The maximum number of tasks per thread in a balanced assignment. When a thread reaches it, the quota is
 * recomputed for the remaining threads.
 */
export class TaskQuota {
  #remainingTasks: number;
  #remainingThreads: number;

  constructor(tasks: number, threads: number) {
    this.#remainingTasks = tasks;
    this.#remainingThreads = threads;
  }

  get perThread(): number {
    return this.#remainingThreads === 0 ? 0 : Math.ceil(this.#remainingTasks / this.#remainingThreads);
  }

  onTaskAssigned({ load }: StreamThread): void {
    if (load !== this.perThread) return;
    this.#remainingTasks -= load;
    this.#remainingThreads -= 1;
  }
}

/** Returns the first worker with the lowest load. */
export function findLeastLoaded<Worker>(
  workers: readonly Worker[],
  getLoad: (worker: Worker) => number,
): Worker | undefined {
  return workers.reduce<Worker | undefined>(
    (best, next) => (best === undefined || getLoad(next) < getLoad(best) ? next : best),
    undefined,
  );
}
