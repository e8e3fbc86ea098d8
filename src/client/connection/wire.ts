/**
 * Requests to brokers over one connection to each, at the highest version that both sides know. An answer
 * that carries error codes is still an answer: it is returned, and who asked reads the codes. It does not
 * retry.
 */
import { setMaxListeners } from 'node:events';
import type { Api, Decoded, Encodable } from '../../protocol/schema.ts';
import { brokerError, type KafkaError, localError, type Permission, toKafkaError } from '../errors.ts';
import type { ClusterProfile } from '../model.ts';
import { type BrokerAddress, BrokerConnection } from './brokerConnection.ts';

interface WireOptions {
  readonly clientId: string;
  /** Milliseconds a broker may take to answer before the connection is given up; 10 s unless told. */
  readonly requestTimeoutMs?: number;
}

/**
 * Where later versions want what this client has no use for: topic ids instead of names, or lists instead of
 * one.
 */
const maxVersions: Readonly<Record<string, number>> = {
  Produce: 12,
  OffsetCommit: 9,
  OffsetFetch: 9,
  FindCoordinator: 3,
  DeleteTopics: 5,
};

/** As each cluster told last: all its wires go on when every server that the user named is gone. */
const knownBrokers = new WeakMap<ClusterProfile, readonly BrokerAddress[]>();

export class Wire {
  readonly #profile: ClusterProfile;
  readonly #options: WireOptions;
  readonly #connections = new Map<string, BrokerConnection>();
  readonly #unreachable = new Set<string>();
  readonly #closing = new AbortController();
  /** Aborted with the error `CLOSED` when the wire is closed. It cancels retries. */
  readonly signal = this.#closing.signal;
  /** Where requests to any broker go first. */
  preferred: BrokerAddress | undefined;
  /** The one that was reached last. */
  #lastReached: BrokerAddress | undefined;

  constructor(profile: ClusterProfile, options: WireOptions) {
    this.#profile = profile;
    this.#options = options;
    // Any number of requests may wait for a retry at the same time.
    setMaxListeners(0, this.signal);
  }

  /**
   * Sends to `to`, or to the preferred broker, or to the first that can be reached.
   * @throws {KafkaError} when there is no answer at all; `NETWORK` is retriable, `UNSUPPORTED` the broker
   * does not know it
   */
  async request<A extends Api>(
    api: A,
    to: BrokerAddress | 'any',
    body: Encodable<A['request']>,
  ): Promise<Decoded<A['response']>> {
    try {
      const connection = await this.#connection(to);
      return await connection.request(api, negotiateVersion(connection, api), body);
    } catch (error) {
      throw toKafkaError(error);
    }
  }

  /**
   * A request that brokers do not answer. Resolves once it is written, which is all that can be known of it.
   */
  async sendWithoutResponse<A extends Api>(
    api: A,
    to: BrokerAddress,
    body: Encodable<A['request']>,
  ): Promise<void> {
    const connection = await this.#connection(to);
    await connection.request(api, negotiateVersion(connection, api), body, false);
  }

  /**
   * In which version `request` would ask: some questions are put otherwise to older brokers.
   * @throws as `request`
   */
  async version(api: Api, to: BrokerAddress | 'any'): Promise<number> {
    return negotiateVersion(await this.#connection(to), api);
  }

  /** Whether the cluster has an API at all. @throws {KafkaError} when no broker answers */
  async supports(api: Api): Promise<boolean> {
    return (await this.#connection('any')).version(api) !== undefined;
  }

  /** The error of a code in an answer; undefined for 0. */
  error(code: number, detail?: string | null, permission?: Permission): KafkaError | undefined {
    return code === 0 ? undefined : brokerError(code, detail, permission);
  }

  /** @throws {KafkaError} unless `code` is 0. */
  check(code: number, detail?: string | null, permission?: Permission): void {
    const error = this.error(code, detail, permission);
    if (error !== undefined) {
      throw error;
    }
  }

  /** Those of the cluster, as far as any of its wires has heard of them. */
  get brokers(): readonly BrokerAddress[] {
    return knownBrokers.get(this.#profile) ?? [];
  }

  set brokers(brokers: readonly BrokerAddress[]) {
    knownBrokers.set(this.#profile, brokers);
  }

  /** Whether the last connection to it failed: the cluster lists a dead broker until its session ends. */
  isUnreachable(broker: BrokerAddress): boolean {
    return this.#unreachable.has(addressKey(broker));
  }

  get closed(): boolean {
    return this.signal.aborted;
  }

  /** Requests that wait for an answer fail with `CLOSED`. */
  async close(): Promise<void> {
    this.#closing.abort(localError('CLOSED', 'The connection to the cluster was closed.'));
    for (const connection of this.#connections.values()) connection.close();
    this.#connections.clear();
  }

  /** Requests that wait for an answer fail with that reason; the next ones connect anew. */
  disconnect(reason: KafkaError): void {
    for (const connection of this.#connections.values()) connection.close(reason);
    this.#connections.clear();
  }

  async #connection(to: BrokerAddress | 'any'): Promise<BrokerConnection> {
    const addresses = to === 'any' ? this.#candidateAddresses() : [to];
    let failure: unknown = localError('NETWORK', 'The cluster has no address.');
    for (const address of addresses) {
      try {
        const connection = await this.#connectTo(address);
        if (to === 'any') this.#lastReached = address;
        return connection;
      } catch (error) {
        failure = error;
        // Another broker would refuse the same password.
        if (toKafkaError(error).name !== 'NETWORK') break;
      }
    }
    throw toKafkaError(failure);
  }

  #candidateAddresses(): readonly BrokerAddress[] {
    const known = [this.preferred, this.#lastReached].filter((address) => address !== undefined);
    const all = [...known, ...this.#profile.bootstrapServers.map(parseBrokerAddress), ...this.brokers];
    return [...new Map(all.map((address) => [addressKey(address), address])).values()];
  }

  async #connectTo(address: BrokerAddress): Promise<BrokerConnection> {
    this.signal.throwIfAborted();
    const key = addressKey(address);
    const known = this.#connections.get(key);
    const connection = known?.isUsable === true ? known : this.#open(address);
    this.#connections.set(key, connection);
    if (connection !== known) void known?.closeWhenIdle();
    try {
      await connection.opened;
      this.#unreachable.delete(key);
    } catch (error) {
      if (toKafkaError(error).name === 'NETWORK') this.#unreachable.add(key);
      throw error;
    }
    return connection;
  }

  #open(address: BrokerAddress): BrokerConnection {
    const { clientId, requestTimeoutMs = 10_000 } = this.#options;
    const { security } = this.#profile;
    return new BrokerConnection(address, { clientId, security, requestTimeoutMs });
  }
}

/** @param server `host:port`; an IPv6 address stands in brackets */
export function parseBrokerAddress(server: string): BrokerAddress {
  const colon = server.lastIndexOf(':');
  return { host: server.slice(0, colon).replace(/^\[|\]$/g, ''), port: Number(server.slice(colon + 1)) };
}

function addressKey({ host, port }: BrokerAddress): string {
  return `${host}:${port}`;
}

function negotiateVersion(connection: BrokerConnection, api: Api): number {
  const version = connection.version(api, maxVersions[api.name]);
  if (version !== undefined) return version;
  throw localError(
    'UNSUPPORTED',
    `The broker does not support ${api.name}, or only in versions that are too old or too new.`,
  );
}
