/**
 * The requests of one connection that are under way. Their answers may come in any order, and go out in that
 * in which the requests began. Knows nothing of what they ask.
 */

/** One request under way. */
export interface ResponseSlot {
  readonly requestBytes: number;
  /** Whether another that may share can begin before this one is answered. */
  canPipeline: boolean;
  /** Gives up what it waits for, without an answer. */
  cancel: (() => void) | undefined;
  /** Undefined until it is answered; empty where the client expects none. */
  response: readonly Buffer[] | undefined;
}

/**
 * So many bytes of requests may wait together for their replicas: what they carry is held twice until then.
 */
const maxPipelinedBytes = 1024 * 1024;

export class ResponseQueue {
  readonly #write: (parts: readonly Buffer[]) => void;
  readonly #inFlight: ResponseSlot[] = [];
  #inFlightBytes = 0;

  constructor(write: (parts: readonly Buffer[]) => void) {
    this.#write = write;
  }

  canStart(canPipeline: boolean): boolean {
    const last = this.#inFlight.at(-1);
    return last === undefined || (canPipeline && last.canPipeline && this.#inFlightBytes < maxPipelinedBytes);
  }

  enqueue(requestBytes: number): ResponseSlot {
    const slot: ResponseSlot = { requestBytes, canPipeline: false, cancel: undefined, response: undefined };
    this.#inFlight.push(slot);
    this.#inFlightBytes += requestBytes;
    return slot;
  }

  complete(slot: ResponseSlot, parts: readonly Buffer[]): void {
    slot.response = parts;
    for (let first = this.#inFlight[0]; first?.response !== undefined; first = this.#inFlight[0]) {
      this.#inFlight.shift();
      this.#inFlightBytes -= first.requestBytes;
      if (first.response.length > 0) this.#write(first.response);
    }
  }

  /** The client is gone. */
  cancelAll(): void {
    for (const slot of this.#inFlight.splice(0)) slot.cancel?.();
    this.#inFlightBytes = 0;
  }
}
