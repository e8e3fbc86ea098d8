/**
 * The protocol layer of all simulated clients. It encodes requests in API versions chosen by the seed, uses
 * one connection per node, and matches responses by correlation ID. It does not interpret them.
 */
import type { Timer } from '../../../src/cluster/broker/timers.ts';
import { Reader } from '../../../src/formats/protocol/bytes.ts';
import {
  decodeResponseHeader,
  encodeRequestFrame,
  FrameReader,
} from '../../../src/formats/protocol/frames.ts';
import { fetchApi } from '../../../src/formats/protocol/messages/fetch.ts';
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { offsetFetchApi } from '../../../src/formats/protocol/messages/offsetFetch.ts';
import { produceApi } from '../../../src/formats/protocol/messages/produce.ts';
import type { Api, Decoded, Encodable } from '../../../src/formats/protocol/schema.ts';
import { SafetyViolation } from '../checkers/safetyViolation.ts';
import type { ClientNetwork, ClientSocket } from './clientNetwork.ts';

type ResponseHandler = (reader: Reader | undefined, correlationId: number) => void;

interface NodeConnection {
  readonly socket: ClientSocket;
  readonly waiting: {
    readonly correlationId: number;
    readonly onResponse: ResponseHandler;
    readonly timer: Timer;
  }[];
}

const versionPolicies = ['old', 'mixed', 'new'] as const;
const firstVersionWithIds: ReadonlyMap<number, number> = new Map([
  [produceApi.key, 13],
  [fetchApi.key, 13],
  [metadataApi.key, 10],
  [offsetCommitApi.key, 10],
  [offsetFetchApi.key, 10],
]);

export class WireClient {
  readonly name: string;
  readonly #network: ClientNetwork;
  readonly #connections = new Map<number, NodeConnection>();
  readonly #versions: Map<number, number>;
  readonly #versionPolicy: 'old' | 'mixed' | 'new';
  #correlationId = 0;
  #closed = false;
  /** The group of the last request that had one. */
  #groupId: string | undefined;

  /** @param versions Fixed API versions, by API key. The seed chooses the others. */
  constructor(network: ClientNetwork, name: string, versions: ReadonlyMap<number, number> = new Map()) {
    this.#network = network;
    this.name = name;
    this.#versions = new Map(versions);
    this.#versionPolicy =
      versionPolicies[Math.floor(network.options.random() * versionPolicies.length)] ?? 'new';
  }

  /**
   * Returns the version that this client uses for an API. A third of the clients use the latest, and the
   * others a random one.
   */
  version(api: Api): number {
    const chosen = this.#versions.get(api.key);
    if (chosen !== undefined) return chosen;
    const version = this.#chooseVersion(api);
    this.#versions.set(api.key, version);
    return version;
  }

  /**
   * Sends a request. Calls `reply` once, asynchronously, and never after `close`. The response is undefined
   * if the node is down, the connection breaks or the request times out. A timeout also closes the
   * connection.
   */
  request<A extends Api>(
    nodeId: number,
    api: A,
    body: Encodable<A['request']>,
    timeoutMs: number,
    reply: (response: Decoded<A['response']> | undefined) => void,
  ): void {
    const { timers } = this.#network.options;
    this.#groupId = (body as { readonly groupId?: string }).groupId ?? this.#groupId;
    const connection = this.#connections.get(nodeId) ?? this.#connect(nodeId);
    if (connection === undefined) {
      timers.schedule(timers.now + 1, () => this.#unlessClosed(() => reply(undefined)));
      return;
    }
    const version = this.version(api);
    const correlationId = this.#correlationId++;
    const onResponse: ResponseHandler = (reader, receivedId) => {
      if (reader === undefined) {
        reply(undefined);
        return;
      }
      if (receivedId !== correlationId) {
        throw new SafetyViolation(
          `${this.name} expected correlation ID ${correlationId} but received ${receivedId}`,
        );
      }
      decodeResponseHeader(reader, api, version);
      reply(api.response.read(version, reader) as Decoded<A['response']>);
    };
    const since = timers.now;
    const timer = timers.schedule(since + timeoutMs, () => {
      this.#network.onRequestTimeout(`${api.name} of ${this.name} to ${nodeId}`, since);
      this.#reportClose('timeout');
      this.#disconnect(nodeId, connection);
    });
    connection.waiting.push({ correlationId, onResponse, timer });
    const header = { correlationId, clientId: this.name };
    connection.socket.send(encodeRequestFrame(api, version, header, body));
  }

  /** Closes all connections. No callbacks run afterwards. */
  close(): void {
    this.#closed = true;
    this.#reportClose('exit');
    for (const [nodeId, connection] of [...this.#connections]) {
      connection.socket.close();
      this.#failPending(nodeId, connection);
    }
  }

  /**
   * Chooses a version consistently with the client's support for topic IDs. An old client never uses them,
   * and a mixed client always gets them from Metadata.
   */
  #chooseVersion({ key, minVersion, maxVersion }: Api): number {
    if (this.#versionPolicy === 'new') return maxVersion;
    const firstWithIds = firstVersionWithIds.get(key) ?? Number.POSITIVE_INFINITY;
    const highest = this.#versionPolicy === 'old' ? Math.min(maxVersion, firstWithIds - 1) : maxVersion;
    const lowest = this.#versionPolicy === 'mixed' && key === metadataApi.key ? firstWithIds : minVersion;
    return lowest + Math.floor(this.#network.options.random() * (highest - lowest + 1));
  }

  #connect(nodeId: number): NodeConnection | undefined {
    const frames = new FrameReader(100 * 1024 * 1024);
    const waiting: NodeConnection['waiting'] = [];
    const socket = this.#network.open(nodeId, {
      received: (bytes) => frames.feed(bytes, (frame) => this.#handleFrame(waiting, frame)),
      closed: () => this.#failPending(nodeId, connection),
    });
    if (socket === undefined) return undefined;
    const connection: NodeConnection = { socket, waiting };
    this.#connections.set(nodeId, connection);
    return connection;
  }

  #handleFrame(waiting: NodeConnection['waiting'], frame: Buffer): void {
    const first = waiting.shift();
    if (first === undefined) throw new SafetyViolation(`${this.name} received a response without a request`);
    first.timer.cancel();
    first.onResponse(new Reader(frame), frame.readInt32BE(0));
  }

  #reportClose(cause: 'exit' | 'timeout'): void {
    if (this.#groupId !== undefined) this.#network.onGroupClientClosed(this.#groupId, this.name, cause);
  }

  #disconnect(nodeId: number, connection: NodeConnection): void {
    connection.socket.close();
    this.#failPending(nodeId, connection);
  }

  #failPending(nodeId: number, connection: NodeConnection): void {
    if (this.#connections.get(nodeId) === connection) this.#connections.delete(nodeId);
    for (const { onResponse, timer } of connection.waiting.splice(0)) {
      timer.cancel();
      this.#unlessClosed(() => onResponse(undefined, -1));
    }
  }

  #unlessClosed(run: () => void): void {
    if (!this.#closed) run();
  }
}
