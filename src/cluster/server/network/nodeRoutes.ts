/** Derives each broker's part of the additional listeners from the cluster's options. */
import type { AdvertisedEndpoints } from '../../broker/advertisedEndpoints.ts';
import type { ListenerDescription } from '../../broker/config/nodeConfigs.ts';
import type { SaslMode } from '../../broker/sasl/authenticator.ts';
import type { ServerOptions } from '../control.ts';
import type { AdditionalListener, ContainerPort, ListenerPort } from './listenerOptions.ts';
import { loopbackHost } from './loopback.ts';

type ListenerSettings = Pick<ServerOptions, 'listeners' | 'containers' | 'security' | 'advertisedHost'>;

/** One broker's part of an additional listener. */
export interface NodeRoute {
  /** The listener's name in the broker configs. */
  readonly name: string;
  /** Its `loopbackPort` is 0 until the system has assigned a port. */
  address: ListenerPort | ContainerPort;
  readonly advertisedEndpoints: AdvertisedEndpoints;
  readonly saslMode: SaslMode;
}

export function listNodeRoutes(
  { listeners = [], containers }: ListenerSettings,
  nodeId: number,
): NodeRoute[] {
  const toRoutes = (prefix: string, list: readonly AdditionalListener[]): NodeRoute[] =>
    list.flatMap(({ brokers, skipsSasl }, position) => {
      const address = brokers[nodeId - 1];
      if (address === undefined) return [];
      return {
        name: `${prefix}_${position + 1}`,
        address,
        advertisedEndpoints: new Map(brokers.map(({ host, port }, index) => [index + 1, { host, port }])),
        saslMode: skipsSasl === true ? 'off' : 'required',
      };
    });
  return [...toRoutes('HOST', listeners), ...toRoutes('CONTAINERS', containers?.listeners ?? [])];
}

export function listLoopbackPorts(node: { readonly routes: readonly NodeRoute[] }): number[] {
  return node.routes.map(({ address }) => address.loopbackPort);
}

export function getFirstSaslMode({ security }: ListenerSettings): SaslMode {
  return security?.sasl?.isOptional === true ? 'optional' : 'required';
}

/** Returns undefined if the node has only its first listener. That one is named PLAINTEXT in the metadata. */
export function describeListeners(
  settings: ListenerSettings,
  node: { readonly port: number; readonly routes: readonly NodeRoute[] },
): ListenerDescription[] | undefined {
  if (node.routes.length === 0) return undefined;
  const { advertisedHost = loopbackHost, security = {} } = settings;
  const transport = security.tls === undefined ? 'PLAINTEXT' : 'SSL';
  const first = {
    name: 'PLAINTEXT',
    address: { host: advertisedHost, port: node.port, loopbackPort: node.port },
    saslMode: getFirstSaslMode(settings),
  };
  return [first, ...node.routes].map(({ name, address, saslMode }) => ({
    name,
    protocol: security.sasl !== undefined && saslMode === 'required' ? `SASL_${transport}` : transport,
    bound: `${loopbackHost}:${address.loopbackPort}`,
    advertised: `${address.host}:${address.port}`,
  }));
}

/**
 * An option or a setting can move a broker or the registry to a port that the cluster file gives to a
 * listener. Without this check, the error would blame another process.
 * @throws RangeError if the cluster would open such a port twice
 */
export function checkListenerPorts(options: ServerOptions): void {
  const { ports, schemaRegistryPort, listeners = [], containers } = options;
  const brokers = [...listeners, ...(containers?.listeners ?? [])].flatMap((listener) => listener.brokers);
  const usedPorts = new Set([...ports, schemaRegistryPort]);
  for (const { loopbackPort } of [...brokers, ...(containers?.schemaRegistry?.slice(0, 1) ?? [])]) {
    if (loopbackPort !== 0 && usedPorts.has(loopbackPort))
      throw new RangeError(
        `The cluster needs port ${loopbackPort} twice. "listeners" or "containers" in the cluster file uses it. Change the port there, or the port of the brokers or the registry.`,
      );
    usedPorts.add(loopbackPort);
  }
}
