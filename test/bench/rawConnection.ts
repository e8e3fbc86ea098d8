/**
 * Sends requests as raw frames, so that measurements do not include the retries and backoff of a client
 * library.
 */
import { connect, type OnReadOpts } from 'node:net';
import { Reader } from '../../src/formats/protocol/bytes.ts';
import { decodeResponseHeader, encodeRequestFrame, FrameReader } from '../../src/formats/protocol/frames.ts';
import type { Api, Decoded, Encodable } from '../../src/formats/protocol/schema.ts';
import { decodeResponse } from '../apiCodecs.ts';

const maxFrameBytes = 64 * 1024 * 1024;
const firstChunkBytes = 16 * 1024;

/** A connection that sends one request at a time. The bytes in a response are valid until the next request. */
export interface RawConnection {
  /** Sends a request. Returns undefined if the connection closes before the response arrives. */
  request<A extends Api>(
    api: A,
    version: number,
    body: Encodable<A['request']>,
  ): Promise<Decoded<A['response']> | undefined>;
  close(): void;
}

/** Connects to the broker at `host:port`. */
export function connectRaw(address: string, clientId = 'bench'): RawConnection {
  const [host = '', port] = address.split(':');
  let isOpen = true;
  let onFrame: (frame: Buffer | undefined) => void = () => {};
  const onread = receiveFrames((frame) => onFrame(frame));
  const socket = connect({ host, port: Number(port), noDelay: true, onread });
  const onClose = (): void => {
    isOpen = false;
    onFrame(undefined);
  };
  socket.on('error', onClose);
  socket.on('close', onClose);
  return {
    async request(api, version, body) {
      if (!isOpen) return undefined;
      const response = new Promise<Buffer | undefined>((resolve) => {
        onFrame = resolve;
      });
      socket.cork();
      const header = { correlationId: 1, clientId };
      for (const part of encodeRequestFrame(api, version, header, body)) socket.write(part);
      socket.uncork();
      const frame = await response;
      if (frame === undefined) return undefined;
      const reader = new Reader(frame);
      decodeResponseHeader(reader, api, version);
      return decodeResponse(api, version, reader) as never;
    },
    close: () => socket.destroy(),
  };
}

/** Reuses its buffers, because allocating them for large responses takes more time than the broker needs. */
function receiveFrames(onFrame: (frame: Buffer) => void): OnReadOpts {
  const frames = new FrameReader(maxFrameBytes);
  const firstChunk = Buffer.allocUnsafe(firstChunkBytes);
  let frameBuffer = Buffer.alloc(0);
  const reserve = (sizeBytes: number): Buffer => {
    if (frameBuffer.length < sizeBytes) frameBuffer = Buffer.allocUnsafe(2 * sizeBytes);
    return frameBuffer;
  };
  return {
    buffer: () => frames.reserveRest(reserve) ?? firstChunk,
    callback: (length, { buffer, byteOffset }) => {
      frames.feed(Buffer.from(buffer, byteOffset, length), onFrame);
      return true;
    },
  };
}

/** Sends one request to `host:port` on a new connection. Returns undefined if the broker does not respond. */
export async function requestOnce<A extends Api>(
  address: string,
  api: A,
  version: number,
  body: Encodable<A['request']>,
): Promise<Decoded<A['response']> | undefined> {
  const connection = connectRaw(address);
  const response = await connection.request(api, version, body);
  connection.close();
  return response;
}
