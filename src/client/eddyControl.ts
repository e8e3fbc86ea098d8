/** Sends control requests to an Eddy cluster through its Kafka ports. */

import type { ClusterRequest, ClusterResponse } from '../cluster/server/control.ts';
import { errorCodes } from '../formats/protocol/errors.ts';
import { controlClientId, eddyControlApi, isControlQuery } from '../formats/protocol/messages/eddyControl.ts';
import type { BrokerAddress } from './connection/brokerConnection.ts';
import { ConnectionPool } from './connection/connectionPool.ts';
import { describeCluster } from './connection/metadata.ts';
import { type KafkaError, localError, toKafkaError } from './errors.ts';
import type { ClusterInfo, ClusterProfile } from './model.ts';

export interface EddyControl {
  /**
   * Sends a request to any running broker. A query requires the Describe permission on the cluster, and a
   * change requires Alter.
   * @throws {KafkaError} `INVALID_REQUEST` with the reason if the cluster rejects the request
   */
  request<Type extends ClusterResponse['type']>(
    request: ClusterRequest,
    expected: Type,
  ): Promise<Extract<ClusterResponse, { readonly type: Type }>>;
}

/** A controlled shutdown responds only when the broker is down. */
const requestTimeoutMs = 30_000;
const versionHint = 'The cluster may run another version of Eddy. If so, restart it with this version.';

export class EddyControlClient implements EddyControl {
  readonly #pool: ConnectionPool;
  /** Includes brokers that the latest metadata omits, because an isolated broker still accepts requests. */
  readonly #addresses = new Map<string, BrokerAddress>();

  constructor(profile: ClusterProfile) {
    this.#pool = new ConnectionPool(profile, { clientId: controlClientId, requestTimeoutMs });
  }

  /** Returns true if the brokers list the API. The pool never sends a request that a broker does not list. */
  isSupported(): Promise<boolean> {
    return this.#pool.supports(eddyControlApi);
  }

  /** Returns the metadata without topics. It works on any Kafka, and needs no further login. */
  async describeBrokers(): Promise<ClusterInfo> {
    return (await describeCluster(this.#pool, [])).cluster;
  }

  async request<Type extends ClusterResponse['type']>(
    request: ClusterRequest,
    expected: Type,
  ): Promise<Extract<ClusterResponse, { readonly type: Type }>> {
    // After this request, the bootstrap server may be down. If a fault makes Metadata fail, the addresses
    // that are already known must suffice.
    if (request.type === 'killNode' || request.type === 'stopNode')
      await describeCluster(this.#pool, []).catch(() => undefined);
    const response = await this.#sendToAnyBroker(request);
    if (response.type !== expected)
      throw localError('UNKNOWN', `The cluster returned ${response.type} instead of ${expected}.`);
    return response as Extract<ClusterResponse, { readonly type: Type }>;
  }

  close(): Promise<void> {
    return this.#pool.close();
  }

  async #sendToAnyBroker(request: ClusterRequest): Promise<ClusterResponse> {
    for (const broker of this.#pool.brokers) this.#addresses.set(`${broker.host}:${broker.port}`, broker);
    let failure: KafkaError | undefined;
    for (const address of ['any' as const, ...this.#addresses.values()]) {
      try {
        const response = await this.#send(request, address);
        if (address !== 'any') this.#pool.preferred = address;
        return response;
      } catch (caught) {
        const error = toKafkaError(caught);
        // `advance` is the only request that is not idempotent, and the broker may have executed it.
        const canRepeat = error.name === 'NETWORK' && request.type !== 'advance';
        if (!canRepeat && error.code !== errorCodes.BROKER_NOT_AVAILABLE) throw error;
        failure ??= error;
      }
    }
    throw failure;
  }

  async #send({ type, ...fields }: ClusterRequest, address: BrokerAddress | 'any'): Promise<ClusterResponse> {
    const body = { requestType: type, parameters: Buffer.from(JSON.stringify(fields)) };
    const { errorCode, errorMessage, result } = await this.#pool.request(eddyControlApi, address, body);
    const isQuery = isControlQuery(type);
    // The user chooses the values of a change, but Eddy creates its queries itself.
    const mayDiffer = isQuery && errorCode === errorCodes.INVALID_REQUEST;
    const reason = mayDiffer ? `${errorMessage} ${versionHint}` : errorMessage;
    this.#pool.check(errorCode, reason, { operation: isQuery ? 'Describe' : 'Alter' });
    return JSON.parse(result.toString()) as ClusterResponse;
  }
}
