/** Opens a port on the loopback addresses. These are the only addresses that Eddy listens on. */
import { once } from 'node:events';
import type { AddressInfo, Server } from 'node:net';
import { PortInUseError } from './portInUse.ts';

export const loopbackHost = '127.0.0.1';
export const ipv6LoopbackHost = '::1';

/** How often a free port of 127.0.0.1 is selected before one is used that is taken on ::1. */
const maxFreePortAttempts = 5;

export interface ListenContext<S extends Server> {
  /** Called once per address. */
  createServer(): S;
  log(message: string): void;
}

/**
 * Listens on 127.0.0.1, and on ::1 if possible, because `localhost` resolves to ::1 first on many machines.
 * @param requestedPort 0 selects a free port
 * @throws PortInUseError if the port is in use on 127.0.0.1
 */
export async function listenOnLoopback<S extends Server>(
  requestedPort: number,
  context: ListenContext<S>,
): Promise<{ readonly port: number; readonly servers: readonly S[] }> {
  for (let attempt = 1; ; attempt++) {
    const ipv4 = context.createServer();
    await once(ipv4.listen(requestedPort, loopbackHost), 'listening').catch((error: unknown) => {
      throw isAddressInUse(error) ? new PortInUseError(requestedPort) : error;
    });
    const { port } = ipv4.address() as AddressInfo;
    const ipv6 = context.createServer();
    try {
      await once(ipv6.listen(port, ipv6LoopbackHost), 'listening');
      return { port, servers: [ipv4, ipv6] };
    } catch (error) {
      // Any other error means that the machine has no IPv6.
      if (!isAddressInUse(error)) return { port, servers: [ipv4] };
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

function isAddressInUse(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'EADDRINUSE';
}
