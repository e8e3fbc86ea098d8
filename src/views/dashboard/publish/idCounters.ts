/** Records the IDs that the form has sent, and creates unused ones. */
import { randomHex } from '../../../client/formats/loadTopicShape.ts';
import { createId, endsWithUuid, incrementCounter } from '../../../formats/messages/shape/createId.ts';
import type { DashboardHost } from '../host/dashboardHost.ts';

/** The key, field or header that contains an ID. Each has its own counter, because their ranges differ. */
export interface IdPlace {
  readonly name: string;
  readonly recentId: string | undefined;
}

/** Moves `next`, which replaces the ID `model`, far above the application's counter. */
export type RaiseId = (model: string, next: string, usedIds: readonly string[]) => string;

const storageKey = 'publish.lastIds';
const maxCounters = 500;
const maxUsedDigits = 200_000;
/** Random texts with this many hexadecimal digits do not repeat in practice. */
const safeRandomLength = 14;

export class IdCounters {
  readonly #workspaceState: DashboardHost['state'];
  /** The last ID of each topic, place and prefix, so that a second send repeats no ID. */
  #savedIds: ReadonlyMap<string, string> = new Map();
  readonly #unsavedIds = new Map<string, string>();
  readonly #usedDigits = new Set<string>();

  constructor(workspaceState: DashboardHost['state']) {
    this.#workspaceState = workspaceState;
  }

  /** Persists the most recently used counters, so that a reopened dashboard continues them. */
  async save(): Promise<void> {
    if (this.#unsavedIds.size === 0) return;
    const others = [...this.#loadCounters()].filter(([counter]) => !this.#unsavedIds.has(counter));
    this.#savedIds = new Map([...others, ...this.#unsavedIds].slice(-maxCounters));
    this.#unsavedIds.clear();
    await this.#workspaceState.update(storageKey, Object.fromEntries(this.#savedIds));
  }

  #loadCounters(): ReadonlyMap<string, string> {
    const entries = Object.entries(this.#workspaceState.get(storageKey) ?? {});
    return new Map(entries.filter((entry): entry is [string, string] => typeof entry[1] === 'string'));
  }

  /** Returns the last ID of each prefix. */
  listLastIds(topic: string, place: string): readonly string[] {
    return [...this.#loadCounters(), ...this.#unsavedIds]
      .filter(([counter, id]) => counter === getCounterName(topic, place, id))
      .map(([, id]) => id);
  }

  /** Reads the counters again, because another dashboard can have advanced them. */
  refresh(): void {
    this.#savedIds = this.#loadCounters();
  }

  markUsed(topic: string, id: string, places: readonly IdPlace[]): void {
    for (const { name } of places) {
      if (!this.isUsed(topic, name, id)) this.#unsavedIds.set(getCounterName(topic, name, id), id);
    }
  }

  /** A counter value is used if it does not exceed the last one. A random ID is used if it has an entry. */
  isUsed(topic: string, place: string, id: string): boolean {
    const counter = getCounterName(topic, place, id);
    return [this.#savedIds.get(counter), this.#unsavedIds.get(counter)].some(
      (last) => last !== undefined && incrementCounter(last, [id]) === incrementCounter(last, []),
    );
  }

  /** The result stays unused until `markUsed` is called, so showing it skips no counter value. */
  createNext(topic: string, model: string, places: readonly IdPlace[], raise: RaiseId): string {
    const counters = places.map(({ name }) => getCounterName(topic, name, model));
    const recentIds = places.flatMap(({ recentId }) => recentId ?? []);
    const usedIds = counters
      .flatMap((counter) => [this.#savedIds.get(counter), this.#unsavedIds.get(counter)])
      .filter((id) => id !== undefined);
    const next = createId(model, [...recentIds, ...usedIds], (length) => this.#createDigits(length, model));
    // A recent ID comes from the topic's example, which can already follow the last used ID.
    const ownIds = usedIds.flatMap((id) => [id, incrementCounter(id, [])]);
    const followsApplication = recentIds.some(
      (id) => !ownIds.includes(id) && incrementCounter(id, []) === next,
    );
    return followsApplication ? raise(model, next, usedIds) : next;
  }

  /** Creates the ID of a copy. All random IDs of one model share an entry, which limits the memory. */
  takeNext(topic: string, model: string, places: readonly IdPlace[], raise: RaiseId): string {
    const next = this.createNext(topic, model, places, raise);
    for (const { name } of places) this.#unsavedIds.set(getCounterName(topic, name, model), next);
    return next;
  }

  /** Six random digits would repeat about three times in 10,000 copies. */
  #createDigits(length: number, model: string): string {
    if (length >= safeRandomLength || endsWithUuid(model)) return randomHex(length);
    if (this.#usedDigits.size >= maxUsedDigits) this.#usedDigits.clear();
    this.#usedDigits.add(model.slice(-length).toLowerCase());
    let digits = randomHex(length);
    while (this.#usedDigits.has(digits)) digits = randomHex(length);
    this.#usedDigits.add(digits);
    return digits;
  }
}

function getCounterName(topic: string, place: string, id: string): string {
  return `${topic} ${place} ${id.replace(/\d{1,18}$/, '')}`;
}
