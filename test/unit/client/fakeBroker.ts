/** A fake broker on a local port that serves only the APIs that a test provides. */

import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { Reader } from '../../../src/formats/protocol/bytes.ts';
import {
  decodeRequestHeader,
  encodeResponseFrame,
  FrameReader,
} from '../../../src/formats/protocol/frames.ts';
import { apiVersionsApi } from '../../../src/formats/protocol/messages/apiVersions.ts';
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import type { Api, Decoded, Encodable } from '../../../src/formats/protocol/schema.ts';

export interface ApiHandler {
  readonly api: Api;
  readonly maxVersion: number;
  respond(body: never, version: number): unknown;
}

/**
 * Creates a handler for an API up to `maxVersion`. If `respond` returns undefined, the broker sends no
 * response. If it throws, the broker closes the connection.
 */
export function handleApi<A extends Api>(
  api: A,
  maxVersion: number,
  respond: (body: Decoded<A['request']>, version: number) => Encodable<A['response']> | undefined,
): ApiHandler {
  return { api, maxVersion, respond };
}

export class FakeBroker {
  readonly #server: Server;
  readonly #apis: readonly ApiHandler[];
  readonly #sockets = new Set<Socket>();

  /** Starts a broker on a free port. By default, it leads the only partition of the topic `t`. */
  static async start(...apis: readonly ApiHandler[]): Promise<FakeBroker> {
    return await FakeBroker.startAt(0, ...apis);
  }

  /** Starts a broker on the given port, for example to replace a closed broker. */
  static async startAt(port: number, ...apis: readonly ApiHandler[]): Promise<FakeBroker> {
    const broker = new FakeBroker(apis);
    await once(broker.#server.listen(port, '127.0.0.1'), 'listening');
    return broker;
  }

  private constructor(apis: readonly ApiHandler[]) {
    this.#apis = [
      ...apis,
      handleApi(apiVersionsApi, 0, () => ({ errorCode: 0, apiKeys: this.#versions() })),
      handleApi(metadataApi, 7, () => this.metadata('t')),
    ];
    this.#server = createServer({ noDelay: true }, (socket) => {
      const frames = new FrameReader(1024 * 1024);
      this.#sockets.add(socket);
      socket.on('close', () => this.#sockets.delete(socket));
      socket.on('error', () => undefined);
      socket.on('data', (chunk: Buffer) =>
        frames.feed(chunk, (frame) => {
          try {
            socket.write(Buffer.concat(this.#handleRequest(frame)));
          } catch {
            socket.destroy();
          }
        }),
      );
    });
  }

  get address(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Closes the server and all its connections, as if the process had exited. */
  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Discards all further bytes of the open connections without closing them, as a NAT gateway does. */
  silenceConnections(): void {
    for (const socket of this.#sockets) socket.removeAllListeners('data');
  }

  #handleRequest(frame: Buffer): readonly Buffer[] {
    const reader = new Reader(frame);
    const find = (key: number) => this.#apis.find(({ api }) => api.key === key);
    const { apiKey, apiVersion, correlationId } = decodeRequestHeader(reader, (key) => find(key)?.api);
    const { api, respond } = find(apiKey) as ApiHandler;
    const response = respond(api.request.read(apiVersion, reader) as never, apiVersion);
    if (response === undefined) return [];
    return encodeResponseFrame(api, apiVersion, correlationId, response as never);
  }

  #versions() {
    const uniqueHandlers = this.#apis.filter(
      ({ api }, index) => this.#apis.findIndex((handler) => handler.api === api) === index,
    );
    return uniqueHandlers.map(({ api, maxVersion }) => ({
      apiKey: api.key,
      minVersion: api.minVersion,
      maxVersion,
    }));
  }

  /** Returns a Metadata response with one topic whose partitions this broker leads. */
  metadata(name: string, partitions = 1): Encodable<typeof metadataApi.response> {
    const { port } = this.#server.address() as AddressInfo;
    const partition = { errorCode: 0, leaderId: 1, replicaNodes: [1], isrNodes: [1], offlineReplicas: [] };
    return {
      brokers: [{ nodeId: 1, host: '127.0.0.1', port }],
      controllerId: 1,
      errorCode: 0,
      topics: [
        {
          errorCode: 0,
          name,
          topicId: '',
          partitions: Array.from({ length: partitions }, (_, partitionIndex) => ({
            ...partition,
            partitionIndex,
          })),
        },
      ],
    };
  }
}
