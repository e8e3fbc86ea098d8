/**
 * Simulates client connections. Like TCP, they are ordered and lossless, but they can delay data, split it at
 * any byte, stall or break. Data always arrives asynchronously.
 */
import type { Cluster } from '../../../src/cluster/broker/cluster.ts';
import type { Connection } from '../../../src/cluster/broker/connection.ts';
import type { BufferLease } from '../../../src/cluster/broker/log/bufferLease.ts';
import type { Timers } from '../../../src/cluster/broker/timers.ts';
import { SafetyViolation } from '../checkers/safetyViolation.ts';

export interface ClientNetworkOptions {
  readonly cluster: Cluster;
  readonly timers: Timers;
  readonly random: () => number;
}

/** The events that a client receives from its connection. */
export interface SocketEvents {
  received(bytes: Buffer): void;
  /** Not called when the client closes the connection itself. */
  closed(): void;
}

export interface ClientSocket {
  send(parts: readonly Buffer[]): void;
  close(): void;
}

const maxDelayMs = 2;
/** Overwrites a chunk as soon as the host may reuse it, to expose code that still reads it. */
const poisonByte = 0xdb;

export class ClientNetwork {
  readonly options: ClientNetworkOptions;
  /**
   * Called when a request times out.
   * @param since The time at which the request was sent.
   */
  onRequestTimeout: (request: string, since: number) => void = () => {};
  /** Called when a client that has sent requests for a group closes a connection itself. */
  onGroupClientClosed: (groupId: string, clientId: string, cause: 'exit' | 'timeout') => void = () => {};
  readonly #sockets = new Set<Socket>();
  readonly #stalledUntil = new Map<number, number>();

  constructor(options: ClientNetworkOptions) {
    this.options = options;
  }

  /** Opens a connection, or returns undefined if the node is down. */
  open(nodeId: number, events: SocketEvents): ClientSocket | undefined {
    if (this.options.cluster.broker(nodeId) === undefined) return undefined;
    const socket = new Socket(this, nodeId, events, () => this.#sockets.delete(socket));
    this.#sockets.add(socket);
    return socket;
  }

  /** Closes all connections to a node, as the operating system does when a process exits. */
  disconnectNode(nodeId: number): void {
    for (const socket of [...this.#sockets]) if (socket.nodeId === nodeId) socket.break();
  }

  /** Breaks each connection to a node with the given probability. */
  breakSome(nodeId: number, probability: number): void {
    for (const socket of [...this.#sockets]) {
      if (socket.nodeId === nodeId && this.options.random() < probability) socket.break();
    }
  }

  /**
   * Stalls client connections to a node until the given time.
   * @param fraction The fraction of connections to stall, from 0 to 1.
   */
  stall(nodeId: number, until: number, fraction: number): void {
    if (fraction === 1) this.#stalledUntil.set(nodeId, until);
    else {
      for (const socket of this.#sockets) {
        if (socket.nodeId === nodeId && this.options.random() < fraction) socket.stalledUntil = until;
      }
    }
  }

  heal(): void {
    this.#stalledUntil.clear();
    for (const socket of this.#sockets) socket.stalledUntil = 0;
  }

  /** Returns the arrival time of data sent now. It is never before `previous`, which preserves the order. */
  deliveryTime(nodeId: number, previous: number): number {
    const { random, timers } = this.options;
    const delay = Math.floor(random() * (maxDelayMs + 1));
    return Math.max(previous, timers.now + delay, this.#stalledUntil.get(nodeId) ?? 0);
  }
}

class Socket implements ClientSocket {
  readonly nodeId: number;
  stalledUntil = 0;
  readonly #network: ClientNetwork;
  readonly #events: SocketEvents;
  readonly #unregister: () => void;
  readonly #connection: Connection;
  #open = true;
  #lastToNode = 0;
  #lastToClient = 0;

  constructor(network: ClientNetwork, nodeId: number, events: SocketEvents, unregister: () => void) {
    this.#network = network;
    this.nodeId = nodeId;
    this.#events = events;
    this.#unregister = unregister;
    this.#connection = network.options.cluster.connect(nodeId, {
      write: (parts, lease) => this.#sendToClient(parts, lease),
      close: (reason) => {
        throw new SafetyViolation(`node ${nodeId} closed a client connection: ${reason}`);
      },
      drained: () => {},
    });
  }

  send(parts: readonly Buffer[]): void {
    const { cluster, random, timers } = this.#network.options;
    const bytes = Buffer.concat(parts);
    const middle = random() < 0.1 ? Math.floor(random() * bytes.length) : bytes.length;
    for (const piece of [bytes.subarray(0, middle), bytes.subarray(middle)]) {
      if (piece.length === 0) continue;
      this.#lastToNode = this.#deliveryTime(this.#lastToNode);
      timers.schedule(this.#lastToNode, () => {
        if (!this.#open) return;
        const chunk = Buffer.from(piece);
        cluster.receive(this.#connection, chunk);
        chunk.fill(poisonByte);
      });
    }
  }

  close(isClosedByClient = true): void {
    if (!this.#open) return;
    this.#open = false;
    this.#unregister();
    const { cluster, timers } = this.#network.options;
    timers.schedule(timers.now, () => cluster.disconnect(this.nodeId, this.#connection, isClosedByClient));
  }

  /** Breaks the connection. The client notices after a short delay. */
  break(): void {
    if (!this.#open) return;
    this.close(false);
    const { timers } = this.#network.options;
    timers.schedule(this.#network.deliveryTime(this.nodeId, 0), () => this.#events.closed());
  }

  #deliveryTime(previous: number): number {
    return this.#network.deliveryTime(this.nodeId, Math.max(previous, this.stalledUntil));
  }

  /** Concatenates the parts only on arrival, to expose a broker that modifies them after the write. */
  #sendToClient(parts: readonly Buffer[], lease: BufferLease | undefined): void {
    const { timers } = this.#network.options;
    this.#lastToClient = this.#deliveryTime(this.#lastToClient);
    timers.schedule(this.#lastToClient, () => {
      if (this.#open) this.#events.received(Buffer.concat(parts));
      lease?.release();
    });
  }
}
