/**
 * Deadlines in the order in which they are due: a binary heap. They can all be put off at once. Decides
 * nothing.
 */

export interface Timer {
  cancel(): void;
}

export interface Deadline extends Timer {
  /** Since the moment from which the heap counts. */
  readonly at: number;
  /** Ties run in the order they were scheduled, so that a history is a function of its inputs. */
  readonly sequence: number;
  run: ((now: number) => void) | undefined;
}

/** Cancelled entries stay until they surface or are most of the heap. */
export class DeadlineHeap {
  /** Milliseconds since the epoch, and later by all that deadlines were put off since. */
  #originMs: number;
  #cancelledCount = 0;
  #heap: Deadline[] = [];

  constructor(now: number) {
    this.#originMs = now;
  }

  /** @param at milliseconds since the epoch, like all times here */
  add(at: number, sequence: number, run: (now: number) => void): Timer {
    const entry: Deadline = {
      at: at - this.#originMs,
      sequence,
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

  /** When the earliest is due; undefined when nothing waits. */
  nextDeadline(): number | undefined {
    const first = this.peek();
    return first === undefined ? undefined : first.at + this.#originMs;
  }

  peek(): Deadline | undefined {
    while (this.#heap[0] !== undefined && this.#heap[0].run === undefined) {
      this.pop();
      this.#cancelledCount -= 1;
    }
    return this.#heap[0];
  }

  /** The earliest, which is here no more. */
  pop(): Deadline | undefined {
    const top = this.#heap[0];
    const last = this.#heap.pop();
    if (last !== undefined && last !== top) {
      this.#heap[0] = last;
      this.#siftDown(0);
    }
    return top;
  }

  /** All come `ms` later. */
  putOff(ms: number): void {
    this.#originMs += ms;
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
