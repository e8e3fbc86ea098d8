/** Checks whether a program listens on a TCP port. */
import { connect } from 'node:net';

const connectTimeoutMs = 1_500;

/** Returns true only if `host:port` rejects the connection. A slow program counts as listening. */
export function isPortClosed(server: string): Promise<boolean> {
  const colon = server.lastIndexOf(':');
  const [host, port] = [server.slice(0, colon), Number(server.slice(colon + 1))];
  return new Promise((resolve) => {
    const socket = connect({ host, port, timeout: connectTimeoutMs });
    const finish = (isClosed: boolean) => (): void => {
      socket.destroy();
      resolve(isClosed);
    };
    socket.once('connect', finish(false));
    socket.once('timeout', finish(false));
    socket.once('error', (error: NodeJS.ErrnoException) => finish(error.code === 'ECONNREFUSED')());
  });
}
