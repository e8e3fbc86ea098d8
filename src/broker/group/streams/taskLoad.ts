/**
 * Who has how much to do while tasks are handed out: threads, the instances that they belong to, and what is
 * a fair share.
 */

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

/** All threads of one instance: they share a disk, so that none of them copies what another one has. */
export class StreamsInstance {
  readonly threads: StreamThread[] = [];
  readonly tasks = new Set<string>();

  get load(): number {
    return this.tasks.size / this.threads.length;
  }
}

/**
 * The most that a thread may have for all to have about as much: whoever has it leaves the rest to the
 * others.
 */
export class TaskQuota {
  #tasks: number;
  #threads: number;

  constructor(tasks: number, threads: number) {
    this.#tasks = tasks;
    this.#threads = threads;
  }

  get perThread(): number {
    return this.#threads === 0 ? 0 : Math.ceil(this.#tasks / this.#threads);
  }

  /** A thread has been given one more. */
  onTaskAssigned({ load }: StreamThread): void {
    if (load !== this.perThread) return;
    this.#tasks -= load;
    this.#threads -= 1;
  }
}

/** The first of those with the least to do. */
export function findLeastLoaded<Worker>(
  workers: readonly Worker[],
  getLoad: (worker: Worker) => number,
): Worker | undefined {
  return workers.reduce<Worker | undefined>(
    (best, next) => (best === undefined || getLoad(next) < getLoad(best) ? next : best),
    undefined,
  );
}
