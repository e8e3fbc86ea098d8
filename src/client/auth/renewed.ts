/** Something that ends by itself, such as a token: one for all who ask, got anew when it is about to end. */

interface ExpiringValue<Value> {
  readonly value: Value;
  /** Milliseconds since 1970; undefined when it says nothing of its end. */
  readonly ends: number | undefined;
}

/**
 * It is not used any more in its last fifth, nor when it says nothing of its end, after so many milliseconds.
 */
const refreshFraction = 0.8;
const defaultLifetimeMs = 5 * 60_000;

export class ExpiringCache<Value> {
  readonly #load: () => Promise<ExpiringValue<Value>>;
  readonly #failureTtlMs: number;
  #current: Promise<Value> | undefined;
  /** Milliseconds since 1970; unknown while it is made. */
  #refreshAtMs = 0;

  /** @param failureTtlMs milliseconds that a failure stands for all who ask */
  constructor(load: () => Promise<ExpiringValue<Value>>, failureTtlMs = 0) {
    this.#load = load;
    this.#failureTtlMs = failureTtlMs;
  }

  /** @throws what making it throws; once the failure's time is over, the next call tries again */
  async get(): Promise<Value> {
    if (this.#current === undefined || Date.now() >= this.#refreshAtMs) {
      this.#refreshAtMs = Number.POSITIVE_INFINITY;
      this.#current = this.#refresh();
    }
    return await this.#current;
  }

  async #refresh(): Promise<Value> {
    try {
      const { value, ends } = await this.#load();
      const now = Date.now();
      this.#refreshAtMs = now + (ends === undefined ? defaultLifetimeMs : refreshFraction * (ends - now));
      return value;
    } catch (error) {
      // By a timer: the clock may be set back.
      setTimeout(() => {
        this.#current = undefined;
      }, this.#failureTtlMs).unref();
      throw error;
    }
  }
}
