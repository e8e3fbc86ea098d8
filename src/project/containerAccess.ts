/**
 * Describes both ends of the route from a project's containers to its cluster: Eddy's second listener, and
 * the forwarders that replace Kafka and the registry in the Compose project.
 *
 * A forwarder depends only on the content of the cluster file. It contains no absolute path and selects its
 * route when it starts, so one Compose override works on every machine of a team.
 */
import { join, posix } from 'node:path';
import type { ContainerListenerOptions, ContainerPort } from '../server/control.ts';
import { type ClusterFile, type ClusterFileContainers, clusterFilePath } from './clusterFile.ts';
import { defaultBrokerCount, defaultPort } from './mergeServerOptions.ts';
import { startupMarkerName } from './startupMarker.ts';

const loopbackPortOffset = 10_000;
/** Linux assigns the ports from 32768 to outgoing connections, so a fixed port must stay below them. */
const maxFirstLoopbackPort = 32_000;

const projectFolder = posix.dirname(clusterFilePath);
const socketFolder = 'sockets';
const mountTarget = '/eddy';

/** The settings of a Compose service that forwards connections to Eddy. No value contains a `$`. */
export interface Forwarder {
  /** The name that the other containers connect to. */
  readonly host: string;
  readonly image: string;
  readonly entrypoint: readonly string[];
  /** The arguments of `entrypoint`. */
  readonly command: readonly string[];
  /** The parts of `command` that forward one port through one route. */
  readonly forwardings: readonly string[];
  /** The commands find the sockets relative to this folder. */
  readonly workingDir: string;
  /**
   * A read-only bind mount. `source` is relative to the project's root folder. It is the parent of the socket
   * folder, because Docker would create a missing source with root as its owner.
   */
  readonly mount: { readonly source: string; readonly target: string };
  /** Compose's `security_opt`. SELinux does not let a labelled container connect to a socket of the host. */
  readonly securityOptions: readonly string[];
  /** Compose's `healthcheck`. It passes while the forwarder listens and Eddy is ready. */
  readonly healthCheck: {
    readonly test: readonly string[];
    readonly interval: string;
    readonly timeout: string;
    readonly retries: number;
  };
}

/**
 * Returns `ServerOptions.containers`, or undefined if the file has no `containers`.
 * @param root the folder that contains `.eddy`
 */
export function containerListenerOptions(
  file: ClusterFile,
  root: string,
  brokerCount = file.brokers ?? defaultBrokerCount,
): ContainerListenerOptions | undefined {
  if (file.containers === undefined) return undefined;
  return {
    ...assignPorts(file.containers, file.port, brokerCount),
    // On other systems, containers run in a virtual machine, which cannot connect to the host's sockets.
    socketDirectory: process.platform === 'linux' ? join(root, projectFolder, socketFolder) : undefined,
  };
}

/** Returns one forwarder per host name. The brokers' forwarder is first. */
export function containerForwarders(file: ClusterFile): Forwarder[] {
  if (file.containers === undefined) return [];
  const { brokers, schemaRegistry } = assignPorts(
    file.containers,
    file.port,
    file.brokers ?? defaultBrokerCount,
  );
  const ports = schemaRegistry === undefined ? brokers : [...brokers, schemaRegistry];
  return [...new Set(ports.map(({ host }) => host))].map((host) =>
    createForwarder(
      host,
      ports.filter((port) => port.host === host),
    ),
  );
}

/**
 * Derives the loopback ports from the file's `port`, so projects that can run at the same time get different
 * ones. For 9092, the brokers use 19092 and the following ports, and the registry uses 19091.
 */
function assignPorts(
  { host, port, schemaRegistry }: ClusterFileContainers,
  filePort: number | undefined,
  brokerCount: number,
): Omit<ContainerListenerOptions, 'socketDirectory'> {
  const hostPort = filePort || defaultPort;
  const isAbove = hostPort + loopbackPortOffset <= maxFirstLoopbackPort;
  const firstPort = hostPort + (isAbove ? loopbackPortOffset : -loopbackPortOffset);
  return {
    brokers: Array.from({ length: brokerCount }, (_, index) => ({
      host,
      port: port + index,
      loopbackPort: firstPort + index,
      socketName: `broker-${index + 1}.sock`,
    })),
    schemaRegistry: schemaRegistry && {
      ...schemaRegistry,
      loopbackPort: firstPort - 1,
      socketName: 'registry.sock',
    },
  };
}

/** Returns the socat address at which a container reaches a port of Eddy. */
type Route = (port: ContainerPort) => string;

/** Docker Engine on Linux reaches only the socket. Engines in a virtual machine reach only the port. */
const routes: readonly Route[] = [
  ({ socketName }) => `UNIX-CONNECT:${socketFolder}/${socketName}`,
  ({ loopbackPort }) => `TCP4:host.docker.internal:${loopbackPort},nodelay,connect-timeout=2`,
];

function createForwarder(host: string, ports: readonly ContainerPort[]): Forwarder {
  const isListening = probe(ports.map(({ port }) => `TCP4:127.0.0.1:${port}`));
  const isReachable = probe(routes.flatMap((route) => ports.map(route)));
  return {
    host,
    image: 'docker.io/alpine/socat:1.8.0.3',
    entrypoint: ['/bin/sh', '-c'],
    command: [forwardingScript(ports)],
    forwardings: routes.flatMap((route) => ports.map((port) => forward(port, route))),
    workingDir: mountTarget,
    mount: { source: projectFolder, target: mountTarget },
    securityOptions: ['label=disable'],
    healthCheck: {
      // The marker is checked last, because Eddy writes it before it opens the ports.
      test: ['CMD-SHELL', `${isListening} && ${isReachable} && test ! -e ${startupMarkerName}`],
      interval: '2s',
      timeout: '10s',
      retries: 60,
    },
  };
}

/**
 * Returns a script that waits until a route works, and then forwards every port through it. socat opens the
 * socket by name for each connection, so Eddy can restart while the forwarder runs.
 */
function forwardingScript(ports: readonly ContainerPort[]): string {
  const forwardIfReachable = (route: Route): string[] => [
    `  if ${probe(ports.map(route))}; then`,
    ...ports.map((port) => `    ${forward(port, route)} &`),
    '    echo "Forwarding to Eddy."',
    '    wait',
    '    exit 1',
    '  fi',
  ];
  return [
    // The first process of a container ignores the signals that it does not handle.
    "trap 'exit 0' TERM INT",
    'echo "Waiting for Eddy. Start it in the project folder with: eddy broker"',
    'while true; do',
    ...routes.flatMap(forwardIfReachable),
    '  sleep 1',
    'done',
  ].join('\n');
}

function forward(port: ContainerPort, route: Route): string {
  return `socat TCP4-LISTEN:${port.port},fork,reuseaddr,nodelay,backlog=128 ${route(port)}`;
}

/** Returns a command that succeeds if any address accepts a connection. Some brokers may be down. */
function probe(addresses: readonly string[]): string {
  return `{ ${addresses.map((address) => `socat -u /dev/null ${address}`).join(' || ')}; } 2>/dev/null`;
}
