/**
 * Cancels a send when its signal is aborted, or when the controller quorum has been without a majority for
 * too long.
 */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { type KafkaError, localError } from '../../errors.ts';

/**
 * How long a send may wait while the quorum has no majority. The send does not fail immediately, because a
 * partition with only one replica can still acknowledge records.
 */
const quorumLossTimeoutMs = 1_500;
const checkIntervalMs = 250;

interface SendCancellationOptions {
  readonly signal: AbortSignal | undefined;
  /** Returns true unless the quorum majority is known to be lost. Called only while a send waits. */
  readonly hasMajority: () => boolean;
  /** Called once, when the send is cancelled. */
  readonly onCancel: (reason: KafkaError) => void;
}

export class SendCancellation {
  readonly #options: SendCancellationOptions;
  readonly #pauseController = new AbortController();
  readonly #onAbort = (): void => this.#cancel(cancelledError());
  readonly #quorumTimer: NodeJS.Timeout;
  #quorumLostForMs = 0;
  /** The reason for the cancellation, if any. */
  reason: KafkaError | undefined;

  constructor(options: SendCancellationOptions) {
    const { signal, hasMajority } = options;
    this.#options = options;
    this.#quorumTimer = setInterval(() => this.#checkQuorum(hasMajority()), checkIntervalMs);
    if (signal?.aborted === true) this.#onAbort();
    else signal?.addEventListener('abort', this.#onAbort);
  }

  /** @throws {KafkaError} the reason, if the send was cancelled */
  throwIfCancelled(): void {
    if (this.reason !== undefined) throw this.reason;
  }

  /** Waits before the next attempt. Resolves early on cancellation. */
  async pause(delayMs: number): Promise<void> {
    await sleep(delayMs, undefined, { signal: this.#pauseController.signal }).catch(() => undefined);
  }

  /** @throws {KafkaError} the reason, as soon as the send is cancelled */
  async race<Result>(work: Promise<Result>): Promise<Result> {
    this.throwIfCancelled();
    await Promise.race([work, once(this.#pauseController.signal, 'abort')]);
    this.throwIfCancelled();
    return await work;
  }

  /** Releases the timer and the abort listener after the send has ended. */
  close(): void {
    clearInterval(this.#quorumTimer);
    this.#options.signal?.removeEventListener('abort', this.#onAbort);
  }

  #checkQuorum(hasMajority: boolean): void {
    this.#quorumLostForMs = hasMajority ? 0 : this.#quorumLostForMs + checkIntervalMs;
    if (this.#quorumLostForMs >= quorumLossTimeoutMs) this.#cancel(noMajorityError());
  }

  #cancel(reason: KafkaError): void {
    if (this.reason !== undefined) return;
    this.reason = reason;
    this.close();
    this.#pauseController.abort();
    this.#options.onCancel(reason);
  }
}

/** Calls `start` after `previous` resolves. Rejects immediately if the signal is aborted in the meantime. */
export async function runAfter<Result>(
  previous: Promise<unknown>,
  signal: AbortSignal | undefined,
  start: () => Promise<Result>,
): Promise<Result> {
  if (signal === undefined) return await previous.then(start);
  const listenerController = new AbortController();
  const cancellation = new Promise<never>((_, reject) => {
    const onAbort = (): void => reject(cancelledError());
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort, { signal: listenerController.signal });
  });
  await Promise.race([previous, cancellation]);
  listenerController.abort();
  return await start();
}

export function cancelledError(): KafkaError {
  return localError('CANCELLED', 'Cancelled. Unacknowledged messages may still have been written.');
}

function noMajorityError(): KafkaError {
  // The message may be stored, so another attempt could duplicate it.
  const message =
    'No majority: no leader can be elected, so the message cannot be acknowledged. Start a stopped broker.';
  return localError('NO_MAJORITY', message);
}
