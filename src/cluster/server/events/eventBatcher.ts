/**
 * Batches events and request traces, so that a busy cluster does not post a separate worker message for each
 * of them.
 */
import type { ClusterEvent, RequestTrace } from '../control.ts';

const batchDelayMs = 150;
/** The maximum number of request traces in a batch. Older traces are dropped. */
const maxRequests = 2_000;

export class EventBatcher {
  readonly #send: (events: readonly ClusterEvent[], requests: readonly RequestTrace[]) => void;
  #events: ClusterEvent[] = [];
  #requests: RequestTrace[] = [];
  #isScheduled = false;

  constructor(send: (events: readonly ClusterEvent[], requests: readonly RequestTrace[]) => void) {
    this.#send = send;
  }

  addEvent(event: ClusterEvent): void {
    this.#events.push(event);
    this.#scheduleFlush();
  }

  /** Removes the event of an action that failed, unless it has already been sent. */
  removeEvent(event: ClusterEvent): void {
    this.#events = this.#events.filter((pending) => pending !== event);
  }

  addRequest(trace: RequestTrace): void {
    this.#requests.push(trace);
    if (this.#requests.length >= 2 * maxRequests) this.#requests = this.#requests.slice(-maxRequests);
    this.#scheduleFlush();
  }

  #scheduleFlush(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setTimeout(() => {
      this.#isScheduled = false;
      this.#send(this.#events, this.#requests.slice(-maxRequests));
      this.#events = [];
      this.#requests = [];
    }, batchDelayMs).unref();
  }
}
