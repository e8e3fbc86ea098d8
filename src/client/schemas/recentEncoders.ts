/**
 * A short-lived encoder cache, so that validation while typing does not query the registry each time.
 * Publishing never uses it.
 */
import type { LoadedEncoder } from './encoder.ts';

const maxAgeMs = 10_000;

export class RecentEncoders<Loaded = LoadedEncoder> {
  readonly #loaded = new Map<string, Promise<Loaded>>();
  #loadedAtMs = 0;

  /** @param key all inputs of the result, as JSON-serializable data */
  get(key: unknown, now: number, load: () => Promise<Loaded>): Promise<Loaded> {
    if (Math.abs(now - this.#loadedAtMs) > maxAgeMs) this.clear();
    if (this.#loaded.size === 0) this.#loadedAtMs = now;
    const cacheKey = JSON.stringify(key);
    const loaded = this.#loaded.get(cacheKey) ?? load();
    this.#loaded.set(cacheKey, loaded);
    return loaded;
  }

  clear(): void {
    this.#loaded.clear();
  }
}
