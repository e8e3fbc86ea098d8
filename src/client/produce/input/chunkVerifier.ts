/** Ensures that every pass over a file reads the same bytes, so that only checked messages are sent. */
import { createHash } from 'node:crypto';
import { asBuffer } from '../../../formats/messages/bytes.ts';

const chunkBytes = 64 * 1024;

export class FileChangedError extends Error {}

export class ChunkVerifier {
  readonly #digests: string[] = [];

  /** @throws {FileChangedError} before the first chunk that differs from an earlier pass */
  async *read(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer> {
    let index = 0;
    for await (const chunk of splitIntoChunks(pieces)) {
      const digest = createHash('sha1').update(chunk).digest('base64');
      this.#digests[index] ??= digest;
      if (this.#digests[index] !== digest) throw new FileChangedError();
      index += 1;
      if (chunk.length > 0) yield chunk;
    }
  }
}

/** The last chunk marks the end of the file. It is always shorter than the others, and can be empty. */
async function* splitIntoChunks(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer> {
  let rest: Buffer = Buffer.alloc(0);
  for await (const piece of pieces) {
    rest = rest.length === 0 ? asBuffer(piece) : Buffer.concat([rest, piece]);
    for (; rest.length >= chunkBytes; rest = rest.subarray(chunkBytes)) yield rest.subarray(0, chunkBytes);
  }
  yield rest;
}
