/**
 * Processes that take turns with one transactional id: whoever comes next fences the one before, which may be
 * gone, or only seem so.
 */
import { type ClientHost, randomInt, schedule } from './clientHost.ts';
import { Processor, type ProcessorOptions } from './processor.ts';

/** Longest time until another process takes over. */
const maxTakeoverIntervalMs = 4_000;

export class Takeovers {
  readonly #host: ClientHost;
  readonly #options: ProcessorOptions;
  readonly #processors: Processor[] = [];
  #finishing = false;

  constructor(host: ClientHost, options: ProcessorOptions) {
    this.#host = host;
    this.#options = options;
  }

  start(): void {
    if (this.#finishing) return;
    const previous = this.#processors.at(-1);
    previous?.markReplaced();
    if (randomInt(this.#host, 2) === 0) previous?.crash();
    const processor = new Processor(this.#host, `processor${this.#processors.length}`, this.#options);
    this.#processors.push(processor);
    processor.start();
    schedule(this.#host, 1 + randomInt(this.#host, maxTakeoverIntervalMs), () => this.start());
  }

  /** The last one processes what is left. */
  finish(): void {
    this.#finishing = true;
  }

  close(): void {
    this.#finishing = true;
    for (const processor of this.#processors) processor.crash();
  }
}
