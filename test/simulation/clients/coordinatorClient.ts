/**
 * Sends requests to the coordinators of one group and one transactional ID. It finds each coordinator on
 * demand, and again after it has moved.
 */
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import type { Api, Decoded, Encodable } from '../../../src/formats/protocol/schema.ts';
import { backoffMs, type ClientHost, randomInt, requestTimeoutMs, schedule } from './clientHost.ts';
import type { WireClient } from './wireClient.ts';

/** The key types of FindCoordinator. */
export const coordinatorType = { group: 0, transaction: 1 } as const;
type KeyType = (typeof coordinatorType)[keyof typeof coordinatorType];

/** An error code, or undefined if no response arrived. */
export type ResponseCode = number | undefined;

/** Errors from a coordinator or partition leader after which the request is retried. */
export const transientErrors: ReadonlySet<number> = new Set([
  errorCodes.CONCURRENT_TRANSACTIONS,
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
  errorCodes.COORDINATOR_NOT_AVAILABLE,
  errorCodes.NOT_COORDINATOR,
  errorCodes.NOT_ENOUGH_REPLICAS,
  errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.LEADER_NOT_AVAILABLE,
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.UNSTABLE_OFFSET_COMMIT,
  errorCodes.REQUEST_TIMED_OUT,
]);
const maxAttempts = 60;

export class CoordinatorClient {
  readonly #host: ClientHost;
  readonly #client: WireClient;
  readonly #keys: Readonly<Record<KeyType, string>>;
  readonly #nodeIds = new Map<KeyType, number>();
  #closed = false;

  constructor(host: ClientHost, client: WireClient, group: string, transactionalId: string) {
    this.#host = host;
    this.#client = client;
    this.#keys = { [coordinatorType.group]: group, [coordinatorType.transaction]: transactionalId };
  }

  close(): void {
    this.#closed = true;
  }

  /**
   * The leader epoch of the cached group coordinator. Undefined if none is cached, or if that node is no
   * longer the coordinator.
   */
  get groupEpoch(): number | undefined {
    const nodeId = this.#nodeIds.get(coordinatorType.group);
    return nodeId === undefined
      ? undefined
      : this.#host.coordinatorEpoch(nodeId, this.#keys[coordinatorType.group]);
  }

  /** Discards the cached coordinator, so that the next request looks it up again. */
  invalidate(keyType: KeyType): void {
    this.#nodeIds.delete(keyType);
  }

  /** Sends a request, and retries on timeouts and transient errors up to `maxAttempts` times. */
  requestWithRetries<A extends Api>(
    keyType: KeyType,
    api: A,
    body: Encodable<A['request']>,
    getErrorCode: (response: Decoded<A['response']>) => number,
    done: (code: ResponseCode, response: Decoded<A['response']> | undefined) => void,
    attempt = 0,
  ): void {
    this.request(keyType, api, body, getErrorCode, (code, response) => {
      if (attempt < maxAttempts && (code === undefined || transientErrors.has(code))) {
        this.afterBackoff(() => this.requestWithRetries(keyType, api, body, getErrorCode, done, attempt + 1));
      } else done(code, response);
    });
  }

  request<A extends Api>(
    keyType: KeyType,
    api: A,
    body: Encodable<A['request']>,
    getErrorCode: (response: Decoded<A['response']>) => number,
    done: (code: ResponseCode, response: Decoded<A['response']> | undefined) => void,
  ): void {
    const nodeId = this.#nodeIds.get(keyType);
    if (nodeId === undefined) {
      this.#find(keyType, (isFound) => {
        if (isFound) this.request(keyType, api, body, getErrorCode, done);
        else done(undefined, undefined);
      });
      return;
    }
    this.#client.request(nodeId, api, body, requestTimeoutMs, (response) => {
      const code = response === undefined ? undefined : getErrorCode(response);
      const isLost = code === undefined || code === errorCodes.NOT_COORDINATOR;
      if (isLost || code === errorCodes.COORDINATOR_NOT_AVAILABLE) this.#nodeIds.delete(keyType);
      done(code, response);
    });
  }

  /** Runs a callback after a random backoff, unless the client is closed by then. */
  afterBackoff(run: () => void): void {
    schedule(this.#host, backoffMs + randomInt(this.#host, backoffMs), () => {
      if (!this.#closed) run();
    });
  }

  #find(keyType: KeyType, done: (isFound: boolean) => void): void {
    const key = this.#keys[keyType];
    const node = this.#host.nodeIds[randomInt(this.#host, this.#host.nodeIds.length)] as number;
    const usesKeyList = this.#client.version(findCoordinatorApi) >= 4;
    const body = usesKeyList ? { keyType, coordinatorKeys: [key] } : { keyType, key };
    this.#client.request(node, findCoordinatorApi, body, requestTimeoutMs, (response) => {
      const coordinator = response?.coordinators?.[0] ?? response;
      const isFound =
        coordinator !== undefined && coordinator.errorCode === errorCodes.NONE && coordinator.nodeId >= 0;
      if (isFound) this.#nodeIds.set(keyType, coordinator.nodeId);
      done(isFound);
    });
  }
}
