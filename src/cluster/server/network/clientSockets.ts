/**
 * Moves bytes between client sockets and the cluster's connections. It pauses a socket while the cluster or
 * the disk cannot keep up.
 */
import type { Socket } from 'node:net';
import type { Cluster } from '../../broker/cluster.ts';
import type { ClientConnection } from '../../broker/clusterObserver.ts';
import type { ConnectedClient, Connection } from '../../broker/connection.ts';
import type { SocketPorts } from '../processes/processSource.ts';
import { getNodeState } from '../status.ts';
import type { Persistence } from '../storage/persistence.ts';
import { acceptClients, closeListener, closePorts, hasCapacity, type NodeListener } from './listener.ts';
import { readSocket } from './readSocket.ts';
import { ResponseWriter } from './responseWriter.ts';

interface ClientSocketsHost {
  readonly cluster: Cluster;
  readonly persistence: Persistence | undefined;
  readonly listeners: readonly NodeListener[];
  /** Kafka's `connections.max.idle.ms`. */
  readonly maxIdleMs: number;
  /** Returns true for the connection of a running consumer. It stays open, to show when that has stopped. */
  hasConsumer(connection: ClientConnection): boolean;
  /** Runs an action that changes the cluster. */
  run(action: () => void): void;
  log(message: string): void;
}

export class ClientSockets {
  readonly #host: ClientSocketsHost;
  readonly #ports = new WeakMap<ClientConnection, SocketPorts>();
  #isStopping = false;

  constructor(host: ClientSocketsHost) {
    this.#host = host;
  }

  /** Accepts the clients of a node's open ports. */
  serve(listener: NodeListener): void {
    const { cluster } = this.#host;
    const { nodeId } = listener;
    const getThrottleMs = (client: ConnectedClient): number => cluster.connectionWaitMs(nodeId, client);
    acceptClients(listener, getThrottleMs, (socket, client) => {
      if (getNodeState(cluster, nodeId) === 'running') this.#accept(listener, socket, client);
      else socket.destroy();
    });
  }

  /** Returns undefined for a Unix socket. */
  findPorts(connection: ClientConnection): SocketPorts | undefined {
    return this.#ports.get(connection);
  }

  resumeAll(): void {
    for (const { sockets } of this.#host.listeners)
      for (const [socket, connection] of sockets) this.#resume(socket, connection);
  }

  /** Closes the ports, and drops the responses that the brokers create from now on. */
  stopServing(): void {
    this.#isStopping = true;
    for (const listener of this.#host.listeners) closePorts(listener);
  }

  /**
   * Closes the connections after the last disk writes, which release the held responses. Without its
   * response, a producer would send a stored message again.
   */
  async closeAfter(lastWrites: Promise<void> | undefined): Promise<void> {
    try {
      if (lastWrites !== undefined) await lastWrites;
    } finally {
      for (const listener of this.#host.listeners) closeListener(listener);
    }
  }

  #accept(listener: NodeListener, accepted: Socket, client: ConnectedClient): void {
    const { cluster, persistence, maxIdleMs, hasConsumer, run, log } = this.#host;
    const { nodeId } = listener;
    const socket = readSocket(accepted, (chunk) => {
      // The responses to the requests of one chunk need only one system call.
      socket.cork();
      run(() => cluster.receive(connection, chunk));
      socket.uncork();
      if (!this.#canRead(socket, connection)) socket.pause();
    });
    socket.setNoDelay(true);
    socket.setTimeout(maxIdleMs);
    socket.on('timeout', () =>
      run(() => {
        if (hasConsumer(connection) || cluster.hold.retainsIdleConnection(connection, maxIdleMs))
          socket.setTimeout(maxIdleMs);
        else socket.destroy();
      }),
    );
    const continueRequests = (): void => {
      // An empty chunk starts the requests that the congestion has held back.
      if (connection.backlogBytes > 0) run(() => cluster.receive(connection, Buffer.alloc(0)));
      this.#resume(socket, connection);
    };
    const responses = new ResponseWriter(socket, persistence, continueRequests);
    const connection = cluster.connect(
      nodeId,
      {
        write: (parts, lease) => {
          if (!this.#isStopping) responses.write(parts, lease);
        },
        isCongested: () => responses.isCongested,
        close: (reason) => {
          const peer = client.port === undefined ? 'a container' : `${socket.remoteAddress}:${client.port}`;
          log(`broker ${nodeId} closed the connection of ${peer}: ${reason}`);
          responses.end();
        },
        drained: () => this.#resume(socket, connection),
      },
      client,
    );
    listener.sockets.set(socket, connection);
    if (client.port !== undefined && socket.localPort !== undefined)
      this.#ports.set(connection, { clientPort: client.port, brokerPort: socket.localPort });
    // Neither event occurs if the server destroys the socket, for example after the idle timeout.
    let isClosedByClient = false;
    socket.on('end', () => {
      isClosedByClient = true;
    });
    socket.on('error', () => {
      isClosedByClient = true;
      socket.destroy();
    });
    socket.on('close', () => {
      listener.sockets.delete(socket);
      run(() => cluster.disconnect(nodeId, connection, isClosedByClient));
    });
  }

  #canRead(socket: Socket, connection: Connection): boolean {
    const isPaused = this.#host.persistence?.shouldPause() === true;
    return !isPaused && hasCapacity(socket, connection);
  }

  #resume(socket: Socket, connection: Connection): void {
    if (socket.isPaused() && this.#canRead(socket, connection)) socket.resume();
  }
}
