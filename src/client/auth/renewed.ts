/** Something that ends by itself, such as a token: one for all who ask, got anew when it is about to end. */

interface Passing<Value> {
  readonly value: Value;
  /** Milliseconds since 1970; undefined when it says nothing of its end. */
  readonly ends: number | undefined;
}

/**
 * It is not used any more in its last fifth, nor when it says nothing of its end, after so many milliseconds.
 */
const share = 0.8;
const unknownLifetime = 5 * 60_000;

export class Renewed<Value> {
  readonly #make: () => Promise<Passing<Value>>;
  readonly #failureAge: number;
  #current: Promise<Value> | undefined;
  /** Milliseconds since 1970; unknown while it is made. */
  #until = 0;

  /** @param failureAge milliseconds that a failure stands for all who ask */
  constructor(make: () => Promise<Passing<Value>>, failureAge = 0) {
    this.#make = make;
    this.#failureAge = failureAge;
  }

  /** @throws what making it throws; once the failure's time is over, the next call tries again */
  async get(): Promise<Value> {
    if (this.#current === undefined || Date.now() >= this.#until) {
      this.#until = Number.POSITIVE_INFINITY;
      this.#current = this.#renew();
    }
    return await this.#current;
  }

  async #renew(): Promise<Value> {
    try {
      const { value, ends } = await this.#make();
      const now = Date.now();
      this.#until = now + (ends === undefined ? unknownLifetime : share * (ends - now));
      return value;
    } catch (error) {
      // By a timer: the clock may be set back.
      setTimeout(() => {
        this.#current = undefined;
      }, this.#failureAge).unref();
      throw error;
    }
  }
}
