/**
 * Tracks the in-flight requests of a connection. They can complete in any order, but their responses are
 * written in request order.
 */
import type { BufferLease } from './log/bufferLease.ts';

/** Sends a response. The lease may be released when nothing refers to the parts any more. */
export type WriteResponse = (parts: readonly Buffer[], lease?: BufferLease) => void;

/** The position of an in-flight request in the queue. */
export interface ResponseSlot {
  readonly requestBytes: number;
  /** True if another pipelined request can start before this one is complete. */
  canPipeline: boolean;
  /** Cancels the request without sending a response. */
  cancel: (() => void) | undefined;
  /** Undefined until the request is complete. Empty if the client expects no response. */
  response: readonly Buffer[] | undefined;
  lease: BufferLease | undefined;
}

/**
 * The maximum total size of the Produce requests that wait for replication at the same time. Retention
 * cannot delete their records until they are replicated.
 */
const maxPipelinedBytes = 1024 * 1024;

export class ResponseQueue {
  readonly #write: WriteResponse;
  readonly #inFlight: ResponseSlot[] = [];
  #inFlightBytes = 0;

  constructor(write: WriteResponse) {
    this.#write = write;
  }

  get isEmpty(): boolean {
    return this.#inFlight.length === 0;
  }

  canStart(canPipeline: boolean): boolean {
    const last = this.#inFlight.at(-1);
    return last === undefined || (canPipeline && last.canPipeline && this.#inFlightBytes < maxPipelinedBytes);
  }

  enqueue(requestBytes: number): ResponseSlot {
    const slot: ResponseSlot = {
      requestBytes,
      canPipeline: false,
      cancel: undefined,
      response: undefined,
      lease: undefined,
    };
    this.#inFlight.push(slot);
    this.#inFlightBytes += requestBytes;
    return slot;
  }

  complete(slot: ResponseSlot, parts: readonly Buffer[]): void {
    slot.response = parts;
    for (let first = this.#inFlight[0]; first?.response !== undefined; first = this.#inFlight[0]) {
      this.#inFlight.shift();
      this.#inFlightBytes -= first.requestBytes;
      if (first.response.length > 0) this.#write(first.response, first.lease);
    }
  }

  /** Cancels all in-flight requests after the client has disconnected. */
  cancelAll(): void {
    for (const slot of this.#inFlight.splice(0)) slot.cancel?.();
    this.#inFlightBytes = 0;
  }
}
