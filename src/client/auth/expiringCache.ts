/**
 * Caches a value that expires, such as a token. All callers share the value, and it is reloaded shortly
 * before it expires.
 */
import { monotonicNow } from '../../base/time/clock.ts';

interface ExpiringValue<Value> {
  readonly value: Value;
  /** The expiry time in milliseconds since the epoch, if known. */
  readonly expiresAtMs: number | undefined;
}

/**
 * A value is reloaded after this fraction of its lifetime, or after `defaultLifetimeMs` if it has no expiry
 * time.
 */
const refreshFraction = 0.8;
const defaultLifetimeMs = 5 * 60_000;

export class ExpiringCache<Value> {
  readonly #load: () => Promise<ExpiringValue<Value>>;
  readonly #failureTtlMs: number;
  #current: Promise<Value> | undefined;
  /** A time from `monotonicNow`. Infinite while the value is loading. */
  #refreshAtMs = 0;

  /** @param failureTtlMs how long a failure is cached */
  constructor(load: () => Promise<ExpiringValue<Value>>, failureTtlMs = 0) {
    this.#load = load;
    this.#failureTtlMs = failureTtlMs;
  }

  /** @throws the error of `load`. The first call after `failureTtlMs` tries again. */
  async get(): Promise<Value> {
    if (this.#current === undefined || monotonicNow() >= this.#refreshAtMs) {
      this.#refreshAtMs = Number.POSITIVE_INFINITY;
      this.#current = this.#refresh();
    }
    return await this.#current;
  }

  async #refresh(): Promise<Value> {
    try {
      const { value, expiresAtMs } = await this.#load();
      const now = Date.now();
      this.#refreshAtMs =
        monotonicNow() +
        (expiresAtMs === undefined ? defaultLifetimeMs : refreshFraction * (expiresAtMs - now));
      return value;
    } catch (error) {
      this.#refreshAtMs = monotonicNow() + this.#failureTtlMs;
      throw error;
    }
  }
}
