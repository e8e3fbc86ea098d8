/** Lists the loopback ports that the cluster of a cluster file opens. */
import { brokerPort } from './brokerPort.ts';
import type { BrokerPorts, ClusterFile } from './clusterFile.ts';
import { assignContainerPorts } from './containerAccess.ts';
import { defaultBrokerCount, defaultPort, getRegistryPort } from './mergeServerOptions.ts';

/** The keys and list indexes that lead to a value of the cluster file. */
export type KeyPath = readonly (string | number)[];

export interface HostPort {
  readonly port: number;
  /** The key that sets the port. The file omits it if the port is a default. */
  readonly path: KeyPath;
}

export function listHostPorts(file: ClusterFile): number[] {
  return describeHostPorts(file).map(({ port }) => port);
}

export function describeHostPorts(file: ClusterFile): HostPort[] {
  const { brokers = defaultBrokerCount, port = defaultPort, listeners = [] } = file;
  const perBroker = (ports: BrokerPorts, path: KeyPath): HostPort[] =>
    Array.from({ length: brokers }, (_, index) => ({ port: brokerPort(ports, index), path }));
  const hostPorts = perBroker(port, ['port']);
  const registryPort = getRegistryPort(file);
  if (registryPort !== undefined) hostPorts.push({ port: registryPort, path: ['schemaRegistry', 'port'] });
  const containers = assignContainerPorts(file);
  const [registry] = containers.schemaRegistry;
  if (registry !== undefined)
    hostPorts.push({ port: registry.loopbackPort, path: ['containers', 'schemaRegistry', 'loopbackPort'] });
  return [
    ...hostPorts,
    ...containers.listeners.flatMap((ports, position) => {
      const path = [...containerListenerPath(position), 'loopbackPort'];
      return ports.map(({ loopbackPort }) => ({ port: loopbackPort, path }));
    }),
    ...listeners.flatMap((listener, index) => perBroker(listener.port, ['listeners', index, 'port'])),
  ];
}

/** @param position the index in `ContainerPorts.listeners` */
export function containerListenerPath(position: number): KeyPath {
  return position === 0 ? ['containers'] : ['containers', 'listeners', position - 1];
}
