/** Opens one address of a broker or the registry: a loopback port, and for containers also a Unix socket. */
import type { Server } from 'node:net';
import type { ContainerPort, ListenerPort } from './listenerOptions.ts';
import { type ListenContext, listenOnLoopback } from './loopback.ts';
import { PortUnavailableError } from './portUnavailableError.ts';
import { SocketFile } from './socketFile.ts';

export interface OpenPort<S extends Server = Server> {
  readonly port: number;
  readonly servers: readonly S[];
  /** Stops listening. The accepted connections stay open. */
  close(): void;
}

/** @throws PortUnavailableError if the port is in use or denied */
export async function openPort<S extends Server>(
  requestedPort: number,
  context: ListenContext<S>,
  probe?: Promise<readonly string[]>,
): Promise<OpenPort<S>> {
  const { port, servers } = await listenOnLoopback(requestedPort, context, probe);
  const close = (): void => {
    for (const server of servers) server.close();
  };
  return { port, servers, close };
}

/**
 * Opens the port, and then the socket. The port acts as a lock, so a second cluster of the same project fails
 * before it replaces the socket.
 * @throws PortUnavailableError if the port is in use or denied
 */
export async function openAdditionalPort<S extends Server>(
  address: ListenerPort | ContainerPort,
  socketDirectory: string | undefined,
  context: ListenContext<S>,
): Promise<OpenPort<S>> {
  const isForContainers = 'socketName' in address;
  const loopback = await openPort(address.loopbackPort, context).catch((error: unknown) => {
    if (!(error instanceof PortUnavailableError)) throw error;
    const action = error.denial === undefined ? 'Stop the process that uses it, or set' : 'Set';
    const advice = isForContainers
      ? `Eddy needs it for containers. ${action} another "loopbackPort" in the cluster file and generate the Compose override again.`
      : `Eddy needs it for "listeners" in the cluster file. ${action} another port there.`;
    throw new PortUnavailableError(error.port, error.denial, advice);
  });
  if (!isForContainers || socketDirectory === undefined) return loopback;
  const server = context.createServer();
  const socket = new SocketFile(server, socketDirectory, address.socketName, (message) =>
    context.log(message),
  );
  await socket.open();
  const close = (): void => {
    loopback.close();
    socket.close();
  };
  return { port: loopback.port, servers: [...loopback.servers, server], close };
}
