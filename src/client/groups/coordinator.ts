/**
 * Requests to the coordinator of one group. It remembers where the coordinator is and forgets it when an
 * answer or a dead connection says that it moved; it does not retry.
 */
import { findCoordinatorApi } from '../../protocol/messages/findCoordinator.ts';
import type { Api, Decoded, Encodable } from '../../protocol/schema.ts';
import type { BrokerAddress } from '../connection/brokerConnection.ts';
import type { Wire } from '../connection/wire.ts';
import { type KafkaError, type Operation, type Permission, toKafkaError } from '../errors.ts';
import { type CommittedOffsets, fetchCommittedOffsets } from './committedOffsets.ts';

/** The coordinator moved, is loading, or is not there yet. */
export const coordinatorErrors: ReadonlySet<string> = new Set([
  'NOT_COORDINATOR',
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
]);

interface CoordinatorAddress extends BrokerAddress {
  readonly id: number;
}

export class Coordinator {
  readonly #wire: Wire;
  readonly #groupId: string;
  readonly #operation: Operation;
  #address: CoordinatorAddress | undefined;

  /** @param operation that the requests are allowed by */
  constructor(wire: Wire, groupId: string, operation: Operation = 'Read') {
    this.#wire = wire;
    this.#groupId = groupId;
    this.#operation = operation;
  }

  /** @throws {KafkaError} e.g. `COORDINATOR_NOT_AVAILABLE` while the offsets topic is being created */
  async find(): Promise<CoordinatorAddress> {
    if (this.#address === undefined) {
      const response = await this.#wire.request(findCoordinatorApi, 'any', { key: this.#groupId });
      this.#wire.check(response.errorCode, response.errorMessage, this.#permission());
      this.#address = { id: response.nodeId, host: response.host, port: response.port };
    }
    return this.#address;
  }

  /**
   * @param wire for a request that waits at the coordinator: whatever follows on its connection waits, too
   */
  async request<A extends Api>(
    api: A,
    body: Encodable<A['request']>,
    wire = this.#wire,
  ): Promise<Decoded<A['response']>> {
    return await this.#withAddress((address) => wire.request(api, address, body));
  }

  /** In which version `request` would ask. */
  async version(api: Api): Promise<number> {
    return await this.#withAddress((address) => this.#wire.version(api, address));
  }

  /** What the group has committed, whoever its members are. */
  async fetchCommitted(): Promise<CommittedOffsets | undefined> {
    const [committed] = await this.#withAddress((address) =>
      fetchCommittedOffsets(this.#wire, address, [this.#groupId]),
    );
    return committed;
  }

  /** The error of a code in the coordinator's answer; undefined for 0. @param topic that it is about */
  error(code: number, topic?: string): KafkaError | undefined {
    const error = this.#wire.error(code, undefined, this.#permission(topic));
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
