/** Runs asynchronous tasks one at a time, in the order in which they were added. */
export class TaskQueue {
  /** Never rejects, and retains no result. */
  #tail: Promise<void> = Promise.resolve();

  /**
   * Runs a task after all earlier tasks have ended, even if they failed. Only the caller receives the task's
   * error, and must handle it. A task that waits for its own queue never ends.
   */
  async run<Result>(task: () => Result | Promise<Result>): Promise<Result> {
    const result = this.#tail.then(task);
    this.#tail = result.then(ignore, ignore);
    return await result;
  }

  /** Resolves when the tasks that were added before this call have ended. Never rejects. */
  settled(): Promise<void> {
    return this.#tail;
  }
}

function ignore(): void {}
