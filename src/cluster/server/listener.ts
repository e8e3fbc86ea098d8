/** Manages one broker's ports and client sockets. It does not interpret the bytes. */
import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, TLSSocket } from 'node:tls';
import type { ConnectedClient, Connection } from '../broker/connection.ts';
import type { ListenerSecurity } from './control.ts';
import { ipv6LoopbackHost, loopbackHost, probePort } from './loopback.ts';
import { getFirstSaslMode, listNodeRoutes, type NodeRoute } from './nodeRoutes.ts';
import { type OpenPort, openAdditionalPort, openPort } from './openPort.ts';
import type { ServerHost } from './serverHost.ts';

/**
 * A broker's `max.connections`. The limit is above what local applications need, but low enough to bound
 * memory use.
 */
const maxConnectionsPerNode = 10_000;

export interface NodeListener {
  readonly nodeId: number;
  /** 0 until the system has assigned a port. */
  port: number;
  /** The node's additional listeners. */
  readonly routes: readonly NodeRoute[];
  /** One entry per listener, with the settings for its clients. Empty while the node is down. */
  readonly openPorts: Map<OpenPort, Pick<ConnectedClient, 'advertisedEndpoints' | 'saslMode'>>;
  readonly sockets: Map<Socket, Connection>;
  readonly tls: ListenerSecurity['tls'];
  /** Set while the ports of a restarting node are being opened. */
  reopening?: Promise<void> | undefined;
}

/**
 * Opens the ports of all nodes. On failure, none stays open.
 * @throws PortUnavailableError if a port is in use or denied
 */
export async function openListeners(ports: readonly number[], host: ServerHost): Promise<NodeListener[]> {
  const listeners = ports.map(
    (port, index): NodeListener => ({
      nodeId: index + 1,
      port,
      routes: listNodeRoutes(host, index + 1),
      openPorts: new Map(),
      sockets: new Map(),
      tls: host.security?.tls,
    }),
  );
  // The ports are probed in parallel but bound in order, so that one of two competing clusters gets them all.
  const probes = ports.map(probePort);
  try {
    for (const [index, listener] of listeners.entries()) await listen(listener, host, probes[index]);
    if (host.containers !== undefined) await host.registry?.listenForContainers(host.containers);
  } catch (error) {
    for (const listener of listeners) closeListener(listener);
    throw error;
  }
  return listeners;
}

/**
 * Opens the ports of a node again if they are closed, and then calls `onOpen`. Overlapping calls share one
 * attempt.
 * @throws PortUnavailableError if a port is in use or denied
 */
export async function reopenListener(
  listener: NodeListener,
  host: ServerHost,
  onOpen: () => void,
): Promise<void> {
  if (listener.openPorts.size === 0) {
    listener.reopening ??= listen(listener, host)
      .then(onOpen)
      .finally(() => {
        listener.reopening = undefined;
      });
  }
  await listener.reopening;
}

/**
 * Opens the ports of one node. On failure, none stays open.
 * @throws PortUnavailableError if a port is in use or denied
 */
async function listen(
  listener: NodeListener,
  host: ServerHost,
  probe?: Promise<readonly string[]>,
): Promise<void> {
  const context = {
    createServer: () => createListenerServer(listener.tls),
    log: (message: string) => host.log(message),
  };
  const first = await openPort(listener.port, context, probe);
  listener.port = first.port;
  listener.openPorts.set(first, { saslMode: getFirstSaslMode(host) });
  try {
    for (const route of listener.routes) {
      const { address, advertisedEndpoints, saslMode } = route;
      const opened = await openAdditionalPort(address, host.containers?.socketDirectory, context);
      route.address = { ...address, loopbackPort: opened.port };
      listener.openPorts.set(opened, { advertisedEndpoints, saslMode });
    }
  } catch (error) {
    closeListener(listener);
    throw error;
  }
}

function createListenerServer(tls: ListenerSecurity['tls']): Server {
  if (tls === undefined) return createServer();
  const { cert, key, clientCa } = tls;
  const clientAuthOptions =
    clientCa === undefined ? {} : { ca: clientCa, requestCert: true, rejectUnauthorized: true };
  return createTlsServer({ cert, key, ...clientAuthOptions });
}

/**
 * Passes each new connection to `accept`, after the TLS handshake if there is one.
 * @param getThrottleMs returns the throttle time of a client that exceeds its connection rate, or 0
 */
export function acceptClients(
  { openPorts, tls, sockets }: NodeListener,
  getThrottleMs: (client: ConnectedClient) => number,
  accept: (socket: Socket, client: ConnectedClient) => void,
): void {
  for (const [{ servers }, settings] of openPorts) {
    const onConnection = (socket: Socket): void => {
      if (sockets.size >= maxConnectionsPerNode) {
        socket.destroy();
        return;
      }
      const client = { ...describeClient(socket), ...settings };
      const throttleMs = getThrottleMs(client);
      if (throttleMs > 0) closeAfter(socket, throttleMs);
      else accept(socket, client);
    };
    for (const server of servers)
      server.on(tls === undefined ? 'connection' : 'secureConnection', onConnection);
  }
}

/**
 * Closes a throttled connection after a delay, as Kafka does (KIP-612). Otherwise the client would reconnect
 * immediately.
 */
function closeAfter(socket: Socket, waitMs: number): void {
  const timer = setTimeout(() => socket.destroy(), waitMs);
  socket.on('error', () => socket.destroy());
  socket.on('close', () => clearTimeout(timer));
  timer.unref();
  socket.unref();
}

/**
 * Returns the client's address and certificate name, in Kafka's format. Clients on ::1 and on a Unix socket
 * count as 127.0.0.1, so that ACLs and quotas for that address apply to every route.
 */
function describeClient(socket: Socket): ConnectedClient {
  const { remoteAddress = loopbackHost } = socket;
  return {
    host: `/${remoteAddress === ipv6LoopbackHost ? loopbackHost : remoteAddress}`,
    port: socket.remotePort,
    certificateName: certificateName(socket),
  };
}

/** Returns the certificate's subject with the most specific part first, such as `CN=anna,O=Acme`. */
function certificateName(socket: Socket): string | undefined {
  if (!(socket instanceof TLSSocket) || !socket.authorized) return undefined;
  return socket.getPeerX509Certificate()?.subject.split('\n').reverse().join(',');
}

/**
 * Writes a response, unless the socket is closed. All writes in one tick are combined into one system call.
 */
export function writeToSocket(socket: Socket, parts: readonly Buffer[]): void {
  if (socket.destroyed) return;
  if (socket.writableCorked === 0) {
    socket.cork();
    process.nextTick(() => socket.uncork());
  }
  for (const part of parts) socket.write(part);
}

/** Stops listening. The accepted connections stay open. */
export function closePorts({ openPorts }: NodeListener): void {
  for (const port of openPorts.keys()) port.close();
  openPorts.clear();
}

/** Closes the node's ports and all their connections. */
export function closeListener(listener: NodeListener): void {
  closePorts(listener);
  for (const socket of listener.sockets.keys()) socket.destroy();
  listener.sockets.clear();
}

/** Returns the distinct, non-empty IDs of the connected clients. */
export function listClientIds(listeners: Iterable<NodeListener>): readonly string[] {
  const connections = [...listeners].flatMap(({ sockets }) => [...sockets.values()]);
  return [...new Set(connections.map(({ clientId }) => clientId))].filter((id) => id !== '');
}

/** A connection is paused while its unprocessed requests exceed this size. */
const maxBacklogBytes = 1024 * 1024;
/** A connection is paused while its unsent responses exceed this size. */
const maxUnsentBytes = 4 * 1024 * 1024;

/** @param heldBytes the size of the responses that have not been passed to the socket yet */
export function isCongested(socket: Socket, heldBytes = 0): boolean {
  return socket.writableLength + heldBytes > maxUnsentBytes;
}

export function hasCapacity(socket: Socket, connection: Connection): boolean {
  return connection.backlogBytes <= maxBacklogBytes && !isCongested(socket);
}
