/** Computes each broker's requests per second from cumulative request counts. */

interface Sample {
  /** The sample time in milliseconds. */
  readonly at: number;
  readonly counts: readonly number[];
}

/** The approximate averaging window. A shorter one makes the rate jitter. */
const windowMs = 5_000;

export class RequestRates {
  #samples: readonly Sample[] = [];

  /** @param counts The cumulative count of each broker, in node order. */
  add(at: number, counts: readonly number[]): void {
    const wasReset = counts.some((count, index) => count < (this.#samples.at(-1)?.counts[index] ?? 0));
    const samples = wasReset ? [] : this.#samples;
    const firstIndex = samples.findLastIndex((sample) => at - sample.at >= windowMs);
    this.#samples = [...samples.slice(Math.max(0, firstIndex)), { at, counts }];
  }

  clear(): void {
    this.#samples = [];
  }

  /** Returns a broker's requests per second, or undefined until there are two samples. */
  getRate(index: number): number | undefined {
    const [first] = this.#samples;
    const last = this.#samples.at(-1);
    if (first === undefined || last === undefined || last.at <= first.at) return undefined;
    return ((last.counts[index] ?? 0) - (first.counts[index] ?? 0)) / ((last.at - first.at) / 1_000);
  }
}
