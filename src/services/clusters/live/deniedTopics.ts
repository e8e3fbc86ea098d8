/**
 * Caches which of the names that a remote cluster does not list are denied to the user. Brokers log each
 * denial, so a name is checked rarely, and only while a view shows it.
 */

import { Emitter } from '../../../base/async/emitter.ts';
import { monotonicNow } from '../../../base/time/clock.ts';
import { inBackground } from '../../../client/connection/inBackground.ts';
import type { TopicAccessService } from '../../../client/explainDeniedTopics.ts';
import { validateTopicName } from '../../../formats/naming/validity.ts';

const maxAgeMs = 300_000;
const retryDelayMs = 30_000;
/** A new name is checked only if a view still shows it after this time, because the user may be typing. */
const debounceMs = 700;
/** The time that views have to render again after the delay. */
const settledMs = 2_000;
/** A visible view calls `has` after each poll. A name without a call for this long is no longer shown. */
const maxIdleMs = 30_000;
const maxNames = 5_000;

interface Entry {
  isDenied: boolean | undefined;
  expiresAtMs: number;
  shownAtMs: number;
}

export class DeniedTopics {
  readonly #getService: () => TopicAccessService | undefined;
  readonly #changed = new Emitter();
  readonly #entries = new Map<string, Entry>();
  readonly #queued = new Map<string, Entry>();
  #newNames = new Set<string>();
  /** The new names whose delay is over. The next call of `has` for one of them starts its check. */
  #settledNames = new Set<string>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #service: TopicAccessService | undefined;

  /** Fires when the views must call `has` again for the names that they show. */
  readonly onDidChange = this.#changed.event;

  /** @param getService returns undefined unless a remote cluster is connected */
  constructor(getService: () => TopicAccessService | undefined) {
    this.#getService = getService;
  }

  /**
   * Returns true if the cluster has denied the Describe permission, and undefined until that is known. New
   * and outdated names are checked in the background, with one request for all names of a view.
   * @param name a name that is missing from the metadata
   */
  has(name: string): boolean | undefined {
    this.#followService();
    if (this.#service === undefined) return false;
    const entry = this.#entries.get(name) ?? this.#addIfSettled(name);
    if (entry === undefined) return undefined;
    entry.shownAtMs = monotonicNow();
    if (monotonicNow() >= entry.expiresAtMs) {
      entry.expiresAtMs = monotonicNow() + retryDelayMs;
      if (this.#queued.size === 0) queueMicrotask(() => void inBackground(() => this.#check()));
      this.#queued.set(name, entry);
    }
    return entry.isDenied;
  }

  /** Returns the names that a view shows as missing. Looking them up causes no denial. */
  listMissing(): readonly string[] {
    this.#followService();
    return [...this.#entries]
      .filter(([, { isDenied, shownAtMs }]) => isDenied === false && monotonicNow() - shownAtMs < maxIdleMs)
      .map(([name]) => name)
      .filter((name) => validateTopicName(name) === undefined);
  }

  /** Checks the denied names again when a view next shows them. */
  expire(): void {
    const denied = [...this.#entries.values()].filter(({ isDenied }) => isDenied);
    for (const entry of denied) entry.expiresAtMs = 0;
    if (denied.length > 0) this.#changed.fire();
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#changed.dispose();
  }

  #followService(): void {
    const service = this.#getService();
    if (service !== this.#service) this.#entries.clear();
    this.#service = service;
  }

  #addIfSettled(name: string): Entry | undefined {
    if (this.#entries.size >= maxNames) return undefined;
    if (this.#settledNames.has(name)) {
      const entry = { isDenied: undefined, expiresAtMs: 0, shownAtMs: 0 };
      this.#entries.set(name, entry);
      return entry;
    }
    if (!this.#newNames.has(name)) {
      this.#newNames.add(name);
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#settle(), debounceMs);
    }
    return undefined;
  }

  #settle(): void {
    this.#settledNames = this.#newNames;
    this.#newNames = new Set();
    // Incomplete names appear again when the user deletes characters.
    this.#timer = setTimeout(() => this.#settledNames.clear(), settledMs);
    this.#changed.fire();
  }

  async #check(): Promise<void> {
    const queued = new Map(this.#queued);
    this.#queued.clear();
    // The poll reports connection errors.
    const names = await this.#service?.admin.listDeniedTopics([...queued.keys()]).catch(() => undefined);
    if (names === undefined) return;
    const denied = new Set(names);
    let hasChanged = false;
    for (const [name, entry] of queued) {
      hasChanged ||= entry.isDenied !== denied.has(name);
      entry.isDenied = denied.has(name);
      entry.expiresAtMs = monotonicNow() + maxAgeMs;
    }
    if (hasChanged) this.#changed.fire();
  }
}
