/** Sends requests to the node that is currently the active controller. */
import type { Api, Decoded, Encodable } from '../../formats/protocol/schema.ts';
import type { Peers, Reply } from './peers.ts';
import type { QuotaClient } from './security/quotas.ts';
import type { Timers } from './timers.ts';

export interface ControllerChannelOptions {
  readonly peers: Peers;
  readonly timers: Timers;
  /** Returns -1 if no controller is known. */
  leaderId(): number;
  /** The timeout of each attempt. A node that does not respond might not be the controller any more. */
  readonly requestTimeoutMs: number;
}

const retryBackoffMs = 30;

export class ControllerChannel {
  readonly #options: ControllerChannelOptions;

  constructor(options: ControllerChannelOptions) {
    this.#options = options;
  }

  /**
   * Sends a request once. The response is undefined if no controller is known, the request times out, or the
   * node is no longer the controller.
   */
  send<A extends Api>(
    api: A,
    version: number,
    body: Decoded<A['request']>,
    reply: Reply<A>,
    client?: QuotaClient,
  ): void {
    const { peers, requestTimeoutMs } = this.#options;
    const leaderId = this.#options.leaderId();
    if (leaderId === -1) reply(undefined);
    else peers.send(leaderId, api, version, body, requestTimeoutMs, reply, client);
  }

  /**
   * Retries a request until a controller responds. The response is undefined if `deadline` passes first.
   * @param client the original client, if the request is forwarded
   */
  sendWithRetries<A extends Api>(
    api: A,
    version: number,
    body: Decoded<A['request']>,
    deadline: number,
    reply: (response: Encodable<A['response']> | undefined) => void,
    client?: QuotaClient,
  ): void {
    const { timers } = this.#options;
    const retry = (): void => this.sendWithRetries(api, version, body, deadline, reply, client);
    const onResponse = (response: Encodable<A['response']> | undefined): void => {
      if (response !== undefined || timers.now >= deadline) reply(response);
      else timers.schedule(timers.now + retryBackoffMs, retry);
    };
    this.send(api, version, body, onResponse, client);
  }
}
