/**
 * Sends requests to the coordinator of one group. The address is cached until an error or a failed connection
 * shows that the coordinator moved. Requests are not retried.
 */
import { findCoordinatorApi } from '../../formats/protocol/messages/findCoordinator.ts';
import type { Api, Decoded, Encodable } from '../../formats/protocol/schema.ts';
import type { BrokerAddress } from '../connection/brokerConnection.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { type KafkaError, type Operation, type Permission, toKafkaError } from '../errors.ts';
import { type CommittedOffsets, fetchCommittedOffsets } from './committedOffsets.ts';

/** Errors that mean that the coordinator moved, is loading or does not exist yet. */
export const coordinatorErrors: ReadonlySet<string> = new Set([
  'NOT_COORDINATOR',
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
]);

export interface CoordinatorAddress extends BrokerAddress {
  readonly id: number;
}

export class Coordinator {
  readonly #pool: ConnectionPool;
  readonly #groupId: string;
  readonly #operation: Operation;
  #address: CoordinatorAddress | undefined;

  /** @param operation the ACL operation that the requests require */
  constructor(pool: ConnectionPool, groupId: string, operation: Operation = 'Read') {
    this.#pool = pool;
    this.#groupId = groupId;
    this.#operation = operation;
  }

  /** @throws {KafkaError} e.g. `COORDINATOR_NOT_AVAILABLE` while the offsets topic is being created */
  async find(): Promise<CoordinatorAddress> {
    if (this.#address === undefined) {
      const response = await this.#pool.request(findCoordinatorApi, 'any', { key: this.#groupId });
      this.#pool.check(response.errorCode, response.errorMessage, this.#permission());
      this.#address = { id: response.nodeId, host: response.host, port: response.port };
    }
    return this.#address;
  }

  /**
   * @param pool the pool to use. Pass a separate pool for a request that waits at the coordinator, such as
   * JoinGroup, because it blocks its connection.
   */
  async request<A extends Api>(
    api: A,
    body: Encodable<A['request']>,
    pool = this.#pool,
  ): Promise<Decoded<A['response']>> {
    return await this.#withAddress((address) => pool.request(api, address, body));
  }

  /** Returns the version that `request` would use. */
  async version(api: Api): Promise<number> {
    return await this.#withAddress((address) => this.#pool.version(api, address));
  }

  /** Returns all committed offsets of the group. */
  async fetchCommitted(): Promise<CommittedOffsets | undefined> {
    const [committed] = await this.#withAddress((address) =>
      fetchCommittedOffsets(this.#pool, address, [this.#groupId]),
    );
    return committed;
  }

  /**
   * Converts an error code from the coordinator to an error. Returns undefined for 0.
   * @param topic the topic that the code refers to
   */
  error(code: number, topic?: string): KafkaError | undefined {
    const error = this.#pool.error(code, undefined, this.#permission(topic));
    if (error !== undefined && coordinatorErrors.has(error.name)) {
      this.#address = undefined;
    }
    return error;
  }

  /** @throws {KafkaError} unless `code` is 0 */
  check(code: number, topic?: string): void {
    const error = this.error(code, topic);
    if (error !== undefined) {
      throw error;
    }
  }

  #permission(topic?: string): Permission {
    return { operation: this.#operation, group: this.#groupId, topic };
  }

  async #withAddress<Result>(send: (address: BrokerAddress) => Promise<Result>): Promise<Result> {
    const address = await this.find();
    try {
      return await send(address);
    } catch (error) {
      this.#address = undefined;
      throw toKafkaError(error);
    }
  }
}
