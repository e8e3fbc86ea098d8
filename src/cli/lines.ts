/** Splits a stream into lines. It works on blocks of bytes, because a value does not have to be text. */

const lineFeed = 0x0a;

/** Yields blocks of complete lines. Only the last block may lack a line ending. */
export async function* readLineBlocks(stream: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let pending: Buffer[] = [];
  for await (const chunk of stream) {
    const end = chunk.lastIndexOf(lineFeed) + 1;
    if (end > 0) {
      yield pending.length === 0
        ? chunk.subarray(0, end)
        : Buffer.concat([...pending, chunk.subarray(0, end)]);
      pending = [];
    }
    if (end < chunk.length) pending.push(chunk.subarray(end));
  }
  if (pending.length > 0) yield Buffer.concat(pending);
}

/** Yields the lines without their LF or CRLF endings. */
export function* splitLines(block: Buffer): Generator<Buffer> {
  for (let start = 0; start < block.length; ) {
    const lineFeedIndex = block.indexOf(lineFeed, start);
    const end = lineFeedIndex < 0 ? block.length : lineFeedIndex;
    const isCrlf = end > start && block[end - 1] === 0x0d;
    yield block.subarray(start, isCrlf ? end - 1 : end);
    start = end + 1;
  }
}
