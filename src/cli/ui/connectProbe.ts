/** Identifies the cluster behind an address. Another cluster can take over the address at any time. */

import { isPortClosed } from '../../base/process/isPortClosed.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import { isLoopbackHost } from '../../client/auth/tokenEndpoint.ts';
import { ClusterClient } from '../../client/clusterClient.ts';
import type { BrokerAddress } from '../../client/connection/brokerConnection.ts';
import { parseBrokerAddress } from '../../client/connection/connectionPool.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import { EddyControlClient } from '../../client/eddyControl.ts';
import type { ClusterInfo, ClusterProfile } from '../../client/model.ts';
import { readEddyConfigs } from '../../services/clusters/embedded/probe.ts';

export interface ClusterIdentity {
  readonly clusterId: string | undefined;
  /** True for an Eddy cluster that runs on this machine, and is reached through a loopback address. */
  readonly isLocalEddy: boolean;
  /** The URL of a local Eddy cluster's own schema registry. */
  readonly registryUrl: string | undefined;
}

/** `stopped` if all ports are closed. `unknown` after any other failure, such as a fault or a wrong login. */
export type ProbeResult = ClusterIdentity | 'stopped' | 'unknown';

const maxOtherAgeMs = 30_000;

export class ClusterProbe {
  /** False if an address belongs to another machine. Such a cluster is never a local Eddy cluster. */
  readonly isLoopback: boolean;
  readonly #client: ClusterClient;
  readonly #control: EddyControlClient;
  /** The last result, if the cluster is not an Eddy cluster. */
  #other: { readonly identity: ClusterIdentity; readonly at: number } | undefined;
  /** Includes the brokers of the last metadata, because a fault may have stopped the bootstrap server. */
  #servers: readonly string[];

  constructor(profile: ClusterProfile) {
    this.#client = new ClusterClient({ profile, clientId: 'eddy-probe' });
    this.#control = new EddyControlClient(profile);
    this.#servers = profile.bootstrapServers;
    this.isLoopback = this.#servers.every((server) => isLoopbackHost(parseBrokerAddress(server).host));
  }

  /** Never rejects. */
  async probe(): Promise<ProbeResult> {
    try {
      return await inBackground(() => this.#identifyAny());
    } catch {
      this.#other = undefined;
      const closedPorts = await Promise.all(this.#servers.map(isPortClosed));
      return closedPorts.every(Boolean) ? 'stopped' : 'unknown';
    }
  }

  async close(): Promise<void> {
    await Promise.all([this.#client.close(), this.#control.close()]);
  }

  async #identifyAny(): Promise<ClusterIdentity> {
    // This sends no request while the connection is open.
    if (!(await this.#control.isSupported())) return await this.#identifyOther();
    this.#other = undefined;
    return await this.#identify(await this.#client.metadata());
  }

  /** Requests no topics, because the cluster may be a large one behind a tunnel. */
  async #identifyOther(): Promise<ClusterIdentity> {
    if (this.#other === undefined || monotonicNow() - this.#other.at >= maxOtherAgeMs) {
      const { clusterId, brokers } = await this.#control.describeBrokers();
      this.#updateServers(brokers);
      this.#other = {
        identity: { clusterId, isLocalEddy: false, registryUrl: undefined },
        at: monotonicNow(),
      };
    }
    return this.#other.identity;
  }

  #updateServers(brokers: readonly BrokerAddress[]): void {
    const advertised = brokers.map(({ host, port }) => `${host}:${port}`);
    this.#servers = [...new Set([...this.#client.profile.bootstrapServers, ...advertised])];
  }

  async #identify({ clusterId, brokers }: ClusterInfo): Promise<ClusterIdentity> {
    this.#updateServers(brokers);
    // A tunnel can lead to the Eddy cluster of another machine.
    const { isLocalEddy, schemaRegistry } = await readEddyConfigs(this.#client, brokers);
    return { clusterId, isLocalEddy, registryUrl: schemaRegistry?.url };
  }
}
