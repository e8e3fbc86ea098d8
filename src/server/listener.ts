/** Manages one broker's port and client sockets. It does not interpret the bytes. */
import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, TLSSocket } from 'node:tls';
import type { ConnectedClient, Connection } from '../broker/connection.ts';
import type { ListenerSecurity } from './control.ts';
import { PortInUseError } from './portInUse.ts';

export const loopbackHost = '127.0.0.1';

/**
 * A broker's `max.connections`. The limit is above what local applications need, but low enough to bound
 * memory use.
 */
const maxConnectionsPerNode = 10_000;

export interface NodeListener {
  readonly nodeId: number;
  /** 0 until the system has assigned a port. */
  port: number;
  server: Server | undefined;
  readonly sockets: Map<Socket, Connection>;
  readonly tls: ListenerSecurity['tls'];
}

/** @throws PortInUseError if the port is in use */
export function listen(listener: NodeListener): Promise<void> {
  const server = createListenerServer(listener.tls);
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      reject(error.code === 'EADDRINUSE' ? new PortInUseError(listener.port) : error);
    });
    server.listen(listener.port, loopbackHost, () => {
      const address = server.address();
      if (address !== null && typeof address === 'object') listener.port = address.port;
      listener.server = server;
      resolve();
    });
  });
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
  { server, tls, sockets }: NodeListener,
  getThrottleMs: (socket: Socket) => number,
  accept: (socket: Socket) => void,
): void {
  server?.on(tls === undefined ? 'connection' : 'secureConnection', (socket: Socket) => {
    if (sockets.size >= maxConnectionsPerNode) {
      socket.destroy();
      return;
    }
    const throttleMs = getThrottleMs(socket);
    if (throttleMs > 0) closeAfter(socket, throttleMs);
    else accept(socket);
  });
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

/** Returns the client's address and certificate name, in Kafka's format. */
export function describeClient(socket: Socket): ConnectedClient {
  return {
    host: `/${socket.remoteAddress ?? loopbackHost}`,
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

/** Closes the port and all its connections. */
export function closeListener(listener: NodeListener): void {
  listener.server?.close();
  listener.server = undefined;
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

export function hasCapacity(socket: Socket, connection: Connection): boolean {
  return connection.backlogBytes <= maxBacklogBytes && socket.writableLength <= maxUnsentBytes;
}
