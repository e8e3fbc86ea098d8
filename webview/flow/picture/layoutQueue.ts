/** Computes one layout at a time, and only if the structure of the graph has changed. */
import { clusterLifetime } from '../../page/lifetime.ts';
import type { FlowLayout, LayoutRequest } from './flowLayout.ts';

export interface LayoutState {
  /** The last layout. It stays on the screen while the next one is computed. */
  readonly layout?: FlowLayout;
  /** The message of the error, if the last layout has failed. */
  readonly error?: string;
}

export class LayoutQueue {
  readonly state = clusterLifetime.signal<LayoutState>({});
  readonly #compute: (request: LayoutRequest) => Promise<FlowLayout>;
  readonly #lastKey = clusterLifetime.variable('');
  #next: LayoutRequest | undefined;
  #isRunning = false;

  constructor(compute: (request: LayoutRequest) => Promise<FlowLayout>) {
    this.#compute = compute;
  }

  /** Replaces a request that has not started yet. */
  request(request: LayoutRequest): void {
    const key = JSON.stringify(request);
    if (key === this.#lastKey.value) return;
    this.#lastKey.value = key;
    this.#next = request;
    if (!this.#isRunning) void this.#run();
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    try {
      while (this.#next !== undefined) {
        const request = this.#next;
        this.#next = undefined;
        this.state.value = await this.#compute(request).then(
          (layout) => ({ layout }),
          (error: unknown) => ({ error: error instanceof Error ? error.message : String(error) }),
        );
      }
    } finally {
      this.#isRunning = false;
    }
  }
}
