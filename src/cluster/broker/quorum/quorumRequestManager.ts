/**
 * Sends requests to other voters. Each callback runs once. It receives the response, or undefined if the
 * request was lost or timed out. A change of this node's Raft role cancels all requests, so a role never
 * receives a response to an earlier role's request.
 */
import type { Timer, Timers } from '../timers.ts';
import type { QuorumApi, QuorumRequest, QuorumResponse } from './messages.ts';

/**
 * Sends one request to another node. For a lost request, it may call `reply` with undefined or not at all.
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

  /** @param timeoutMs the time after which a request counts as lost */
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

  /** Runs a callback after a delay, unless the role changes first. Used for retries. */
  schedule(delayMs: number, run: () => void): void {
    const timer = this.#timers.schedule(this.#timers.now + delayMs, () => {
      if (this.#pendingTimers.delete(timer)) run();
    });
    this.#pendingTimers.add(timer);
  }

  /** Cancels all requests in flight and all scheduled retries, without calling back. */
  reset(): void {
    for (const timer of this.#pendingTimers) timer.cancel();
    this.#pendingTimers.clear();
  }
}
