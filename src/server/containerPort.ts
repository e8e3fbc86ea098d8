/** Opens the loopback port and the Unix socket through which a forwarder reaches a broker or the registry. */
import { once } from 'node:events';
import {
  closeSync,
  constants,
  fchmodSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import type { Server } from 'node:net';
import { errorMessage } from '../base/errors.ts';
import type { ContainerPort } from './control.ts';
import { type ListenContext, listenOnLoopback } from './loopback.ts';
import { PortUnavailableError } from './portUnavailableError.ts';

const ownerOnly = 0o700;

/**
 * Opens the port, and then the socket. The port acts as a lock, so a second cluster of the same project fails
 * before it replaces the socket. A socket that cannot be opened is only logged, because some file systems do
 * not support sockets and Docker Desktop does not need one.
 * @throws PortUnavailableError if the port is in use or denied
 */
export async function listenForContainers<S extends Server>(
  { loopbackPort, socketName }: ContainerPort,
  socketDirectory: string | undefined,
  context: ListenContext<S>,
): Promise<{ readonly port: number; readonly servers: readonly S[] }> {
  const loopback = await listenOnLoopback(loopbackPort, context).catch((error: unknown) => {
    if (!(error instanceof PortUnavailableError)) throw error;
    const action = error.denial === undefined ? 'Stop the process that uses it, or change' : 'Change';
    throw new PortUnavailableError(
      loopbackPort,
      error.denial,
      `Eddy needs it for containers. ${action} "port" in the cluster file and generate the Compose override again.`,
    );
  });
  if (socketDirectory === undefined) return loopback;
  try {
    const server = context.createServer();
    await listenOnSocket(server, socketDirectory, socketName);
    return { port: loopback.port, servers: [...loopback.servers, server] };
  } catch (error) {
    context.log(
      `containers of Docker Engine cannot connect, because ${socketName} could not be opened in ${socketDirectory}: ${errorMessage(error)}`,
    );
    return loopback;
  }
}

async function listenOnSocket(server: Server, directory: string, name: string): Promise<void> {
  mkdirSync(directory, { recursive: true, mode: ownerOnly });
  // A cloned repository can contain a symbolic link to any folder.
  const descriptor = openSync(directory, constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW);
  try {
    if (fstatSync(descriptor).uid !== process.geteuid?.())
      throw new Error('the folder belongs to another user. Delete it, and start again.');
    fchmodSync(descriptor, ownerOnly);
    // A socket's path is limited to 108 bytes. This alias of the folder is short for every project.
    const alias = `/proc/self/fd/${descriptor}`;
    if (lstatSync(`${alias}/.gitignore`, { throwIfNoEntry: false }) === undefined)
      writeFileSync(`${alias}/.gitignore`, '*\n');
    const path = `${alias}/${name}`;
    // A process that was killed leaves its socket behind.
    if (lstatSync(path, { throwIfNoEntry: false })?.isSocket()) unlinkSync(path);
    await once(server.listen(path), 'listening');
  } catch (error) {
    closeSync(descriptor);
    throw error;
  }
  // Node removes the socket through the alias, so the descriptor must stay open until then.
  server.once('close', () => closeSync(descriptor));
}
