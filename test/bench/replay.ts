/**
 * A client that costs next to nothing: it sends one frame again and again, and only counts what comes back.
 */
import { once } from 'node:events';
import { connect } from 'node:net';

interface ReplayOptions {
  readonly port: number;
  readonly frame: Buffer;
  readonly requests: number;
  /** How many may be unanswered at a time. */
  readonly maxInFlight: number;
}

/** Resolves with the last answer. */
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

/** Of the frames in a stream, how many end in each chunk. Looks at nothing but their lengths. */
function createFrameCounter(): (chunk: Buffer) => number {
  let length = 0;
  let lengthBytes = 0;
  let remainingBytes = 0;
  return (chunk) => {
    let ended = 0;
    for (let offset = 0; offset < chunk.length; ) {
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
