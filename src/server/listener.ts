/** One node's port and the sockets of its clients. Knows nothing of what is said on them. */
import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, TLSSocket } from 'node:tls';
import type { ConnectedClient, Connection } from '../broker/connection.ts';
import type { ListenerSecurity } from './control.ts';
import { PortInUseError } from './portInUse.ts';

export const loopbackHost = '127.0.0.1';

/** `max.connections` of a node: more than a laptop's applications open, few enough to hold in memory. */
const maxConnectionsPerNode = 10_000;

export interface NodeListener {
  readonly nodeId: number;
  /** 0 until the system has chosen one. */
  port: number;
  server: Server | undefined;
  readonly sockets: Map<Socket, Connection>;
  readonly tls: ListenerSecurity['tls'];
}

/** @throws PortInUseError when the port is taken */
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
  const client = clientCa === undefined ? {} : { ca: clientCa, requestCert: true, rejectUnauthorized: true };
  return createTlsServer({ cert, key, ...client });
}

/**
 * Of clients whose handshake is complete.
 * @param getThrottleMs for how long a client must not be served, having opened too many connections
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

/** Closed at once, its client would come again at once: it waits first, as Kafka has it (KIP-612). */
function closeAfter(socket: Socket, waitMs: number): void {
  const timer = setTimeout(() => socket.destroy(), waitMs);
  socket.on('error', () => socket.destroy());
  socket.on('close', () => clearTimeout(timer));
  timer.unref();
  socket.unref();
}

/** Where the client is, and whom its certificate names, both as Kafka writes them. */
export function describeClient(socket: Socket): ConnectedClient {
  return {
    host: `/${socket.remoteAddress ?? loopbackHost}`,
    port: socket.remotePort,
    certificateName: certificateName(socket),
  };
}

/** The most particular first: `CN=anna,O=Acme`. */
function certificateName(socket: Socket): string | undefined {
  if (!(socket instanceof TLSSocket) || !socket.authorized) return undefined;
  return socket.getPeerX509Certificate()?.subject.split('\n').reverse().join(',');
}

/**
 * What is answered within one turn of the event loop goes to the kernel in one call. The client may have gone
 * meanwhile.
 */
export function writeToSocket(socket: Socket, parts: readonly Buffer[]): void {
  if (socket.destroyed) return;
  if (socket.writableCorked === 0) {
    socket.cork();
    process.nextTick(() => socket.uncork());
  }
  for (const part of parts) socket.write(part);
}

/** Nobody is let in any more, and who is there is cut off. */
export function closeListener(listener: NodeListener): void {
  listener.server?.close();
  listener.server = undefined;
  for (const socket of listener.sockets.keys()) socket.destroy();
  listener.sockets.clear();
}

/** What those who are connected call themselves; those without a name are left out. */
export function listClientIds(listeners: Iterable<NodeListener>): readonly string[] {
  const connections = [...listeners].flatMap(({ sockets }) => [...sockets.values()]);
  return [...new Set(connections.map(({ clientId }) => clientId))].filter((id) => id !== '');
}
