/** Opens a port on the loopback addresses. These are the only addresses that Eddy listens on. */
import { once } from 'node:events';
import { type AddressInfo, connect, type Server } from 'node:net';
import { PortUnavailableError } from './portUnavailableError.ts';

export const loopbackHost = '127.0.0.1';
export const ipv6LoopbackHost = '::1';

/** How often a free port of 127.0.0.1 is selected before one is used that is taken on ::1. */
const maxFreePortAttempts = 5;
/** A loopback connection succeeds immediately, but Windows can take two seconds to refuse one. */
const probeTimeoutMs = 100;
const firstUnprivilegedPort = 1024;

export interface ListenContext<S extends Server> {
  /** Called once per address. */
  createServer(): S;
  log(message: string): void;
}

/**
 * Listens on 127.0.0.1, and on ::1 if possible, because `localhost` resolves to ::1 first on many machines.
 * @param requestedPort 0 selects a free port
 * @param probe the result of `probePort`, if the caller has probed several ports in parallel
 * @throws PortUnavailableError if the port is in use or denied
 */
export async function listenOnLoopback<S extends Server>(
  requestedPort: number,
  context: ListenContext<S>,
  probe = probePort(requestedPort),
): Promise<{ readonly port: number; readonly servers: readonly S[] }> {
  const usedHosts = await probe;
  if (usedHosts.includes(loopbackHost)) throw new PortUnavailableError(requestedPort);
  for (let attempt = 1; ; attempt++) {
    const ipv4 = context.createServer();
    await once(ipv4.listen(requestedPort, loopbackHost), 'listening').catch((error: unknown) => {
      throw explainListenError(error, requestedPort);
    });
    const { port } = ipv4.address() as AddressInfo;
    if (!usedHosts.includes(ipv6LoopbackHost)) {
      const ipv6 = context.createServer();
      try {
        await once(ipv6.listen(port, ipv6LoopbackHost), 'listening');
        return { port, servers: [ipv4, ipv6] };
      } catch (error) {
        // Any other error means that the machine has no IPv6.
        if (!isAddressInUse(error)) return { port, servers: [ipv4] };
      }
    }
    if (requestedPort !== 0 || attempt === maxFreePortAttempts) {
      context.log(
        `another process uses port ${port} on ::1, so localhost:${port} may reach that process. Connect to ${loopbackHost}:${port}.`,
      );
      return { port, servers: [ipv4] };
    }
    ipv4.close();
  }
}

/**
 * Returns the loopback addresses on which another program accepts connections to the port. On macOS and
 * Windows, binding a loopback address succeeds even if a program listens on all addresses, and takes that
 * program's clients. Linux rejects such a bind, so it needs no probe. Never rejects.
 */
export async function probePort(port: number): Promise<readonly string[]> {
  if (port === 0 || process.platform === 'linux') return [];
  const hosts = [loopbackHost, ipv6LoopbackHost];
  const areUsed = await Promise.all(hosts.map((host) => acceptsConnection(host, port)));
  return hosts.filter((_, index) => areUsed[index]);
}

function acceptsConnection(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    const finish = (isAccepted: boolean): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(isAccepted);
    };
    // Timers run before I/O. If the thread was busy, `setImmediate` lets a completed connection come first.
    const timer = setTimeout(() => setImmediate(finish, false), probeTimeoutMs);
    // A socket connects to itself if the system assigns it the probed port as its local port.
    socket.on('connect', () => finish(socket.localPort !== port));
    socket.on('error', () => finish(false));
  });
}

function explainListenError(error: unknown, port: number): unknown {
  if (isAddressInUse(error)) return new PortUnavailableError(port);
  if ((error as NodeJS.ErrnoException).code !== 'EACCES' || port === 0) return error;
  const isPrivileged = process.platform !== 'win32' && port < firstUnprivilegedPort;
  return new PortUnavailableError(port, isPrivileged ? 'privileged' : 'reserved');
}

function isAddressInUse(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'EADDRINUSE';
}
