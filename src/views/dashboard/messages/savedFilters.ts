/**
 * Stores each topic's filters in the workspace state. Named filters are stored until the user deletes them.
 * Unnamed filters are limited to the few most recent ones.
 */
import * as z from 'zod/mini';
import type { UntypedStorage } from '../../../base/storedData/stateStorage.ts';
import { type Infer, text } from '../requestSchema.ts';
import type { MessageFilter } from './messagesProtocol.ts';
import { messagesFilter } from './messagesRequests.ts';

export const maxNamedFilters = 100;
const maxRecentFilters = 10;
export const maxFilterNameLength = 100;

export type SavedFilter = Infer<typeof savedFilter>;
const savedFilter = z.object({
  /** null for a recently used filter. */
  name: z.nullable(text(maxFilterNameLength)),
  filter: messagesFilter,
});

export class SavedFilters {
  readonly #workspaceState: UntypedStorage;
  readonly #key: string;

  constructor(workspaceState: UntypedStorage, topic: string) {
    this.#workspaceState = workspaceState;
    this.#key = `eddy.messages.filters.${topic}`;
  }

  /** The named filters sorted by name, followed by the recent filters, newest first. */
  get all(): readonly SavedFilter[] {
    const stored = this.#workspaceState.get(this.#key);
    return Array.isArray(stored) ? stored.flatMap((entry) => savedFilter.safeParse(entry).data ?? []) : [];
  }

  /** Adds a filter to the recent ones, unless it is empty or already has a name. */
  async remember(filter: MessageFilter): Promise<void> {
    if (
      filter.text.trim() !== '' &&
      !this.all.some((entry) => entry.name !== null && isSameFilter(entry.filter, filter))
    ) {
      await this.#store([
        { name: null, filter },
        ...this.all.filter((entry) => !isSameFilter(entry.filter, filter)),
      ]);
    }
  }

  /** Saves a filter under a name, and replaces any filter with that name. */
  async save(name: string, filter: MessageFilter): Promise<void> {
    const others = this.all.filter(
      (entry) => entry.name !== name && !(entry.name === null && isSameFilter(entry.filter, filter)),
    );
    await this.#store([...others, { name, filter }]);
  }

  async rename({ name, filter }: SavedFilter, newName: string): Promise<void> {
    await this.#store(this.all.filter((entry) => entry.name !== name));
    await this.save(newName, filter);
  }

  async remove({ name, filter }: SavedFilter): Promise<void> {
    await this.#store(this.all.filter((entry) => entry.name !== name || !isSameFilter(entry.filter, filter)));
  }

  async #store(filters: readonly SavedFilter[]): Promise<void> {
    const named = filters.flatMap((entry) => (entry.name === null ? [] : [{ ...entry, name: entry.name }]));
    const recent = filters.filter(({ name }) => name === null);
    await this.#workspaceState.update(this.#key, [
      ...named.toSorted((a, b) => a.name.localeCompare(b.name)).slice(0, maxNamedFilters),
      ...recent.slice(0, maxRecentFilters),
    ]);
  }
}

export function isSameFilter(a: MessageFilter, b: MessageFilter): boolean {
  return a.text === b.text && a.mode === b.mode && a.matchCase === b.matchCase;
}
