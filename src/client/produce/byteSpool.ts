/**
 * Stores bytes that are read later, such as an input that is parsed several times. A large amount goes to a
 * temporary file. If that file cannot be written, the bytes stay in memory.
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

  /** False after a write to the file has failed. */
  get isWritable(): boolean {
    return this.#isWritable;
  }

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
    for (let position = 0; position < this.#fileBytes; position += readBytes)
      yield this.read(position, Math.min(readBytes, this.#fileBytes - position));
    yield* this.#blocks;
  }

  /** Returns a range of bytes. It must be inside one appended block, or inside the file. */
  read(position: number, sizeBytes: number): Buffer {
    const memoryStart = position - this.#fileBytes;
    if (memoryStart >= 0) return Buffer.concat(this.#blocks, memoryStart + sizeBytes).subarray(memoryStart);
    if (this.#descriptor === undefined) throw new Error('The temporary file of the input is closed.');
    const bytes = Buffer.allocUnsafe(sizeBytes);
    for (let filled = 0; filled < sizeBytes;) {
      const length = readSync(this.#descriptor, bytes, filled, sizeBytes - filled, position + filled);
      if (length === 0) throw new Error('The temporary file of the input was truncated.');
      filled += length;
    }
    return bytes;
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
