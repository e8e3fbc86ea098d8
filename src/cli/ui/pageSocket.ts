/** The WebSocket of one authenticated tab. It transfers JSON, with a rate limit and back-pressure. */
import type { WebSocket } from 'ws';
import { isObject } from '../../base/json/isObject.ts';
import { stringifyMessage } from '../../base/json/socketJson.ts';
import { tryParseJson } from '../../base/json/tryParseJson.ts';
import { RateLimiter } from './rateLimiter.ts';
import type { UiLimits } from './uiLimits.ts';

/** The receiver of a page's messages. */
export interface PageHandler {
  receive(message: object): void;
  close(): Promise<void>;
}

const policyViolation = 1008;

export class PageSocket {
  readonly #socket: WebSocket;
  readonly #limits: UiLimits;
  readonly #log: (message: string) => void;

  constructor(socket: WebSocket, limits: UiLimits, log: (message: string) => void) {
    this.#socket = socket;
    this.#limits = limits;
    this.#log = log;
    // `ws` closes the connection after an error, such as an oversized message.
    socket.on('error', (error) => log(`disconnected a page: ${error.message}`));
  }

  listen(receive: (message: object) => void): void {
    const rate = new RateLimiter(this.#limits.messageRate);
    this.#socket.on('message', (data, isBinary) => {
      if (!this.#isOpen) return;
      if (!rate.tryAcquire()) return this.#reject('it sent too many requests');
      const message = isBinary ? undefined : tryParseJson(data.toString());
      if (!isObject(message)) return this.#reject('it sent a request that is not a JSON object');
      receive(message);
    });
  }

  send(message: object): void {
    if (!this.#isOpen) return;
    if (this.#socket.bufferedAmount > this.#limits.maxUnsentBytes) {
      this.#log('disconnected a page: it does not read its updates');
      this.#socket.terminate();
      return;
    }
    this.#socket.send(stringifyMessage(message), () => {
      if (this.#socket.isPaused && !this.isCongested) this.#socket.resume();
    });
    if (this.isCongested) this.#socket.pause();
  }

  /** True while the page has not read enough of its updates. */
  get isCongested(): boolean {
    return this.#socket.bufferedAmount > this.#limits.highWaterMarkBytes;
  }

  get #isOpen(): boolean {
    return this.#socket.readyState === this.#socket.OPEN;
  }

  #reject(reason: string): void {
    this.#log(`disconnected a page: ${reason}`);
    this.#socket.close(policyViolation, reason);
  }
}
