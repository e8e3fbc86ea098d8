/** A client with minimal overhead. It sends the same frame repeatedly and only counts the responses. */
import { once } from 'node:events';
import { connect } from 'node:net';

interface ReplayOptions {
  readonly port: number;
  readonly frame: Buffer;
  readonly requests: number;
  /** The maximum number of requests without a response. */
  readonly maxInFlight: number;
}

/** Resolves when the last response has arrived. */
export async function replay({ port, frame, requests, maxInFlight }: ReplayOptions): Promise<void> {
  const socket = connect({ host: '127.0.0.1', port, noDelay: true });
  await once(socket, 'connect');
  const countFrames = createFrameCounter();
  let sent = Math.min(maxInFlight, requests);
  let received = 0;
  for (let first = 0; first < sent; first += 1) socket.write(frame);
  await new Promise<void>((resolve, reject) => {
    socket.on('error', reject);
    socket.on('close', () =>
      reject(new Error(`connection closed after ${received} of ${requests} responses`)),
    );
    socket.on('data', (chunk: Buffer) => {
      received += countFrames(chunk);
      socket.cork();
      for (; sent < requests && sent < received + maxInFlight; sent += 1) socket.write(frame);
      socket.uncork();
      if (received === requests) resolve();
    });
  });
  socket.removeAllListeners('close');
  socket.destroy();
}

/**
 * Returns a function that counts the frames that end in each chunk of a stream. It reads only the length
 * prefixes.
 */
function createFrameCounter(): (chunk: Buffer) => number {
  let length = 0;
  let lengthBytes = 0;
  let remainingBytes = 0;
  return (chunk) => {
    let ended = 0;
    for (let offset = 0; offset < chunk.length;) {
      if (lengthBytes < 4) {
        length = length * 256 + (chunk[offset] ?? 0);
        offset += 1;
        lengthBytes += 1;
        remainingBytes = length;
      } else {
        const taken = Math.min(remainingBytes, chunk.length - offset);
        offset += taken;
        remainingBytes -= taken;
      }
      if (lengthBytes === 4 && remainingBytes === 0) {
        ended += 1;
        length = 0;
        lengthBytes = 0;
      }
    }
    return ended;
  };
}
