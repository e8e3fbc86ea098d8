/**
 * A Unix socket in the project's socket folder. It is created again if it is deleted while the cluster runs,
 * for example together with `.eddy` before a new import.
 */
import { once } from 'node:events';
import {
  closeSync,
  constants,
  existsSync,
  fchmodSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import type { Server } from 'node:net';
import { dirname, join } from 'node:path';
import { errorMessage } from '../../../base/errors.ts';

const ownerOnly = 0o700;
/** The socket is polled, because a file watcher ends when its folder is deleted. */
const checkIntervalMs = 500;

export class SocketFile {
  readonly #server: Server;
  readonly #directory: string;
  readonly #name: string;
  readonly #log: (message: string) => void;
  /** The open socket folder. Node removes the socket through it when the server closes. */
  #descriptor: number | undefined;
  #timer: NodeJS.Timeout | undefined;
  #wasMissing = false;
  #lastFailure: string | undefined;

  constructor(server: Server, directory: string, name: string, log: (message: string) => void) {
    this.#server = server;
    this.#directory = directory;
    this.#name = name;
    this.#log = log;
  }

  /** Never rejects. Some file systems do not support sockets, and Docker Desktop does not need one. */
  async open(): Promise<void> {
    if (await this.#tryListen()) this.#timer = setInterval(() => void this.#check(), checkIntervalMs).unref();
  }

  close(): void {
    clearInterval(this.#timer);
    this.#stopListening();
  }

  /** Waits until the parent folder exists again, so that a deleted `.eddy` stays deleted. */
  async #check(): Promise<void> {
    const isMissing = !existsSync(join(this.#directory, this.#name)) && existsSync(dirname(this.#directory));
    // After a single check, the deletion of the parent folder may still be in progress.
    const isConfirmed = isMissing && this.#wasMissing;
    this.#wasMissing = isMissing;
    if (!isConfirmed) return;
    this.#stopListening();
    if (await this.#tryListen())
      this.#log(
        `created the deleted socket ${this.#name} again. If the cluster file has changed, restart Eddy`,
      );
  }

  async #tryListen(): Promise<boolean> {
    try {
      await once(this.#server.listen(this.#preparePath()), 'listening');
      this.#lastFailure = undefined;
      return true;
    } catch (error) {
      this.#stopListening();
      const failure = `containers of Docker Engine cannot connect, because ${this.#name} could not be opened in ${this.#directory}: ${errorMessage(error)}`;
      if (failure !== this.#lastFailure) this.#log(failure);
      this.#lastFailure = failure;
      return false;
    }
  }

  #preparePath(): string {
    mkdirSync(this.#directory, { recursive: true, mode: ownerOnly });
    // A cloned repository can contain a symbolic link to any folder.
    const descriptor = openSync(
      this.#directory,
      constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW,
    );
    this.#descriptor = descriptor;
    if (fstatSync(descriptor).uid !== process.geteuid?.())
      throw new Error('the folder belongs to another user. Delete it, and start again.');
    fchmodSync(descriptor, ownerOnly);
    // A socket's path is limited to 108 bytes. This alias of the folder is short for every project.
    const alias = `/proc/self/fd/${descriptor}`;
    if (lstatSync(`${alias}/.gitignore`, { throwIfNoEntry: false }) === undefined)
      writeFileSync(`${alias}/.gitignore`, '*\n');
    const path = `${alias}/${this.#name}`;
    // A process that was killed leaves its socket behind.
    if (lstatSync(path, { throwIfNoEntry: false })?.isSocket()) unlinkSync(path);
    return path;
  }

  /** The accepted connections stay open. */
  #stopListening(): void {
    this.#server.close();
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }
}
