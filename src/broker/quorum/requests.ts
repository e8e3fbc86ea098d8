/**
 * Requests to other voters, each answered exactly once: with the response, or with undefined when it was lost
 * or came too late. A change of role forgets all of them, so that no answer meets a role that did not ask.
 */
import type { Timer, Timers } from '../timers.ts';
import type { QuorumApi, QuorumRequest, QuorumResponse } from './messages.ts';

/**
 * Carries one request to another node. It may call `reply` with undefined for a request that was lost, or
 * never.
 */
export type QuorumTransport = <Api extends QuorumApi>(
  nodeId: number,
  request: QuorumRequest<Api>,
  reply: (response: QuorumResponse<Api> | undefined) => void,
) => void;

export class QuorumRequestManager {
  readonly #transport: QuorumTransport;
  readonly #timers: Timers;
  readonly #timeoutMs: number;
  readonly #pendingTimers = new Set<Timer>();

  /** @param timeoutMs milliseconds after which an answer counts as lost */
  constructor(transport: QuorumTransport, timers: Timers, timeoutMs: number) {
    this.#transport = transport;
    this.#timers = timers;
    this.#timeoutMs = timeoutMs;
  }

  send<Api extends QuorumApi>(
    nodeId: number,
    request: QuorumRequest<Api>,
    reply: (response: QuorumResponse<Api> | undefined) => void,
  ): void {
    const finish = (response: QuorumResponse<Api> | undefined): void => {
      if (!this.#pendingTimers.delete(timer)) return;
      timer.cancel();
      reply(response);
    };
    const timer = this.#timers.schedule(this.#timers.now + this.#timeoutMs, () => finish(undefined));
    this.#pendingTimers.add(timer);
    this.#transport(nodeId, request, finish);
  }

  /** Calls back later, unless the role changes before: for sending again after a failure. */
  schedule(delayMs: number, run: () => void): void {
    const timer = this.#timers.schedule(this.#timers.now + delayMs, () => {
      if (this.#pendingTimers.delete(timer)) run();
    });
    this.#pendingTimers.add(timer);
  }

  /** Forgets every request under way: its reply is not called any more. */
  reset(): void {
    for (const timer of this.#pendingTimers) timer.cancel();
    this.#pendingTimers.clear();
  }
}
