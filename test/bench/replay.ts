/**
 * A client that costs next to nothing: it sends one frame again and again, and only counts what comes back.
 */
import { once } from 'node:events';
import { connect } from 'node:net';

interface Replay {
  readonly port: number;
  readonly frame: Buffer;
  readonly requests: number;
  /** How many may be unanswered at a time. */
  readonly onTheWay: number;
}

/** Resolves with the last answer. */
export async function replay({ port, frame, requests, onTheWay }: Replay): Promise<void> {
  const socket = connect({ host: '127.0.0.1', port, noDelay: true });
  await once(socket, 'connect');
  const count = answerCounter();
  let sent = Math.min(onTheWay, requests);
  let answered = 0;
  for (let first = 0; first < sent; first += 1) socket.write(frame);
  await new Promise<void>((resolve, reject) => {
    socket.on('error', reject);
    socket.on('close', () =>
      reject(new Error(`connection closed after ${answered} of ${requests} responses`)),
    );
    socket.on('data', (chunk: Buffer) => {
      answered += count(chunk);
      socket.cork();
      for (; sent < requests && sent < answered + onTheWay; sent += 1) socket.write(frame);
      socket.uncork();
      if (answered === requests) resolve();
    });
  });
  socket.removeAllListeners('close');
  socket.destroy();
}

/** Of the frames in a stream, how many end in each chunk. Looks at nothing but their lengths. */
function answerCounter(): (chunk: Buffer) => number {
  let length = 0;
  let lengthBytes = 0;
  let left = 0;
  return (chunk) => {
    let ended = 0;
    for (let at = 0; at < chunk.length; ) {
      if (lengthBytes < 4) {
        length = length * 256 + (chunk[at] ?? 0);
        at += 1;
        lengthBytes += 1;
        left = length;
      } else {
        const taken = Math.min(left, chunk.length - at);
        at += taken;
        left -= taken;
      }
      if (lengthBytes === 4 && left === 0) {
        ended += 1;
        length = 0;
        lengthBytes = 0;
      }
    }
    return ended;
  };
}
