/** The host's side of saved and recent filters: remembers them for each topic, and has one chosen. */
import { compileFilter } from '../../messages/filter.ts';
import type { PanelFrame, ViewSession } from '../viewSession.ts';
import { type FiltersRequest, filtersRequest } from './filtersProtocol.ts';
import type { RecordsFilter } from './recordsProtocol.ts';
import { type Memory, SavedFilters } from './savedFilters.ts';

export interface FiltersDependencies {
  readonly memory: Memory;
  /** Offers the topic's filters; undefined = none was chosen. */
  pickFilter(topic: string, saved: SavedFilters, current: RecordsFilter): Promise<RecordsFilter | undefined>;
}

export class FiltersSession implements ViewSession {
  readonly #frame: PanelFrame;
  readonly #to: FiltersDependencies;

  constructor(frame: PanelFrame, dependencies: FiltersDependencies) {
    this.#frame = frame;
    this.#to = dependencies;
  }

  receive(arrived: unknown): Promise<void> | undefined {
    const request = filtersRequest.safeParse(arrived).data;
    return request && this.#handle(request);
  }

  async #handle({ type, topic, filter }: FiltersRequest): Promise<void> {
    const saved = new SavedFilters(this.#to.memory, topic);
    if (type === 'rememberFilter') {
      return 'test' in compileFilter(filter) ? await saved.remember(filter) : undefined;
    }
    const chosen = await this.#to.pickFilter(topic, saved, filter);
    if (chosen !== undefined) {
      this.#frame.post({ type: 'filterChosen', filter: chosen });
    }
  }
}
