/**
 * The coordinators of a group and of a transactional id, as one client knows them: found, asked, and looked
 * for again when they have moved.
 */
import { errorCodes } from '../../../src/protocol/errors.ts';
import { findCoordinatorApi } from '../../../src/protocol/messages/findCoordinator.ts';
import type { Api, Decoded, Encodable } from '../../../src/protocol/schema.ts';
import { backoffMs, type ClientHost, randomInt, requestTimeoutMs, schedule } from './clientHost.ts';
import type { WireClient } from './wireClient.ts';

/** As FindCoordinator numbers them. */
export const coordinatorType = { group: 0, transaction: 1 } as const;
type KeyType = (typeof coordinatorType)[keyof typeof coordinatorType];

/** Undefined: there was no answer. */
export type ResponseCode = number | undefined;

/** What a coordinator, or the leader of a partition, says while it cannot do what it is asked yet. */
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
   * In which leader epoch the group's coordinator leads, as far as this client knows who that is; undefined
   * when it does not, or another does by now.
   */
  get groupEpoch(): number | undefined {
    const nodeId = this.#nodeIds.get(coordinatorType.group);
    return nodeId === undefined
      ? undefined
      : this.#host.coordinatorEpoch(nodeId, this.#keys[coordinatorType.group]);
  }

  /** Looks for it again when it is needed next. */
  invalidate(keyType: KeyType): void {
    this.#nodeIds.delete(keyType);
  }

  /** Asks until the coordinator says more than that it is busy. */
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

  /** Unless the client is gone by then. */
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
