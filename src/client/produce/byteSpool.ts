/**
 * Stores an input that is parsed several times, because a pipe can be read only once and a file can change.
 * A large input goes to a temporary file. If that file cannot be written, the input stays in memory.
 */
import { randomUUID } from 'node:crypto';
import { closeSync, openSync, readSync, unlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const maxMemoryBytes = 4 * 2 ** 20;
const readBytes = 64 * 1024;

/** The I/O is synchronous, because the parsers are. Their callers pause between batches. */
export class ByteSpool implements Iterable<Buffer> {
  sizeBytes = 0;
  /** The blocks that follow the content of the file. */
  #blocks: Buffer[] = [];
  #descriptor: number | undefined;
  #fileBytes = 0;
  #isWritable = true;

  append(block: Buffer): void {
    this.#blocks.push(block);
    this.sizeBytes += block.length;
    if (this.sizeBytes <= maxMemoryBytes || !this.#isWritable) return;
    try {
      this.#flush();
    } catch {
      // Publishing must also work with a full disk, and in a container with a read-only file system.
      this.#isWritable = false;
    }
  }

  /** Yields all bytes from the start. A chunk can end inside a line or a character. */
  *[Symbol.iterator](): Generator<Buffer> {
    for (let position = 0; position < this.#fileBytes; ) {
      if (this.#descriptor === undefined) throw new Error('The temporary file of the input is closed.');
      const chunk = Buffer.allocUnsafe(Math.min(readBytes, this.#fileBytes - position));
      const length = readSync(this.#descriptor, chunk, 0, chunk.length, position);
      if (length === 0) throw new Error('The temporary file of the input was truncated.');
      position += length;
      yield chunk.subarray(0, length);
    }
    yield* this.#blocks;
  }

  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }

  #flush(): void {
    if (this.#descriptor === undefined) {
      const path = join(tmpdir(), `eddy-input-${randomUUID()}`);
      this.#descriptor = openSync(path, 'wx+', 0o600);
      // The system frees a deleted file when it is closed, even if the process is killed.
      unlinkSync(path);
    }
    for (const block of this.#blocks) writeFileSync(this.#descriptor, block);
    this.#fileBytes = this.sizeBytes;
    this.#blocks = [];
  }
}
