/**
 * Requests between nodes. They are regular Kafka requests, sent across the network as objects, and get at
 * most one response. If a request is lost, rejected or timed out, the response is `undefined` and the caller
 * decides whether to retry.
 */
import type { Api, Decoded, Encodable } from '../../formats/protocol/schema.ts';
import type { QuotaClient } from './security/quotas.ts';

/** Receives the response, or undefined if none arrived in time. */
export type Reply<A extends Api> = (response: Encodable<A['response']> | undefined) => void;

export interface Peers {
  /**
   * @param to the ID of the target node, which may be the sender itself
   * @param version the API version of the request and the response
   * @param timeoutMs the time after which `reply` is called with `undefined`
   * @param client the original client, if the request is forwarded
   */
  send<A extends Api>(
    to: number,
    api: A,
    version: number,
    body: Decoded<A['request']>,
    timeoutMs: number,
    reply: Reply<A>,
    client?: QuotaClient,
  ): void;
}

/**
 * Converts each message between nodes into the object that the receiver gets, for example by encoding and
 * decoding it.
 */
export interface MessageSerializer {
  request<A extends Api>(api: A, version: number, body: Decoded<A['request']>): Decoded<A['request']>;
  response<A extends Api>(
    api: A,
    version: number,
    response: Encodable<A['response']>,
  ): Encodable<A['response']>;
}

/** Passes objects unchanged, so replicas share the buffers of their records. */
export const passThroughSerializer: MessageSerializer = {
  request: (_api, _version, body) => body,
  response: (_api, _version, response) => response,
};
