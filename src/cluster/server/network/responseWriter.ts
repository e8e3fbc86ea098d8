/**
 * Writes the responses of one connection. It holds a response back until the data that it confirms is on
 * disk. Held responses count as unsent, so a slow disk causes the same back pressure as a slow reader.
 */
import type { Socket } from 'node:net';
import type { BufferLease } from '../../broker/log/bufferLease.ts';
import type { Persistence } from '../storage/persistence.ts';
import { isCongested, writeToSocket } from './listener.ts';

export class ResponseWriter {
  readonly #socket: Socket;
  readonly #persistence: Persistence | undefined;
  readonly #onDrain: () => void;
  #heldBytes = 0;

  /** @param onDrain called when a congestion may have ended */
  constructor(socket: Socket, persistence: Persistence | undefined, onDrain: () => void) {
    this.#socket = socket;
    this.#persistence = persistence;
    this.#onDrain = onDrain;
    socket.on('drain', onDrain);
  }

  get isCongested(): boolean {
    return isCongested(this.#socket, this.#heldBytes);
  }

  write(parts: readonly Buffer[], lease?: BufferLease): void {
    if (this.#persistence === undefined) {
      writeToSocket(this.#socket, parts, lease);
      return;
    }
    const sizeBytes = parts.reduce((sum, { length }) => sum + length, 0);
    this.#heldBytes += sizeBytes;
    this.#persistence.whenWritten(() => {
      const wasCongested = this.isCongested;
      this.#heldBytes -= sizeBytes;
      writeToSocket(this.#socket, parts, lease);
      // A socket emits no `drain` after small writes. The call is deferred, because a new response must not
      // overtake the others that the same disk write has released.
      if (wasCongested && !this.#socket.writableNeedDrain) setImmediate(this.#onDrain);
    });
  }

  /** Closes the socket after the earlier responses, such as an authentication error. */
  end(): void {
    if (this.#persistence === undefined) this.#socket.destroySoon();
    else this.#persistence.whenWritten(() => this.#socket.destroySoon());
  }
}
