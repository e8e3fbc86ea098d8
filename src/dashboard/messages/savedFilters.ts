/**
 * The filters of each topic as the workspace remembers them: those with a name until they are deleted, and
 * the last few without.
 */
import * as z from 'zod/mini';
import { type Infer, text } from '../requestSchema.ts';
import type { RecordsFilter } from './recordsProtocol.ts';
import { recordsFilter } from './recordsRequests.ts';

/** What VS Code keeps for a workspace. */
export interface Memory {
  get(key: string): unknown;
  update(key: string, value: unknown): PromiseLike<void>;
}

const mostNamed = 100;
const mostRecent = 10;
export const longestName = 100;

export type SavedFilter = Infer<typeof savedFilter>;
const savedFilter = z.object({
  /** null for a recently used filter. */
  name: z.nullable(text(longestName)),
  filter: recordsFilter,
});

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
    return Array.isArray(stored) ? stored.flatMap((entry) => savedFilter.safeParse(entry).data ?? []) : [];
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

export function isSame(one: RecordsFilter, other: RecordsFilter): boolean {
  return one.text === other.text && one.mode === other.mode && one.matchCase === other.matchCase;
}
