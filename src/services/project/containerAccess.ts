/**
 * Assigns a loopback port and a Unix socket to each address that a project's containers use. The result
 * depends only on the content of the cluster file, so Eddy and the forwarders agree on it.
 */
import { join, posix } from 'node:path';
import type { ContainerListenerOptions, ContainerPort } from '../../cluster/server/control.ts';
import { brokerPort } from './brokerPort.ts';
import { type ClusterFile, type ClusterFileContainerListener, clusterFilePath } from './clusterFile.ts';
import { defaultBrokerCount, defaultPort } from './mergeServerOptions.ts';

const loopbackPortOffset = 10_000;
/** Linux assigns the ports from 32768 to outgoing connections, so a fixed port must stay below them. */
const maxFirstLoopbackPort = 32_000;
/** The distance between the derived loopback ports of two listeners. It exceeds the number of brokers. */
const loopbackPortsPerListener = 10;

export const projectFolder = posix.dirname(clusterFilePath);
export const socketFolder = 'sockets';

export interface ContainerPorts {
  /** `containers` itself, and then `containers.listeners`. Each has one entry per broker. */
  readonly listeners: readonly (readonly ContainerPort[])[];
  /** One entry per host name and port. All of them share one loopback port and one socket. */
  readonly schemaRegistry: readonly ContainerPort[];
}

/**
 * Loopback ports that the file omits are derived from its `port`, so projects that can run at the same time
 * get different ones. For 9092, the registry uses 19091, and the listeners start at 19092, 19102 and so on.
 */
export function assignContainerPorts(
  file: ClusterFile,
  brokerCount = file.brokers ?? defaultBrokerCount,
): ContainerPorts {
  const { containers } = file;
  if (containers === undefined) return { listeners: [], schemaRegistry: [] };
  const hostPort = file.port || defaultPort;
  const isAbove = hostPort + loopbackPortOffset <= maxFirstLoopbackPort;
  const firstPort = hostPort + (isAbove ? loopbackPortOffset : -loopbackPortOffset);
  const listeners = [containers, ...(containers.listeners ?? [])].map((listener, position) => {
    const { loopbackPort = firstPort + position * loopbackPortsPerListener } = listener;
    const prefix = position === 0 ? '' : `listener-${position + 1}-`;
    return Array.from({ length: brokerCount }, (_, index) => ({
      ...brokerAddress(listener, index),
      loopbackPort: loopbackPort + index,
      socketName: `${prefix}broker-${index + 1}.sock`,
    }));
  });
  const {
    host: hosts = [],
    port: ports = [],
    loopbackPort = firstPort - 1,
  } = containers.schemaRegistry ?? {};
  const schemaRegistry = [hosts]
    .flat()
    .flatMap((host) =>
      [ports].flat().map((port) => ({ host, port, loopbackPort, socketName: 'registry.sock' })),
    );
  return { listeners, schemaRegistry };
}

/** Returns every address that containers use: those of the listeners, and then those of the registry. */
export function listContainerPorts(file: ClusterFile): ContainerPort[] {
  const { listeners, schemaRegistry } = assignContainerPorts(file);
  return [...listeners.flat(), ...schemaRegistry];
}

/**
 * Returns `ServerOptions.containers`, or undefined if the file has no `containers`.
 * @param root the folder that contains `.eddy`
 */
export function containerListenerOptions(
  file: ClusterFile,
  root: string,
  brokerCount?: number,
): ContainerListenerOptions | undefined {
  if (file.containers === undefined) return undefined;
  const { listeners, schemaRegistry } = assignContainerPorts(file, brokerCount);
  const declared = [file.containers, ...(file.containers.listeners ?? [])];
  return {
    listeners: listeners.map((brokers, index) => ({ brokers, skipsSasl: declared[index]?.sasl === false })),
    schemaRegistry,
    // On other systems, containers run in a virtual machine, which cannot connect to the host's sockets.
    socketDirectory: process.platform === 'linux' ? join(root, projectFolder, socketFolder) : undefined,
  };
}

/** A broker beyond the end of a list of host names shares the last one, at the following port. */
function brokerAddress({ host, port }: ClusterFileContainerListener, index: number) {
  if (typeof host === 'string') return { host, port: brokerPort(port, index) };
  const ports = typeof port === 'number' ? host.map(() => port) : port;
  return { host: host[Math.min(index, host.length - 1)] ?? '', port: brokerPort(ports, index) };
}
