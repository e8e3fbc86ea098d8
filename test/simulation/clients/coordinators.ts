/**
 * The coordinators of a group and of a transactional id, as one client knows them: found, asked, and looked
 * for again when they have moved.
 */
import { errorCodes } from '../../../src/protocol/errors.ts';
import { findCoordinatorApi } from '../../../src/protocol/messages/findCoordinator.ts';
import type { Api, Decoded, Encodable } from '../../../src/protocol/schema.ts';
import { after, backoffMs, below, type ClientHost, requestTimeoutMs } from './clientHost.ts';
import type { WireClient } from './wireClient.ts';

/** As FindCoordinator numbers them. */
export const coordinatorOf = { group: 0, transaction: 1 } as const;
type KeyType = (typeof coordinatorOf)[keyof typeof coordinatorOf];

/** Undefined: there was no answer. */
export type Code = number | undefined;

/** What a coordinator, or the leader of a partition, says while it cannot do what it is asked yet. */
export const passing: ReadonlySet<number> = new Set([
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
const mostAttempts = 60;

export class Coordinators {
  readonly #host: ClientHost;
  readonly #client: WireClient;
  readonly #keys: Readonly<Record<KeyType, string>>;
  readonly #found = new Map<KeyType, number>();
  #closed = false;

  constructor(host: ClientHost, client: WireClient, group: string, transactionalId: string) {
    this.#host = host;
    this.#client = client;
    this.#keys = { [coordinatorOf.group]: group, [coordinatorOf.transaction]: transactionalId };
  }

  close(): void {
    this.#closed = true;
  }

  /**
   * In which leader epoch the group's coordinator leads, as far as this client knows who that is; undefined
   * when it does not, or another does by now.
   */
  get groupEpoch(): number | undefined {
    const known = this.#found.get(coordinatorOf.group);
    return known === undefined
      ? undefined
      : this.#host.coordinatorEpoch(known, this.#keys[coordinatorOf.group]);
  }

  /** Looks for it again when it is needed next. */
  forget(keyType: KeyType): void {
    this.#found.delete(keyType);
  }

  /** Asks until the coordinator says more than that it is busy. */
  until<A extends Api>(
    keyType: KeyType,
    api: A,
    body: Encodable<A['request']>,
    codeIn: (response: Decoded<A['response']>) => number,
    done: (code: Code, response: Decoded<A['response']> | undefined) => void,
    attempt = 0,
  ): void {
    this.ask(keyType, api, body, codeIn, (code, response) => {
      if (attempt < mostAttempts && (code === undefined || passing.has(code))) {
        this.later(() => this.until(keyType, api, body, codeIn, done, attempt + 1));
      } else done(code, response);
    });
  }

  ask<A extends Api>(
    keyType: KeyType,
    api: A,
    body: Encodable<A['request']>,
    codeIn: (response: Decoded<A['response']>) => number,
    done: (code: Code, response: Decoded<A['response']> | undefined) => void,
  ): void {
    const known = this.#found.get(keyType);
    if (known === undefined) {
      this.#find(keyType, (isFound) => {
        if (isFound) this.ask(keyType, api, body, codeIn, done);
        else done(undefined, undefined);
      });
      return;
    }
    this.#client.ask(known, api, body, requestTimeoutMs, (response) => {
      const code = response === undefined ? undefined : codeIn(response);
      const isLost = code === undefined || code === errorCodes.NOT_COORDINATOR;
      if (isLost || code === errorCodes.COORDINATOR_NOT_AVAILABLE) this.#found.delete(keyType);
      done(code, response);
    });
  }

  /** Unless the client is gone by then. */
  later(run: () => void): void {
    after(this.#host, backoffMs + below(this.#host, backoffMs), () => {
      if (!this.#closed) run();
    });
  }

  #find(keyType: KeyType, done: (isFound: boolean) => void): void {
    const key = this.#keys[keyType];
    const node = this.#host.nodeIds[below(this.#host, this.#host.nodeIds.length)] as number;
    const takesSeveral = this.#client.version(findCoordinatorApi) >= 4;
    const body = takesSeveral ? { keyType, coordinatorKeys: [key] } : { keyType, key };
    this.#client.ask(node, findCoordinatorApi, body, requestTimeoutMs, (response) => {
      const found = response?.coordinators?.[0] ?? response;
      const isFound = found !== undefined && found.errorCode === errorCodes.NONE && found.nodeId >= 0;
      if (isFound) this.#found.set(keyType, found.nodeId);
      done(isFound);
    });
  }
}
