/**
 * A TCP connection that sends and receives raw frames, so that a test can observe what a client library would
 * hide: versions, order, missing responses and disconnects. For every response, it checks the correlation ID
 * and that there are no trailing bytes.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { Reader } from '../../../src/formats/protocol/bytes.ts';
import {
  decodeResponseHeader,
  encodeRequestFrame,
  FrameReader,
} from '../../../src/formats/protocol/frames.ts';
import type { Api, Decoded, Encodable } from '../../../src/formats/protocol/schema.ts';
import { decodeResponse } from '../../apiCodecs.ts';
import { bootstrapServers } from '../cluster.ts';
import { DeadlineError, withDeadline } from '../deadline.ts';
import type { CleanUp } from '../support.ts';

const maxFrameBytes = 100 * 1024 * 1024;
const responseTimeoutMs = 15_000;
const connectTimeoutMs = 15_000;
const closeTimeoutMs = 60_000;

/** The fields that ApiVersions requires from version 3 on. */
export const software = { clientSoftwareName: 'conformance', clientSoftwareVersion: '1.0' };

/** See `RawConnection.substituteInt64`. */
export const int64Placeholder = 0x1a2b_3c4d_5e6f;

function replacePlaceholders(frame: Buffer, value: bigint): void {
  const placeholder = Buffer.alloc(8);
  placeholder.writeBigInt64BE(BigInt(int64Placeholder));
  for (let index = frame.indexOf(placeholder); index >= 0; index = frame.indexOf(placeholder, index + 8))
    frame.writeBigInt64BE(value, index);
}

/** Connects to the broker at the given index of the bootstrap list, which is sorted by node ID. */
export async function connectRaw(clean: CleanUp, broker = 0): Promise<RawConnection> {
  const address = bootstrapServers()[broker];
  assert.ok(address !== undefined, `no broker ${broker}`);
  return connectTo(clean, address);
}

/** @param address `host:port` */
export async function connectTo(clean: CleanUp, address: string): Promise<RawConnection> {
  const [host, port] = address.split(':');
  const socket = connect({ host: host ?? '', port: Number(port), noDelay: true });
  try {
    await withDeadline(`a connection to ${address}`, once(socket, 'connect'), connectTimeoutMs);
  } catch (error) {
    socket.destroy();
    throw error;
  }
  clean.defer(async () => socket.destroy());
  return new RawConnection(socket);
}

/** Awaits the response to a request that has been sent. Responses must be awaited in request order. */
export type PendingResponse<A extends Api> = () => Promise<Decoded<A['response']>>;

export class RawConnection {
  readonly socket: Socket;
  readonly #address: string;
  readonly #closed: Promise<void>;
  readonly #frames: Buffer[] = [];
  #wake: (() => void) | undefined;
  #ended = false;
  #correlationId = 0;
  #substitute: bigint | undefined;

  constructor(socket: Socket) {
    this.socket = socket;
    this.#address = `${socket.remoteAddress}:${socket.remotePort}`;
    const reader = new FrameReader(maxFrameBytes);
    socket.on('data', (chunk: Buffer) => {
      reader.feed(chunk, (frame) => this.#frames.push(Buffer.from(frame)));
      this.#wake?.();
    });
    socket.on('error', () => undefined);
    this.#closed = new Promise((resolve) => {
      socket.once('close', () => {
        this.#ended = true;
        this.#wake?.();
        resolve();
      });
    });
  }

  /** Resolves when the broker has closed or reset the connection. The deadline starts with each access. */
  get closed(): Promise<void> {
    return withDeadline(`the end of the connection to ${this.#address}`, this.#closed, closeTimeoutMs);
  }

  /** Sends a request and waits for its response. */
  async request<A extends Api>(
    api: A,
    version: number,
    body: Encodable<A['request']>,
  ): Promise<Decoded<A['response']>> {
    return this.send(api, version, body)();
  }

  /** Sends a request without waiting. Call the returned function to read the next response. */
  send<A extends Api>(api: A, version: number, body: Encodable<A['request']>): PendingResponse<A> {
    this.#correlationId += 1;
    const correlationId = this.#correlationId;
    const header = { correlationId, clientId: 'conformance' };
    const request = Buffer.concat(encodeRequestFrame(api, version, header, body));
    if (this.#substitute !== undefined) replacePlaceholders(request, this.#substitute);
    this.socket.write(request);
    return async () => {
      const frame = await this.nextFrame(`${api.name} v${version}`);
      const reader = new Reader(frame);
      assert.equal(decodeResponseHeader(reader, api, version).correlationId, correlationId);
      const response = decodeResponse(api, version, reader) as Decoded<A['response']>;
      assert.equal(reader.remaining, 0, `bytes follow the response of ${api.name} v${version}`);
      return response;
    };
  }

  /**
   * Makes all later requests contain `value` wherever their body has `int64Placeholder`. A number cannot
   * represent every 64-bit value.
   */
  substituteInt64(value: bigint): void {
    this.#substitute = value;
  }

  /** Writes raw bytes. */
  write(bytes: Buffer): void {
    this.socket.write(bytes);
  }

  /**
   * Returns the next frame without its length prefix.
   * @throws if the connection closes or no frame arrives in time
   */
  async nextFrame(description = 'a frame'): Promise<Buffer> {
    const deadline = Date.now() + responseTimeoutMs;
    for (;;) {
      const frame = this.#frames.shift();
      if (frame !== undefined) return frame;
      if (this.#ended) throw new Error(`the connection was closed before ${description} came`);
      const remainingMs = deadline - Date.now();
      if (remainingMs <= 0)
        throw new DeadlineError(`a response from ${this.#address} (${description})`, responseTimeoutMs);
      await this.#waitForData(remainingMs);
    }
  }

  /** The number of frames that have been received but not read. */
  get unreadFrameCount(): number {
    return this.#frames.length;
  }

  async #waitForData(timeoutMs: number): Promise<void> {
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, timeoutMs);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
    this.#wake = undefined;
  }
}
