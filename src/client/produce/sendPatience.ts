/**
 * How long one send waits: until whoever asked for it cancels it, or until a cluster without a majority has
 * had its chance. It knows nothing of records.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { type KafkaError, localError } from '../errors.ts';

/** Milliseconds: one broker may acknowledge what it leads alone, and does so in less. */
const maxNoMajorityMs = 1_500;
const checkIntervalMs = 250;

interface SendCancellationOptions {
  readonly signal: AbortSignal | undefined;
  /**
   * True as long as nobody knows better: then the deadlines of the client hold. Asked only of sends that
   * wait.
   */
  readonly hasMajority: () => boolean;
  /** Called once, when it is over. */
  readonly onCancel: (reason: KafkaError) => void;
}

export class SendCancellation {
  readonly #options: SendCancellationOptions;
  readonly #pauses = new AbortController();
  readonly #cancel = (): void => this.#end(cancelledError());
  readonly #majorityTimer: NodeJS.Timeout;
  #noMajorityMs = 0;
  /** Why it is over; undefined while it lasts. */
  reason: KafkaError | undefined;

  constructor(options: SendCancellationOptions) {
    const { signal, hasMajority } = options;
    this.#options = options;
    this.#majorityTimer = setInterval(() => this.#checkMajority(hasMajority()), checkIntervalMs);
    if (signal?.aborted === true) this.#cancel();
    else signal?.addEventListener('abort', this.#cancel);
  }

  /** @throws {KafkaError} the reason when it is over */
  throwIfCancelled(): void {
    if (this.reason !== undefined) throw this.reason;
  }

  /** Until the next attempt; ends early when it is over. */
  async pause(delayMs: number): Promise<void> {
    await sleep(delayMs, undefined, { signal: this.#pauses.signal }).catch(() => undefined);
  }

  /** The send has ended. */
  close(): void {
    clearInterval(this.#majorityTimer);
    this.#options.signal?.removeEventListener('abort', this.#cancel);
  }

  #checkMajority(hasMajority: boolean): void {
    this.#noMajorityMs = hasMajority ? 0 : this.#noMajorityMs + checkIntervalMs;
    if (this.#noMajorityMs >= maxNoMajorityMs) this.#end(noMajorityError());
  }

  #end(reason: KafkaError): void {
    if (this.reason !== undefined) return;
    this.reason = reason;
    this.close();
    this.#pauses.abort();
    this.#options.onCancel(reason);
  }
}

/** Takes its turn behind `before`; whoever cancels it sooner does not wait for that. */
export async function runAfter<Result>(
  before: Promise<unknown>,
  signal: AbortSignal | undefined,
  start: () => Promise<Result>,
): Promise<Result> {
  if (signal === undefined) return await before.then(start);
  const listening = new AbortController();
  const cancel = new Promise<never>((_, reject) => {
    const onAbort = (): void => reject(cancelledError());
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort, { signal: listening.signal });
  });
  await Promise.race([before, cancel]);
  listening.abort();
  return await start();
}

export function cancelledError(): KafkaError {
  return localError('CANCELLED', 'Cancelled. What was not confirmed may have been written all the same.');
}

function noMajorityError(): KafkaError {
  const message =
    'No majority: no leader can be elected, so the message cannot be acknowledged. Start a stopped broker, then try again.';
  return localError('NO_MAJORITY', message);
}
