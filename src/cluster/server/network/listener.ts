/** Manages one broker's ports and client sockets. It does not interpret the bytes. */
import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, TLSSocket } from 'node:tls';
import type { ConnectedClient, Connection } from '../../broker/connection.ts';
import type { BufferLease } from '../../broker/log/bufferLease.ts';
import type { ListenerSecurity } from '../control.ts';
import type { ServerHost } from '../serverHost.ts';
import { ipv6LoopbackHost, type ListenContext, loopbackHost, probePort } from './loopback.ts';
import { getFirstSaslMode, listNodeRoutes, type NodeRoute } from './nodeRoutes.ts';
import { type OpenPort, openAdditionalPort, openPort } from './openPort.ts';

/**
 * A broker's `max.connections`. The limit is above what local applications need, but low enough to bound
 * memory use.
 */
const maxConnectionsPerNode = 10_000;

type ClientSettings = Pick<ConnectedClient, 'advertisedEndpoints' | 'saslMode'>;

export interface NodeListener {
  readonly nodeId: number;
  /** 0 until the system has assigned a port. */
  port: number;
  /** The node's additional listeners. */
  readonly routes: readonly NodeRoute[];
  /** One entry per listener. Empty while the node is down. */
  readonly openPorts: Set<OpenPort>;
  /** The connections that arrived before the node started, for example while later ports were opening. */
  readonly waitingSockets: Map<Socket, ConnectedClient>;
  /** Set while the node accepts clients. */
  onConnection?: ((socket: Socket, client: ConnectedClient) => void) | undefined;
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
      openPorts: new Set(),
      waitingSockets: new Map(),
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
 * Opens the ports of a node again if they are closed. Overlapping calls share one attempt.
 * @throws PortUnavailableError if a port is in use or denied
 */
export async function reopenListener(listener: NodeListener, host: ServerHost): Promise<void> {
  if (listener.openPorts.size === 0) {
    listener.reopening ??= listen(listener, host).finally(() => {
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
  const createContext = (settings: ClientSettings): ListenContext<Server> => ({
    createServer: () =>
      createListenerServer(listener, settings).on('connection', () => host.onClientAccess?.()),
    log: (message) => host.log(message),
  });
  const first = await openPort(listener.port, createContext({ saslMode: getFirstSaslMode(host) }), probe);
  listener.port = first.port;
  listener.openPorts.add(first);
  try {
    for (const route of listener.routes) {
      const { address, advertisedEndpoints, saslMode } = route;
      const context = createContext({ advertisedEndpoints, saslMode });
      const opened = await openAdditionalPort(address, host.containers?.socketDirectory, context);
      route.address = { ...address, loopbackPort: opened.port };
      listener.openPorts.add(opened);
    }
  } catch (error) {
    closeListener(listener);
    throw error;
  }
}

function createListenerServer(listener: NodeListener, settings: ClientSettings): Server {
  const { tls, sockets, waitingSockets } = listener;
  const server = createSocketServer(tls, (socket) => {
    // A TLS handshake can finish after its port has closed.
    if (!server.listening || sockets.size + waitingSockets.size >= maxConnectionsPerNode) {
      socket.destroy();
      return;
    }
    const client = { ...describeClient(socket), ...settings };
    if (listener.onConnection !== undefined) {
      listener.onConnection(socket, client);
      return;
    }
    socket.on('error', () => socket.destroy());
    waitingSockets.set(socket, client);
  });
  return server;
}

function createSocketServer(tls: ListenerSecurity['tls'], onConnection: (socket: Socket) => void): Server {
  // `readSocket` replaces a plain socket, and would lose the bytes that the socket has already read.
  if (tls === undefined) return createServer({ pauseOnConnect: true }, onConnection);
  const { cert, key, clientCa } = tls;
  const clientAuthOptions =
    clientCa === undefined ? {} : { ca: clientCa, requestCert: true, rejectUnauthorized: true };
  return createTlsServer({ cert, key, ...clientAuthOptions }, onConnection);
}

/**
 * Passes each waiting or new connection to `accept`, after the TLS handshake if there is one.
 * @param getThrottleMs returns the throttle time of a client that exceeds its connection rate, or 0
 */
export function acceptClients(
  listener: NodeListener,
  getThrottleMs: (client: ConnectedClient) => number,
  accept: (socket: Socket, client: ConnectedClient) => void,
): void {
  listener.onConnection = (socket, client) => {
    const throttleMs = getThrottleMs(client);
    if (throttleMs > 0) closeAfter(socket, throttleMs);
    else accept(socket, client);
  };
  for (const [socket, client] of listener.waitingSockets) {
    if (!socket.destroyed) listener.onConnection(socket, client);
  }
  listener.waitingSockets.clear();
}

/**
 * Closes a throttled connection after a delay, as Kafka does (KIP-612). Otherwise the client would reconnect
 * immediately.
 */
function closeAfter(socket: Socket, waitMs: number): void {
  const timer = setTimeout(() => socket.destroy(), waitMs);
  socket.on('error', () => socket.destroy());
  socket.on('close', () => clearTimeout(timer));
  // A paused socket would not detect that the client has closed it.
  socket.resume();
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
 * @param lease released when the operating system has copied all parts
 */
export function writeToSocket(socket: Socket, parts: readonly Buffer[], lease?: BufferLease): void {
  if (socket.destroyed) return;
  if (socket.writableCorked === 0) {
    socket.cork();
    process.nextTick(() => socket.uncork());
  }
  const onWritten =
    lease &&
    ((error?: Error | null): void => {
      // After an error, an earlier part can still be in use.
      if (!error) lease.release();
    });
  for (const [index, part] of parts.entries())
    socket.write(part, index === parts.length - 1 ? onWritten : undefined);
}

/** Stops listening, and closes the waiting connections. The accepted connections stay open. */
export function closePorts(listener: NodeListener): void {
  for (const port of listener.openPorts) port.close();
  listener.openPorts.clear();
  listener.onConnection = undefined;
  for (const socket of listener.waitingSockets.keys()) socket.destroy();
  listener.waitingSockets.clear();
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
