/**
 * Caches which of the names that a remote cluster does not list are denied to the user. Brokers log each
 * denial, so a name is checked rarely, and only while a view shows it.
 */
import { Emitter } from '../../base/emitter.ts';
import type { TopicAccessService } from '../../client/explainDeniedTopics.ts';

const maxAgeMs = 300_000;
const retryDelayMs = 30_000;
const maxNames = 5_000;

interface Entry {
  isDenied: boolean;
  expiresAtMs: number;
}

export class DeniedTopics {
  readonly #getService: () => TopicAccessService | undefined;
  readonly #changed = new Emitter();
  readonly #entries = new Map<string, Entry>();
  readonly #queued = new Map<string, Entry>();
  #service: TopicAccessService | undefined;

  /** Fires when a result of `has` changes. */
  readonly onDidChange = this.#changed.event;

  /** @param getService returns undefined unless a remote cluster is connected */
  constructor(getService: () => TopicAccessService | undefined) {
    this.#getService = getService;
  }

  /**
   * Returns true if the cluster has denied the Describe permission. New and outdated names are checked in
   * the background, with one request for all names of a view.
   * @param name a name that is missing from the metadata
   */
  has(name: string): boolean {
    const service = this.#getService();
    if (service !== this.#service) this.#entries.clear();
    this.#service = service;
    if (service === undefined) return false;
    if (this.#entries.size >= maxNames && !this.#entries.has(name)) return false;
    const entry = this.#entries.get(name) ?? { isDenied: false, expiresAtMs: 0 };
    if (Date.now() >= entry.expiresAtMs) {
      entry.expiresAtMs = Date.now() + retryDelayMs;
      this.#entries.set(name, entry);
      if (this.#queued.size === 0) queueMicrotask(() => void this.#check());
      this.#queued.set(name, entry);
    }
    return entry.isDenied;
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
      entry.expiresAtMs = Date.now() + maxAgeMs;
    }
    if (hasChanged) this.#changed.fire();
  }
}
