/**
 * Starts a series of processors with the same transactional ID. Each fences its predecessor, which has either
 * crashed or is still running.
 */
import { type ClientHost, randomInt, schedule } from './clientHost.ts';
import { Processor, type ProcessorOptions } from './processor.ts';

/** The maximum time until the next processor takes over. */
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

  /** Stops the takeovers. The last processor handles the remaining messages. */
  finish(): void {
    this.#finishing = true;
  }

  close(): void {
    this.#finishing = true;
    for (const processor of this.#processors) processor.crash();
  }
}
