/** The filters of each topic as the workspace remembers them: those with a name until they are deleted, and the last few without. */
import { isObject, isText } from '../arrival.ts';
import { parseRecordsFilter } from './recordsArrival.ts';
import type { RecordsFilter } from './recordsProtocol.ts';

/** What VS Code keeps for a workspace. */
export interface Memory {
  get(key: string): unknown;
  update(key: string, value: unknown): PromiseLike<void>;
}

export interface SavedFilter {
  /** null = used lately. */
  readonly name: string | null;
  readonly filter: RecordsFilter;
}

const mostNamed = 100;
const mostRecent = 10;
export const longestName = 100;

export class SavedFilters {
  readonly #memory: Memory;
  readonly #key: string;

  constructor(memory: Memory, topic: string) {
    this.#memory = memory;
    this.#key = `eddy.messages.filters.${topic}`;
  }

  /** Those with a name by their names, then the others, the last one first. */
  get all(): readonly SavedFilter[] {
    const stored = this.#memory.get(this.#key);
    return Array.isArray(stored) ? stored.flatMap(parse) : [];
  }

  /** One that was used; unless it has a name already. */
  async remember(filter: RecordsFilter): Promise<void> {
    if (
      filter.text.trim() !== '' &&
      !this.all.some((one) => one.name !== null && isSame(one.filter, filter))
    ) {
      await this.#store([{ name: null, filter }, ...this.all.filter((one) => !isSame(one.filter, filter))]);
    }
  }

  /** Another one of the same name gives way. */
  async save(name: string, filter: RecordsFilter): Promise<void> {
    const others = this.all.filter(
      (one) => one.name !== name && !(one.name === null && isSame(one.filter, filter)),
    );
    await this.#store([...others, { name, filter }]);
  }

  async rename({ name, filter }: SavedFilter, to: string): Promise<void> {
    await this.#store(this.all.filter((one) => one.name !== name));
    await this.save(to, filter);
  }

  async remove({ name, filter }: SavedFilter): Promise<void> {
    await this.#store(this.all.filter((one) => one.name !== name || !isSame(one.filter, filter)));
  }

  async #store(filters: readonly SavedFilter[]): Promise<void> {
    const named = filters.flatMap((one) => (one.name === null ? [] : [{ ...one, name: one.name }]));
    const recent = filters.filter(({ name }) => name === null);
    await this.#memory.update(this.#key, [
      ...named.toSorted((one, other) => one.name.localeCompare(other.name)).slice(0, mostNamed),
      ...recent.slice(0, mostRecent),
    ]);
  }
}

function parse(value: unknown): readonly SavedFilter[] {
  const { name, filter } = isObject(value) ? value : {};
  const parsed = parseRecordsFilter(filter);
  return parsed !== undefined && (name === null || isText(name, longestName))
    ? [{ name, filter: parsed }]
    : [];
}

export function isSame(one: RecordsFilter, other: RecordsFilter): boolean {
  return one.text === other.text && one.mode === other.mode && one.matchCase === other.matchCase;
}
