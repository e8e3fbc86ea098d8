/**
 * A proxy for plaintext brokers on 127.0.0.1 that simulates a slow network and counts the traffic. It replaces
 * the brokers' addresses in responses, so any number of proxies can serve one cluster.
 */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { FrameReader } from '../../../src/formats/protocol/frames.ts';
import { allApis } from '../../../src/formats/protocol/messages/all.ts';

const host = '127.0.0.1';
const lengthBytes = 4;
const maxFrameBytes = 256 * 1024 * 1024;
/** A limited link delivers a large frame in parts, so that it is slow but not silent. */
const limitedPartBytes = 16 * 1024;
const apiNames = new Map(allApis.map(({ key, name }) => [key, name]));
const apisWithAddresses = new Set(['Metadata', 'FindCoordinator', 'DescribeCluster']);

export interface NetworkLink {
  readonly roundTripMs: number;
  /** The bandwidth that all responses share. Unlimited by default. */
  readonly megabitsPerSecond?: number;
}

/** A request and its response. */
export interface Exchange {
  readonly api: string;
  /** The value of `performance.now()` when the client sent the request. */
  readonly atMs: number;
  /** The size of both frames. */
  bytes: number;
}

export interface TrafficCount {
  readonly requests: number;
  readonly bytes: number;
}

export class CountingProxy {
  readonly exchanges: Exchange[] = [];
  readonly #link: NetworkLink;
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();
  /** The proxy's port for each broker's port. */
  readonly #ports = new Map<number, number>();
  #linkBusyUntilMs = 0;

  /** @param brokers the addresses of all brokers, separated by commas */
  static async start(brokers: string, link: NetworkLink): Promise<CountingProxy> {
    const proxy = new CountingProxy(link);
    for (const address of brokers.split(',')) await proxy.#listen(Number(address.split(':')[1]));
    return proxy;
  }

  private constructor(link: NetworkLink) {
    this.#link = link;
  }

  get bootstrapServers(): string {
    return [...this.#ports.values()].map((port) => `${host}:${port}`).join(',');
  }

  /** Returns the requests that were sent in this period of `performance.now()`. */
  listExchanges(fromMs: number, untilMs = Number.POSITIVE_INFINITY): readonly Exchange[] {
    return this.exchanges.filter(({ atMs }) => atMs >= fromMs && atMs < untilMs);
  }

  close(): void {
    for (const server of this.#servers) server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  async #listen(brokerPort: number): Promise<void> {
    const server = createServer({ noDelay: true }, (client) => this.#forward(client, brokerPort));
    this.#servers.push(server);
    await once(server.listen(0, host), 'listening');
    this.#ports.set(brokerPort, (server.address() as AddressInfo).port);
  }

  #forward(client: Socket, brokerPort: number): void {
    const broker = connect({ host, port: brokerPort, noDelay: true });
    const toBroker = this.#createDelayedWriter(client, broker);
    const toClient = this.#createDelayedWriter(broker, client);
    // The TCP handshake takes one round trip.
    const connectedAtMs = performance.now() + this.#link.roundTripMs;
    const byCorrelationId = new Map<number, Exchange>();
    readFrames(client, (frame) => {
      const key = frame.readInt16BE(lengthBytes);
      const exchange = {
        api: apiNames.get(key) ?? `API ${key}`,
        atMs: performance.now(),
        bytes: frame.length,
      };
      this.exchanges.push(exchange);
      byCorrelationId.set(frame.readInt32BE(lengthBytes + 4), exchange);
      toBroker(frame, Math.max(exchange.atMs, connectedAtMs));
    });
    const send = (bytes: Buffer): void => {
      const partBytes = this.#link.megabitsPerSecond === undefined ? bytes.length : limitedPartBytes;
      for (let start = 0; start < bytes.length; start += partBytes) {
        const part = bytes.subarray(start, start + partBytes);
        toClient(part, this.#reserveLink(part.length));
      }
    };
    streamResponses(broker, (correlationId, sizeBytes) => {
      const exchange = byCorrelationId.get(correlationId);
      if (exchange === undefined) throw new Error(`No request has the correlation ID ${correlationId}.`);
      byCorrelationId.delete(correlationId);
      exchange.bytes += sizeBytes;
      if (!apisWithAddresses.has(exchange.api)) return send;
      const frame = Buffer.alloc(sizeBytes);
      let filledBytes = 0;
      return (part) => {
        filledBytes += part.copy(frame, filledBytes);
        if (filledBytes < sizeBytes) return;
        this.#replaceAddresses(frame);
        send(frame);
      };
    });
  }

  /** Returns a function that writes to `target` in order. The target ends after the source. */
  #createDelayedWriter(source: Socket, target: Socket): (data: Buffer, sentAtMs: number) => void {
    let written = Promise.resolve();
    this.#sockets.add(source);
    source.on('error', () => target.destroy());
    source.on('close', () => {
      this.#sockets.delete(source);
      void written.then(() => target.end());
    });
    return (data, sentAtMs) => {
      written = written.then(async () => {
        const delayMs = sentAtMs + this.#link.roundTripMs / 2 - performance.now();
        if (delayMs > 0 && target.writable) await sleep(delayMs);
        if (target.writable) target.write(data);
      });
    };
  }

  /** Returns the time at which the last of these bytes is sent. */
  #reserveLink(bytes: number): number {
    const bitsPerMs = (this.#link.megabitsPerSecond ?? Number.POSITIVE_INFINITY) * 1_000;
    this.#linkBusyUntilMs = Math.max(this.#linkBusyUntilMs, performance.now()) + (bytes * 8) / bitsPerMs;
    return this.#linkBusyUntilMs;
  }

  /** In every version of these responses, the port is an int32 directly after the host. */
  #replaceAddresses(frame: Buffer): void {
    for (let at = frame.indexOf(host); at >= 0; at = frame.indexOf(host, at + host.length)) {
      const port = this.#ports.get(frame.readInt32BE(at + host.length));
      if (port !== undefined) frame.writeInt32BE(port, at + host.length);
    }
  }
}

export function countTraffic(exchanges: readonly Exchange[]): TrafficCount {
  return { requests: exchanges.length, bytes: exchanges.reduce((sum, { bytes }) => sum + bytes, 0) };
}

/** Lists the requests and kilobytes of each API, with the most bytes first. */
export function describeTrafficByApi(exchanges: readonly Exchange[]): string {
  return [...new Set(exchanges.map(({ api }) => api))]
    .map((api) => ({ api, ...countTraffic(exchanges.filter((exchange) => exchange.api === api)) }))
    .sort((a, b) => b.bytes - a.bytes)
    .map(({ api, requests, bytes }) => `${api} ${requests} (${Math.ceil(bytes / 1_000)} kB)`)
    .join(', ');
}

/**
 * Passes on the parts of each response as they arrive. Collecting a large response first would add to the delay.
 * @param onStart returns the receiver of the response's bytes, which include the length prefix
 */
function streamResponses(
  socket: Socket,
  onStart: (correlationId: number, sizeBytes: number) => (part: Buffer) => void,
): void {
  let unread: Buffer = Buffer.alloc(0);
  let missingBytes = 0;
  let receive: ((part: Buffer) => void) | undefined;
  socket.on('data', (chunk: Buffer) => {
    unread = unread.length === 0 ? chunk : Buffer.concat([unread, chunk]);
    while (unread.length > 0) {
      if (missingBytes === 0) {
        if (unread.length < lengthBytes + 4) return;
        missingBytes = lengthBytes + unread.readInt32BE(0);
        receive = onStart(unread.readInt32BE(lengthBytes), missingBytes);
      }
      const part = unread.subarray(0, missingBytes);
      unread = unread.subarray(part.length);
      missingBytes -= part.length;
      receive?.(part);
    }
  });
}

/** Passes a copy of each frame, with its length prefix. */
function readFrames(socket: Socket, onFrame: (frame: Buffer) => void): void {
  const frames = new FrameReader(maxFrameBytes);
  socket.on('data', (chunk: Buffer) =>
    frames.feed(chunk, (body) => {
      const frame = Buffer.concat([Buffer.alloc(lengthBytes), body]);
      frame.writeInt32BE(body.length);
      onFrame(frame);
    }),
  );
}
