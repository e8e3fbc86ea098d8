/** A binary heap of deadlines, earliest first. All deadlines can be postponed in constant time. */

export interface Timer {
  cancel(): void;
}

export interface Deadline extends Timer {
  /** The due time, in milliseconds relative to the heap's origin. */
  readonly at: number;
  /**
   * Deadlines with the same due time run in the order in which they were scheduled. This keeps the cluster
   * deterministic.
   */
  readonly sequence: number;
  /** See `Timers.schedule`. */
  readonly isRoutine: boolean;
  run: ((now: number) => void) | undefined;
}

/** Cancelled entries stay in the heap until they reach the top or make up more than half of it. */
export class DeadlineHeap {
  /**
   * The time that deadlines are relative to, in milliseconds since the epoch. `postponeAll` moves it forward.
   */
  #originMs: number;
  #cancelledCount = 0;
  #heap: Deadline[] = [];

  constructor(now: number) {
    this.#originMs = now;
  }

  /** @param at the due time, in milliseconds since the epoch */
  add(at: number, sequence: number, run: (now: number) => void, isRoutine = false): Timer {
    const entry: Deadline = {
      at: at - this.#originMs,
      sequence,
      isRoutine,
      run,
      cancel: () => {
        if (entry.run === undefined) return;
        entry.run = undefined;
        this.#cancelledCount += 1;
        if (this.#cancelledCount > 64 && this.#cancelledCount > this.#heap.length / 2) this.#compact();
      },
    };
    this.#heap.push(entry);
    this.#siftUp(this.#heap.length - 1);
    return entry;
  }

  /** Returns the earliest due time, or undefined if the heap is empty. */
  nextDeadline(): number | undefined {
    const first = this.peek();
    return first === undefined ? undefined : first.at + this.#originMs;
  }

  /** Returns the earliest due time of the entries that are not routine, or `latestMs` if that is earlier. */
  nextUrgentDeadline(latestMs: number): number {
    return this.#findUrgent(0, latestMs);
  }

  peek(): Deadline | undefined {
    while (this.#heap[0] !== undefined && this.#heap[0].run === undefined) {
      this.pop();
      this.#cancelledCount -= 1;
    }
    return this.#heap[0];
  }

  /** Removes and returns the earliest entry. */
  pop(): Deadline | undefined {
    const top = this.#heap[0];
    const last = this.#heap.pop();
    if (last !== undefined && last !== top) {
      this.#heap[0] = last;
      this.#siftDown(0);
    }
    return top;
  }

  postponeAll(ms: number): void {
    this.#originMs += ms;
  }

  #findUrgent(index: number, latestMs: number): number {
    const entry = this.#heap[index];
    if (entry === undefined || entry.at + this.#originMs >= latestMs) return latestMs;
    if (entry.run !== undefined && !entry.isRoutine) return entry.at + this.#originMs;
    const left = 2 * index + 1;
    return this.#findUrgent(left + 1, this.#findUrgent(left, latestMs));
  }

  #compact(): void {
    const live = this.#heap.filter((entry) => entry.run !== undefined);
    this.#heap = live;
    this.#cancelledCount = 0;
    for (let index = (live.length >> 1) - 1; index >= 0; index--) this.#siftDown(index);
  }

  #siftUp(from: number): void {
    let index = from;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (!this.#isBefore(index, parent)) return;
      this.#swap(index, parent);
      index = parent;
    }
  }

  #siftDown(from: number): void {
    let index = from;
    for (;;) {
      const left = 2 * index + 1;
      if (left >= this.#heap.length) return;
      const right = left + 1;
      const child = right < this.#heap.length && this.#isBefore(right, left) ? right : left;
      if (!this.#isBefore(child, index)) return;
      this.#swap(child, index);
      index = child;
    }
  }

  #isBefore(a: number, b: number): boolean {
    const left = this.#heap[a] as Deadline;
    const right = this.#heap[b] as Deadline;
    return left.at < right.at || (left.at === right.at && left.sequence < right.sequence);
  }

  #swap(a: number, b: number): void {
    const left = this.#heap[a] as Deadline;
    this.#heap[a] = this.#heap[b] as Deadline;
    this.#heap[b] = left;
  }
}
