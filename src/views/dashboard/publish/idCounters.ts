/** Records the IDs that the form has sent, and creates unused ones. */
import { randomHex } from '../../../client/formats/loadTopicShape.ts';
import {
  createId,
  endsWithUuid,
  incrementCounter,
  isRenewable,
  splitCounter,
} from '../../../formats/messages/ids/createId.ts';
import { getIdValue, listBarePlaces } from '../../../formats/messages/ids/findIds.ts';
import { type Place, toPlaceKey } from '../../../formats/messages/ids/places.ts';
import type { DashboardHost } from '../host/dashboardHost.ts';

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
    const entries = [...others, ...this.#unsavedIds];
    // Each random ID takes an entry, so they have their own limit.
    const counters = entries.filter(([, id]) => splitCounter(id) !== undefined);
    const randomIds = entries.filter(([, id]) => splitCounter(id) === undefined);
    this.#savedIds = new Map([...counters.slice(-maxCounters), ...randomIds.slice(-maxCounters)]);
    this.#unsavedIds.clear();
    await this.#workspaceState.update(storageKey, Object.fromEntries(this.#savedIds));
  }

  #loadCounters(): ReadonlyMap<string, string> {
    const entries = Object.entries(this.#workspaceState.get(storageKey) ?? {});
    return new Map(entries.filter((entry): entry is [string, string] => typeof entry[1] === 'string'));
  }

  /** Reads the counters again, because another dashboard can have advanced them. */
  refresh(): void {
    this.#savedIds = this.#loadCounters();
  }

  listLastIds(topic: string, places: readonly Place[]): readonly string[] {
    return listCounterNames(topic, places)
      .flatMap((counter) => [this.#savedIds.get(counter), this.#unsavedIds.get(counter)])
      .filter((id) => id !== undefined);
  }

  /** All random IDs that replace the same value share an entry, which limits the memory. */
  markUsed(topic: string, places: readonly Place[], id: string): void {
    if (this.isUsed(topic, places, id)) return;
    for (const counter of listCounterNames(topic, places)) this.#unsavedIds.set(counter, getModel(id));
  }

  /** A counter value is used if it does not exceed the last one. A random ID is used if it has an entry. */
  isUsed(topic: string, places: readonly Place[], id = getIdValue(places)): boolean {
    return this.listLastIds(topic, places).some(
      (last) => incrementCounter(last, [id]) === incrementCounter(last, []),
    );
  }

  /** The result stays unused until `markUsed` is called, so showing it skips no counter value. */
  createNext(topic: string, places: readonly Place[], recentIds: readonly string[]): string {
    const model = getModel(getIdValue(places));
    const others = [...recentIds, ...this.listLastIds(topic, places)];
    return createId(model, others, (length) => this.#createDigits(length, model));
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

/** A key such as `anna` gets a counter. */
function getModel(id: string): string {
  return isRenewable(id) ? id : `${id}-0`;
}

function listCounterNames(topic: string, places: readonly Place[]): readonly string[] {
  const model = getModel(getIdValue(places));
  const prefix = splitCounter(model)?.prefix ?? model.replace(/\d{1,18}$/, '');
  return listBarePlaces(places).map((place) => `${topic} ${toPlaceKey(place)} ${prefix}`);
}
