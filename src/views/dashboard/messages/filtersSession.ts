/** The host side of saved and recent filters. Stores them per topic and prompts the user to pick one. */

import type { UntypedStorage } from '../../../base/storedData/stateStorage.ts';
import { compileFilter } from '../../../formats/messages/filter/filter.ts';
import type { DashboardFrame, ViewSession } from '../viewSession.ts';
import { type FiltersRequest, filtersRequest } from './filtersProtocol.ts';
import type { MessageFilter } from './messagesProtocol.ts';
import { SavedFilters } from './savedFilters.ts';

export interface FiltersDependencies {
  readonly workspaceState: UntypedStorage;
  /** Prompts for one of the topic's filters. Returns undefined if the user cancels. */
  pickFilter(
    topic: string,
    savedFilters: SavedFilters,
    current: MessageFilter,
  ): Promise<MessageFilter | undefined>;
}

export class FiltersSession implements ViewSession {
  readonly #frame: DashboardFrame;
  readonly #deps: FiltersDependencies;

  constructor(frame: DashboardFrame, dependencies: FiltersDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
  }

  receive(message: unknown): Promise<void> | undefined {
    const request = filtersRequest.safeParse(message).data;
    return request && this.#handle(request);
  }

  async #handle({ type, topic, filter }: FiltersRequest): Promise<void> {
    const savedFilters = new SavedFilters(this.#deps.workspaceState, topic);
    if (type === 'rememberFilter') {
      return 'test' in compileFilter(filter) ? await savedFilters.remember(filter) : undefined;
    }
    const selectedFilter = await this.#deps.pickFilter(topic, savedFilters, filter);
    if (selectedFilter !== undefined) {
      this.#frame.post({ type: 'filterChosen', filter: selectedFilter });
    }
  }
}
