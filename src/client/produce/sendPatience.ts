/**
 * How long one send waits: until whoever asked for it cancels it, or until a cluster without a majority has
 * had its chance. It knows nothing of records.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { type KafkaError, localError } from '../errors.ts';

/** Milliseconds: one broker may acknowledge what it leads alone, and does so in less. */
const withoutMajorityMs = 1_500;
const lookEveryMs = 250;

interface PatienceOptions {
  readonly signal: AbortSignal | undefined;
  /**
   * True as long as nobody knows better: then the deadlines of the client hold. Asked only of sends that
   * wait.
   */
  readonly hasMajority: () => boolean;
  /** Called once, when it is over. */
  readonly giveUp: (reason: KafkaError) => void;
}

export class SendPatience {
  readonly #options: PatienceOptions;
  readonly #pauses = new AbortController();
  readonly #cancel = (): void => this.#end(cancelled());
  readonly #looks: NodeJS.Timeout;
  #without = 0;
  /** Why it is over; undefined while it lasts. */
  reason: KafkaError | undefined;

  constructor(options: PatienceOptions) {
    const { signal, hasMajority } = options;
    this.#options = options;
    this.#looks = setInterval(() => this.#look(hasMajority()), lookEveryMs);
    if (signal?.aborted === true) this.#cancel();
    else signal?.addEventListener('abort', this.#cancel);
  }

  /** @throws {KafkaError} the reason when it is over */
  check(): void {
    if (this.reason !== undefined) throw this.reason;
  }

  /** Until the next attempt; ends early when it is over. */
  async pause(milliseconds: number): Promise<void> {
    await sleep(milliseconds, undefined, { signal: this.#pauses.signal }).catch(() => undefined);
  }

  /** The send has ended. */
  close(): void {
    clearInterval(this.#looks);
    this.#options.signal?.removeEventListener('abort', this.#cancel);
  }

  #look(hasMajority: boolean): void {
    this.#without = hasMajority ? 0 : this.#without + lookEveryMs;
    if (this.#without >= withoutMajorityMs) this.#end(noMajority());
  }

  #end(reason: KafkaError): void {
    if (this.reason !== undefined) return;
    this.reason = reason;
    this.close();
    this.#pauses.abort();
    this.#options.giveUp(reason);
  }
}

/** Takes its turn behind `before`; whoever cancels it sooner does not wait for that. */
export async function inTurn<Answer>(
  before: Promise<unknown>,
  signal: AbortSignal | undefined,
  begin: () => Promise<Answer>,
): Promise<Answer> {
  if (signal === undefined) return await before.then(begin);
  const turn = new AbortController();
  const cancel = new Promise<never>((_, reject) => {
    const refuse = (): void => reject(cancelled());
    if (signal.aborted) refuse();
    else signal.addEventListener('abort', refuse, { signal: turn.signal });
  });
  await Promise.race([before, cancel]);
  turn.abort();
  return await begin();
}

export function cancelled(): KafkaError {
  return localError('CANCELLED', 'Cancelled. What was not confirmed may have been written all the same.');
}

function noMajority(): KafkaError {
  const message =
    'No majority: no leader can be elected, so the message cannot be acknowledged. Start a stopped broker, then try again.';
  return localError('NO_MAJORITY', message);
}
