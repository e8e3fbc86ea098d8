/**
 * Reads the lines that a user types, until the end-of-input key. A POSIX terminal closes the input at Ctrl+D.
 * A Windows console passes Ctrl+Z and Ctrl+D to Node.js as characters of the line, after Enter.
 */

export interface TerminalInput {
  readonly chunks: AsyncIterable<Buffer>;
  /** The keys that end the input, for a hint. */
  readonly endKeys: string;
}

const ctrlD = 0x04;
const ctrlZ = 0x1a;

export function readTerminal(input: AsyncIterable<Buffer>, platform = process.platform): TerminalInput {
  return platform === 'win32'
    ? { chunks: readUntilEndKey(input), endKeys: 'Ctrl+D and then Enter' }
    : { chunks: input, endKeys: 'Ctrl+D' };
}

async function* readUntilEndKey(input: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  for await (const chunk of input) {
    const end = chunk.findIndex((byte) => byte === ctrlD || byte === ctrlZ);
    if (end !== -1) return yield chunk.subarray(0, end);
    yield chunk;
  }
}
