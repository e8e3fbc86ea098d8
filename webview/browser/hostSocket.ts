/**
 * The page's WebSocket to `eddy ui`. Each connection has its own session, which knows nothing of the previous
 * one. After an interruption the socket therefore only probes for the server, and never sends a request
 * again.
 */
import { signal } from '@preact/signals-core';
import { parseMessage } from '../../src/base/json/socketJson.ts';

/** `restored` means that the server is available again, and the page must start a new session. */
export type SocketStatus = 'connecting' | 'connected' | 'lost' | 'rejected' | 'tooManyTabs' | 'restored';

export type SocketState = Pick<HostSocket, 'status' | 'lostWithCode'>;

export interface SocketOptions {
  open(): Pick<WebSocket, 'send' | 'onopen' | 'onmessage' | 'onclose'>;
  receive(message: { readonly type?: unknown }): void;
}

const statusByCloseCode: Readonly<Record<number, SocketStatus>> = { 4401: 'rejected', 4429: 'tooManyTabs' };
const minRetryMs = 500;
const maxRetryMs = 3_000;

export class HostSocket {
  readonly status = signal<SocketStatus>('connecting');
  /** The close code of the connection that had the session. Undefined if there has been no session. */
  lostWithCode: number | undefined;
  readonly #options: SocketOptions;
  #socket: ReturnType<SocketOptions['open']> | undefined;
  /** The requests that wait for the first connection. */
  #queue: string[] = [];
  #retryMs = minRetryMs;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(options: SocketOptions) {
    this.#options = options;
  }

  /** Discards the message if the connection was interrupted. */
  send(message: object): void {
    const status = this.status.peek();
    if (status === 'connected') this.#socket?.send(JSON.stringify(message));
    else if (status === 'connecting') this.#queue.push(JSON.stringify(message));
  }

  /** Does nothing while a connection is open or being opened. */
  connect(): void {
    if (this.#socket !== undefined) return;
    clearTimeout(this.#timer);
    const socket = this.#options.open();
    this.#socket = socket;
    socket.onopen = () => socket.send(JSON.stringify({ type: 'hello' }));
    socket.onmessage = ({ data }: MessageEvent<string>) => this.#receive(parseMessage(data));
    socket.onclose = ({ code }) => this.#onClose(code);
  }

  #receive(message: { readonly type?: unknown }): void {
    const status = this.status.peek();
    if (message.type !== 'welcome') {
      // The server sends the translations before it rejects a token.
      if (status === 'connecting' || status === 'connected') this.#options.receive(message);
    } else if (status === 'connecting') {
      for (const request of this.#queue.splice(0)) this.#socket?.send(request);
      this.status.value = 'connected';
    } else {
      this.status.value = 'restored';
    }
  }

  #onClose(code: number): void {
    if (this.status.peek() === 'connected') this.lostWithCode = code;
    this.#socket = undefined;
    this.#queue = [];
    const status = statusByCloseCode[code] ?? 'lost';
    this.status.value = status;
    if (status === 'rejected') return;
    this.#timer = setTimeout(() => this.connect(), this.#retryMs);
    this.#retryMs = Math.min(maxRetryMs, this.#retryMs * 2);
  }
}
