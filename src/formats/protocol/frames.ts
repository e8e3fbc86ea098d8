/**
 * Frames requests and responses with their length prefix and header. It does no I/O and does not interpret
 * message bodies.
 */
import type { BufferPool } from './bufferPool.ts';
import { ProtocolError, type Reader, Writer } from './bytes.ts';
import { requestHeader, responseHeader } from './messages/headers.ts';
import type { Api, Decoded, Encodable } from './schema.ts';

const lengthBytes = 4;
/** The first two bytes of a ClientHello: the record type "handshake", and the major version of TLS. */
const tlsHandshakePrefix = 0x1603;
const tlsHandshakeMessage =
  'the client started a TLS handshake, but this port does not use TLS. Turn off TLS in the client, for example with security.protocol=PLAINTEXT';
const emptyBuffer = Buffer.alloc(0);

/** Splits a byte stream into frames. */
export class FrameReader {
  readonly #maxFrameBytes: number;
  readonly #pool: BufferPool | undefined;
  /**
   * The incomplete frame, including its length prefix. The buffer grows with the received bytes, not with the
   * declared length.
   */
  #partialFrame: Buffer = emptyBuffer;
  #bufferedBytes = 0;
  /** The pooled buffer of the last frame that spanned chunks. */
  #completedFrame: Buffer | undefined;

  /**
   * @param maxFrameBytes the maximum frame size without the length prefix (`socket.request.max.bytes`)
   * @param pool provides the buffers for frames that span chunks. See `releaseFrames`.
   */
  constructor(maxFrameBytes: number, pool?: BufferPool) {
    this.#pool = pool;
    this.#maxFrameBytes = maxFrameBytes;
  }

  /** The number of buffered bytes of an incomplete frame. */
  get pending(): number {
    return this.#bufferedBytes;
  }

  /**
   * Consumes a chunk and calls `onFrame` for each completed frame, without its length prefix. A frame that
   * is entirely inside the chunk shares the chunk's memory. A frame that spans chunks is a copy.
   * @throws ProtocolError if a frame is too long. The stream is unusable after that.
   */
  feed(chunk: Buffer, onFrame: (frame: Buffer) => void): void {
    let position = this.#bufferedBytes > 0 ? this.#continuePartial(chunk, onFrame) : 0;
    while (position < chunk.length) {
      const frameSize =
        chunk.length - position < lengthBytes ? lengthBytes : this.#frameSize(chunk, position);
      const end = position + frameSize;
      if (end <= chunk.length) onFrame(chunk.subarray(position + lengthBytes, end));
      else this.#buffer(chunk.subarray(position), frameSize);
      position = end;
    }
  }

  /**
   * Allocates the whole incomplete frame, and returns its missing part. `feed` does not copy a chunk that
   * was received there. Returns undefined if no frame of a known size is incomplete. A server must not use
   * this, because it trusts the declared length.
   */
  reserveRest(allocate: (sizeBytes: number) => Buffer): Buffer | undefined {
    if (this.#bufferedBytes < lengthBytes) return undefined;
    const frameSize = this.#frameSize(this.#partialFrame, 0);
    if (this.#partialFrame.length < frameSize) this.#moveTo(allocate(frameSize));
    return this.#partialFrame.subarray(this.#bufferedBytes, frameSize);
  }

  /** Returns the memory of the last `feed` call's frames to the pool. They must not be used afterward. */
  releaseFrames(): void {
    if (this.#completedFrame !== undefined) this.#pool?.release(this.#completedFrame);
    this.#completedFrame = undefined;
  }

  /** Appends to the incomplete frame and returns the position of the rest of the chunk. */
  #continuePartial(chunk: Buffer, onFrame: (frame: Buffer) => void): number {
    let position = 0;
    if (this.#bufferedBytes < lengthBytes) {
      position = Math.min(lengthBytes - this.#bufferedBytes, chunk.length);
      this.#buffer(chunk.subarray(0, position), lengthBytes);
      if (this.#bufferedBytes < lengthBytes) return position;
    }
    const frameSize = this.#frameSize(this.#partialFrame, 0);
    const end = Math.min(position + frameSize - this.#bufferedBytes, chunk.length);
    this.#buffer(chunk.subarray(position, end), frameSize);
    if (this.#bufferedBytes === frameSize) {
      const frame = this.#partialFrame.subarray(lengthBytes, frameSize);
      if (this.#pool !== undefined) this.#completedFrame = this.#partialFrame;
      this.#partialFrame = emptyBuffer;
      this.#bufferedBytes = 0;
      onFrame(frame);
    }
    return end;
  }

  /**
   * Buffers part of a frame of `frameSize` bytes. The buffer grows to four times the received size, which
   * limits the copying when it grows.
   */
  #buffer(bytes: Buffer, frameSize: number): void {
    const bufferedBytes = this.#bufferedBytes + bytes.length;
    if (bufferedBytes > this.#partialFrame.length) {
      const size = Math.min(4 * bufferedBytes, frameSize);
      this.#moveTo(this.#pool?.take(size) ?? Buffer.allocUnsafe(size));
    }
    const { buffer, byteOffset } = this.#partialFrame;
    const isInPlace = bytes.buffer === buffer && bytes.byteOffset === byteOffset + this.#bufferedBytes;
    if (!isInPlace) bytes.copy(this.#partialFrame, this.#bufferedBytes);
    this.#bufferedBytes = bufferedBytes;
  }

  #moveTo(larger: Buffer): void {
    this.#partialFrame.copy(larger, 0, 0, this.#bufferedBytes);
    this.#partialFrame = larger;
  }

  /** Returns the size of a frame, including its length prefix. */
  #frameSize(buffer: Buffer, position: number): number {
    const length = buffer.readInt32BE(position);
    if (length < 0 || length > this.#maxFrameBytes) {
      if (length >>> 16 === tlsHandshakePrefix) throw new ProtocolError(tlsHandshakeMessage);
      throw new ProtocolError(`frame size ${length} is outside the limit of ${this.#maxFrameBytes} bytes`);
    }
    return lengthBytes + length;
  }
}

export interface RequestHeader {
  readonly apiKey: number;
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly clientId: string | null;
}

/** The API fields that determine the header version. */
type ApiFlexibility = Pick<Api, 'key' | 'flexibleFrom'>;

const apiVersionsKey = 18;

export function requestHeaderVersion(api: ApiFlexibility, version: number): 1 | 2 {
  return version >= api.flexibleFrom ? 2 : 1;
}

/**
 * An ApiVersions response always uses header version 0, because the client does not know the broker's
 * versions yet (KIP-511).
 */
export function responseHeaderVersion(api: ApiFlexibility, version: number): 0 | 1 {
  return api.key !== apiVersionsKey && version >= api.flexibleFrom ? 1 : 0;
}

/**
 * Reads the header and leaves the reader at the body. Does not check the API version, because ApiVersions
 * must respond to unsupported versions.
 * @throws ProtocolError if the header is malformed or `findApi` does not know the API key
 */
export function decodeRequestHeader(
  reader: Reader,
  findApi: (key: number) => ApiFlexibility | undefined,
): RequestHeader {
  const lookahead = reader.clone();
  const apiKey = lookahead.int16();
  const apiVersion = lookahead.int16();
  const api = findApi(apiKey);
  if (api === undefined) throw new ProtocolError(`unknown API key ${apiKey}`);
  const { correlationId, clientId } = requestHeader.read(requestHeaderVersion(api, apiVersion), reader);
  return { apiKey, apiVersion, correlationId, clientId };
}

export function decodeResponseHeader(
  reader: Reader,
  api: ApiFlexibility,
  version: number,
): Decoded<typeof responseHeader> {
  return responseHeader.read(responseHeaderVersion(api, version), reader);
}

/** Encodes a request frame with its length prefix. */
export function encodeRequestFrame<A extends Api>(
  api: A,
  version: number,
  header: Pick<RequestHeader, 'correlationId' | 'clientId'>,
  body: Encodable<A['request']>,
): readonly Buffer[] {
  return frame((writer) => {
    const { correlationId, clientId } = header;
    const fullHeader = { requestApiKey: api.key, requestApiVersion: version, correlationId, clientId };
    requestHeader.write(requestHeaderVersion(api, version), writer, fullHeader);
    api.request.write(version, writer, body);
  });
}

/** Encodes a response frame with its length prefix. Large record buffers are referenced, not copied. */
export function encodeResponseFrame<A extends Api>(
  api: A,
  version: number,
  correlationId: number,
  body: Encodable<A['response']>,
): readonly Buffer[] {
  return frame((writer) => {
    responseHeader.write(responseHeaderVersion(api, version), writer, { correlationId });
    api.response.write(version, writer, body);
  });
}

function frame(writeContent: (writer: Writer) => void): readonly Buffer[] {
  const writer = new Writer();
  writer.int32(0);
  writeContent(writer);
  const parts = writer.finish();
  parts[0]?.writeInt32BE(writer.length - lengthBytes);
  return parts;
}
