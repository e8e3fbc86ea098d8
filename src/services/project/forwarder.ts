/**
 * Describes the forwarders that replace Kafka and the registry in a Compose project, and their commands.
 *
 * The commands need only BusyBox and socat. They contain no absolute path and select their route when they
 * start, so one Compose override works on every machine of a team. They run in the project's root folder.
 */
import type { ContainerPort } from '../../cluster/server/control.ts';
import type { PublishedPort } from './compose/composeService.ts';
import { projectFolder, socketFolder } from './containerAccess.ts';
import { startupMarkerName } from './startupMarker.ts';

/** The recommended way to start a project's cluster in a terminal. It keeps the data, as Compose does. */
export const startCommand = 'eddy broker --dev --data-dir .kafka-data';

/** A port of a forwarder, and the socket and the loopback port of Eddy that it leads to. */
export type ForwardedPort = Omit<ContainerPort, 'host'>;

/** A container that replaces a service. It keeps that service's names, networks and profiles. */
export interface Forwarder {
  readonly ports: readonly ForwardedPort[];
  /** Eddy's own ports, for `network_mode: host`. Clients reach them directly, so they are only checked. */
  readonly hostPorts?: readonly number[];
  /** The ports that stay published, for the services that share this container's network. */
  readonly publishedPorts?: readonly PublishedPort[];
}

/** Returns the socat address at which a container reaches a port of Eddy. */
type Route = (port: ForwardedPort) => string;

/** Docker Engine on Linux reaches only the socket. Engines in a virtual machine reach only the port. */
const routes: readonly Route[] = [
  ({ socketName }) => `UNIX-CONNECT:${projectFolder}/${socketFolder}/${socketName}`,
  ({ loopbackPort }) => `TCP4:host.docker.internal:${loopbackPort},nodelay,connect-timeout=2`,
];

/** The first process of a container ignores the signals that it does not handle. */
const exitOnSignal = "trap 'exit 0' TERM INT";

/**
 * Returns a script that waits until a route works, and then forwards every port through it. socat opens the
 * socket by name for each connection, so Eddy can restart while the forwarder runs. Without ports, the script
 * only keeps its container running.
 */
export function formatForwarderScript({ ports }: Forwarder): string {
  if (ports.length === 0) return `${exitOnSignal}\nwhile true; do sleep 86400 & wait; done`;
  const forwardIfReachable = (route: Route): string[] => [
    `  if ${probe(ports.map(route))}; then`,
    ...ports.map((port) => `    ${forward(port, route)} &`),
    '    echo "Forwarding to Eddy."',
    '    wait',
    '    exit 1',
    '  fi',
  ];
  return [
    exitOnSignal,
    `echo "Waiting for Eddy. Start it in the project folder with: ${startCommand}"`,
    'while true; do',
    ...routes.flatMap(forwardIfReachable),
    '  sleep 1',
    'done',
  ].join('\n');
}

/** Returns a command that succeeds while the forwarder listens and Eddy is ready. */
export function formatHealthTest({ ports, hostPorts = [] }: Forwarder): string {
  const localPorts = [...ports.map(({ port }) => port), ...hostPorts];
  if (localPorts.length === 0) return 'true';
  const checks = [probe(localPorts.map((port) => `TCP4:127.0.0.1:${port}`))];
  if (ports.length > 0) checks.push(probe(routes.flatMap((route) => ports.map(route))));
  // The marker is checked last, because Eddy writes it before it opens the ports.
  return [...checks, `test ! -e ${projectFolder}/${startupMarkerName}`].join(' && ');
}

/** Returns the commands of a forwarder's script that forward a port, one for each route. */
export function listForwardings(port: ForwardedPort): readonly string[] {
  return routes.map((route) => forward(port, route));
}

function forward(port: ForwardedPort, route: Route): string {
  return `socat TCP4-LISTEN:${port.port},fork,reuseaddr,nodelay,backlog=128 ${route(port)}`;
}

/** Returns a command that succeeds if any address accepts a connection. Some brokers may be down. */
function probe(addresses: readonly string[]): string {
  const commands = [...new Set(addresses)].map((address) => `socat -u /dev/null ${address}`);
  return `{ ${commands.join(' || ')}; } 2>/dev/null`;
}
