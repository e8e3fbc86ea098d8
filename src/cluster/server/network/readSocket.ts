/**
 * Reads sockets into one reused buffer. With `data` events, Node.js allocates a buffer for every read of at
 * most 64 KB, and the resulting garbage collections cost more than handling the requests.
 */
import { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';

/** The undocumented part of a socket that is needed to move its connection to another socket. */
interface SocketInternals {
  _handle: { readonly useUserBuffer?: unknown } | null;
}

/** All sockets of the thread share this buffer, because each chunk is processed before the next read. */
const readBuffer = Buffer.allocUnsafeSlow(1024 * 1024);

/**
 * Passes the bytes of a newly accepted socket to `onChunk`. A chunk is valid only during the call.
 * @returns the socket to use instead of `accepted`
 */
export function readSocket(accepted: Socket, onChunk: (chunk: Buffer) => void): Socket {
  const internals = accepted as unknown as SocketInternals;
  const handle = internals._handle;
  if (accepted instanceof TLSSocket || typeof handle?.useUserBuffer !== 'function')
    return accepted.on('data', onChunk).resume();
  // Only the constructor accepts `onread`, and a server does not pass that option to its sockets.
  internals._handle = null;
  accepted.destroy();
  const callback = (length: number): boolean => {
    onChunk(readBuffer.subarray(0, length));
    return true;
  };
  // Node's types omit `handle`.
  const options: object = { handle, onread: { buffer: readBuffer, callback } };
  return new Socket(options);
}
