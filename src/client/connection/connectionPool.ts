/**
 * A pool with one connection per broker. It sends each request in the highest version that both sides
 * support. A response with error codes is returned for the caller to check. Requests are not retried.
 */
import { setMaxListeners } from 'node:events';
import { retry } from '../../base/async/retry.ts';
import type { Api, Decoded, Encodable } from '../../formats/protocol/schema.ts';
import { withSystemAuthorities } from '../auth/systemAuthorities.ts';
import { brokerError, type KafkaError, localError, type Permission, toKafkaError } from '../errors.ts';
import type { ClusterProfile } from '../model.ts';
import { type BrokerAddress, BrokerConnection } from './brokerConnection.ts';
import { sendGuarded } from './denialGuard.ts';
import { type DenialMemory, getDenialMemory } from './denialMemory.ts';
import { isInBackground } from './inBackground.ts';
import { getNetworkUsage } from './networkUsage.ts';
import { requireEddyBroker } from './requireEddyBroker.ts';
import { ResponseBuffers } from './responseBuffers.ts';
import { isWriteRequest, requireWritable } from './writeGuard.ts';

interface ConnectionPoolOptions {
  readonly clientId: string;
  /** The connection is closed if a response is due and no byte arrives for this long. Defaults to 10 s. */
  readonly requestTimeoutMs?: number;
}

/**
 * Later versions of these APIs require topic IDs or batched keys, which this client does not use. It uses
 * topic names, because users see names and all earlier versions accept them.
 */
const maxVersions: Readonly<Record<string, number>> = {
  Produce: 12,
  OffsetCommit: 9,
  OffsetFetch: 9,
  FindCoordinator: 3,
  DeleteTopics: 5,
};

/**
 * The last broker list of each cluster. All pools of a cluster fall back to it when the bootstrap servers are
 * down.
 */
const knownBrokers = new WeakMap<ClusterProfile, readonly BrokerAddress[]>();

/** The addresses of each cluster that have responded to a request after the handshake. */
const provenAddresses = new WeakMap<ClusterProfile, Set<string>>();

/** Returns true if the profile's security settings have worked at `host:port`. */
export function hasResponded(profile: ClusterProfile, server: string): boolean {
  return provenAddresses.get(profile)?.has(addressKey(parseBrokerAddress(server))) === true;
}

/** Limits the attempts to connect to a broker that is above its connection rate limit. */
const maxConnectAttempts = 5;

export class ConnectionPool {
  readonly buffers = new ResponseBuffers();
  readonly #profile: ClusterProfile;
  readonly #options: ConnectionPoolOptions;
  readonly #connections = new Map<string, BrokerConnection>();
  readonly #unreachable = new Set<string>();
  readonly #closing = createSharedController();
  /** Aborted with the error `CLOSED` when the pool is closed. It cancels retries. */
  readonly signal = this.#closing.signal;
  /** Cancels the requests that wait for another attempt to connect. */
  #connectRetries = createSharedController();
  /**
   * Amazon recommends at least one second. The random part separates the attempts of different pools. It is
   * constant within a pool, so that its waiting requests share the next connection.
   */
  readonly #connectBackoffMs = 1_000 + Math.round(Math.random() * 500);
  /** The broker to try first for requests to `'any'`. */
  preferred: BrokerAddress | undefined;
  #lastReached: BrokerAddress | undefined;

  constructor(profile: ClusterProfile, options: ConnectionPoolOptions) {
    this.#profile = profile;
    this.#options = options;
    if (!provenAddresses.has(profile)) provenAddresses.set(profile, new Set());
  }

  get denialMemory(): DenialMemory {
    return getDenialMemory(this.#profile);
  }

  /**
   * Sends a request. For `'any'`, it uses the preferred broker or the first reachable one.
   * @throws {KafkaError} if there is no response: `NETWORK` (retriable), or `UNSUPPORTED` if the broker lacks
   * the API, or `READ_ONLY`
   */
  async request<A extends Api>(
    api: A,
    destination: BrokerAddress | 'any',
    body: Encodable<A['request']>,
  ): Promise<Decoded<A['response']>> {
    const isBackground = isInBackground();
    const memory = this.denialMemory;
    try {
      const connection = await this.#connectionFor(api, destination, body);
      const version = negotiateVersion(connection, api);
      const response = await sendGuarded({
        memory,
        connection,
        api,
        version,
        body: body as object,
        isBackground,
      });
      provenAddresses.get(this.#profile)?.add(addressKey(connection.address));
      return response as Decoded<A['response']>;
    } catch (error) {
      throw toKafkaError(error);
    }
  }

  /** Sends a request that has no response. Resolves once the request is written. */
  async sendWithoutResponse<A extends Api>(
    api: A,
    destination: BrokerAddress,
    body: Encodable<A['request']>,
  ): Promise<void> {
    const connection = await this.#connectionFor(api, destination, body);
    await connection.request(api, negotiateVersion(connection, api), body, false);
  }

  /**
   * Returns the version that `request` would use, so that callers can adapt the body to older brokers. Throws
   * like `request`.
   */
  async version(api: Api, destination: BrokerAddress | 'any'): Promise<number> {
    return negotiateVersion(await this.#connection(destination), api);
  }

  /**
   * Returns true if the cluster supports the API.
   * @throws {KafkaError} if no broker responds
   */
  async supports(api: Api): Promise<boolean> {
    return (await this.#connection('any')).version(api) !== undefined;
  }

  /** Converts a response's error code to an error. Returns undefined for 0. */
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

  /** The cluster's brokers, from the latest metadata that any pool of this cluster received. */
  get brokers(): readonly BrokerAddress[] {
    return knownBrokers.get(this.#profile) ?? [];
  }

  set brokers(brokers: readonly BrokerAddress[]) {
    knownBrokers.set(this.#profile, brokers);
  }

  /**
   * Returns true if the last attempt to connect to the broker failed. The metadata cannot show this, because
   * it lists a dead broker until the broker's session expires.
   */
  isUnreachable(broker: BrokerAddress): boolean {
    return this.#unreachable.has(addressKey(broker));
  }

  /** Pending requests fail with `CLOSED`. */
  async close(): Promise<void> {
    this.#closing.abort(localError('CLOSED', 'The connection to the cluster was closed.'));
    this.#connectRetries.abort(this.signal.reason);
    for (const connection of this.#connections.values()) connection.close();
    this.#connections.clear();
    this.buffers.clear();
  }

  /** Fails pending requests with `reason`. Later requests reconnect. */
  disconnect(reason: KafkaError): void {
    this.#connectRetries.abort(reason);
    this.#connectRetries = createSharedController();
    for (const connection of this.#connections.values()) connection.close(reason);
    this.#connections.clear();
  }

  /** Forgets the known brokers. Later requests open new connections, starting at a bootstrap server. */
  rebootstrap(): void {
    this.brokers = [];
    this.preferred = undefined;
    this.#lastReached = undefined;
    for (const connection of this.#connections.values()) void connection.closeWhenIdle();
    this.#connections.clear();
  }

  async #connectionFor(
    api: Api,
    destination: BrokerAddress | 'any',
    body: unknown,
  ): Promise<BrokerConnection> {
    const isWrite = isWriteRequest(api, body);
    if (isWrite) requireWritable(this.#profile);
    const connection = await this.#connection(destination);
    if (isWrite && this.#profile.beforeWrite !== undefined) await this.#profile.beforeWrite();
    return connection;
  }

  async #connection(destination: BrokerAddress | 'any'): Promise<BrokerConnection> {
    const addresses = destination === 'any' ? this.#candidateAddresses() : [destination];
    let failure: unknown = localError('NETWORK', 'The cluster has no address.');
    for (const address of addresses) {
      try {
        const { signal } = this.#connectRetries;
        const connect = () =>
          withSystemAuthorities(this.#profile.security?.tls, () => this.#connectTo(address), signal);
        const connection = await retry(connect, {
          maxAttempts: maxConnectAttempts,
          delayMs: this.#connectBackoffMs,
          signal,
          isRetriable: (error) => toKafkaError(error).name === 'TOO_MANY_CONNECTS',
        });
        if (destination === 'any') this.#lastReached = address;
        return connection;
      } catch (error) {
        failure = error;
        // Another broker would reject the same credentials.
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
    const existing = this.#connections.get(key);
    const connection = existing?.isUsable === true ? existing : this.#open(address);
    this.#connections.set(key, connection);
    if (connection !== existing) void existing?.closeWhenIdle();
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
    const { security, requiresEddy } = this.#profile;
    const verify = requiresEddy ? () => requireEddyBroker(address, security?.tls) : undefined;
    const usage = getNetworkUsage(this.#profile);
    const { buffers } = this;
    const memory = this.denialMemory;
    if (memory.loginRejection !== undefined && isInBackground()) throw memory.loginRejection;
    const options = { clientId, security, requestTimeoutMs, verify, usage, buffers };
    const connection = new BrokerConnection(address, options);
    connection.opened.then(
      () => memory.resumeLogins(),
      (error: unknown) => memory.recordLoginFailure(toKafkaError(error)),
    );
    return connection;
  }
}

/** @param server `host:port`, with an IPv6 address in brackets */
export function parseBrokerAddress(server: string): BrokerAddress {
  const colon = server.lastIndexOf(':');
  return { host: server.slice(0, colon).replace(/^\[|\]$/g, ''), port: Number(server.slice(colon + 1)) };
}

/** Removes the listener limit, because every request that waits for a retry listens to the signal. */
function createSharedController(): AbortController {
  const controller = new AbortController();
  setMaxListeners(0, controller.signal);
  return controller;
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
