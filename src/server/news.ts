/** Gathers what happens, so that a busy cluster does not send a message for each of it. */
import type { ClusterEvent, RequestTrace } from './control.ts';

/** Milliseconds. */
const batchDelayMs = 150;
/** Of requests between two messages the newest are kept. */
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

  /** It did not happen after all. What is told already stays told. */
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
