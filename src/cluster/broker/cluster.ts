/**
 * The whole cluster as one state machine: the nodes and the network between them. The host (the server or a
 * simulator) passes in bytes and the current time, and gets back bytes and the next deadline. This code never
 * waits, reads a clock or generates its own randomness.
 */

import { assert } from './assert.ts';
import { Broker } from './broker.ts';
import { type ClusterNode, createStoppedNode } from './clusterNode.ts';
import type { ClusterOptions } from './clusterOptions.ts';
import { type ConnectedClient, Connection, type ConnectionHost } from './connection.ts';
import type { MetadataImage } from './controller/metadataImage.ts';
import { createPeers } from './createPeers.ts';
import { Disk } from './disk.ts';
import { clientHandlers } from './handlers/table.ts';
import { ClientHold } from './hold/clientHold.ts';
import { ClusterLimit } from './limit/clusterLimit.ts';
import { StoredTopics } from './limit/storedTopics.ts';
import { LogMemory } from './log/logMemory.ts';
import { MessageReset } from './messageReset.ts';
import { randomUuid } from './randomUuid.ts';
import { RequestFaults } from './requestFaults.ts';
import { createAuthenticator } from './sasl/createAuthenticator.ts';
import { settleLeaders } from './settleLeaders.ts';
import { earlierOf, Timers } from './timers.ts';

export type NodeState = 'running' | 'stopping' | 'stopped' | 'killed';

/** The callbacks through which a connection writes to and closes the client's socket. */
export type ClientLink = Pick<ConnectionHost, 'write' | 'isCongested' | 'close' | 'drained'>;

const noLimits = { memoryLimitBytes: Number.POSITIVE_INFINITY, overflow: undefined };
const localClient: ConnectedClient = { host: '/127.0.0.1' };

/**
 * If `advanceTo` is called late, at most this many milliseconds of the delay count toward timeouts. All
 * deadlines are postponed by the rest of the delay (see `Timers.skip`).
 */
const maxCatchUpMs = 500;

/**
 * The maximum number of steps in one call of `leap`. With this limit, a leap of one week has steps of five
 * minutes, which is Kafka's retention check interval.
 */
const maxLeapSteps = 2_000;

export class Cluster {
  readonly clusterId: string;
  /** Exposed for the host's status report. */
  readonly limit: ClusterLimit;
  readonly memory: LogMemory;
  readonly hold: ClientHold;
  readonly #messageReset = new MessageReset();
  readonly #options: ClusterOptions;
  readonly #nodes: ReadonlyMap<number, ClusterNode>;
  /**
   * The timers for the timeouts of requests between nodes. Each node has separate timers for its own
   * deadlines.
   */
  readonly #timers: Timers;
  #now: number;
  #imageAtLastTakeDown: MetadataImage | undefined;
  /** Callbacks of connections that are ready to process their next request. */
  #deferred: (() => void)[] = [];
  /** Called when a controlled shutdown has finished. */
  onNodeStopped: (nodeId: number) => void = () => {};

  constructor(options: ClusterOptions) {
    this.#options = options;
    this.#now = options.now;
    this.#timers = new Timers(options.now);
    this.hold = new ClientHold(this.#timers, (event) => options.observer?.clientHeld?.(event));
    this.clusterId = options.clusterId ?? randomUuid(options.random);
    const { compression, random, memory = new LogMemory(), limits = noLimits } = options;
    this.memory = memory;
    const topics = new StoredTopics(() => this.#nodes.values());
    const nodeCount = options.endpoints.length;
    const clocks = { now: () => this.#now, processingClockMs: options.processingClockMs };
    this.limit = new ClusterLimit(limits, { memory, topics, nodeCount, ...clocks });
    this.#nodes = new Map(
      options.endpoints.map((endpoint, index) => {
        const id = index + 1;
        const disk = new Disk({ compression, memory, random, overflow: limits.overflow });
        return [id, createStoppedNode({ id, endpoint, disk, faults: new RequestFaults(options.random) })];
      }),
    );
  }

  get nodeIds(): readonly number[] {
    return [...this.#nodes.keys()];
  }

  get runningBrokers(): readonly Broker[] {
    return [...this.#nodes.values()].flatMap(({ broker }) => broker ?? []);
  }

  /** The newest committed metadata that any node has applied, even if that node is now down. */
  get newestImage(): MetadataImage | undefined {
    let newest = this.#imageAtLastTakeDown;
    for (const { image } of this.runningBrokers) if (image.offset >= (newest?.offset ?? -1)) newest = image;
    return newest;
  }

  nodeState(id: number): NodeState {
    return this.#node(id).state;
  }

  /** Returns the running broker of a node. Only for invariant checkers and for the host to read. */
  broker(id: number): Broker | undefined {
    return this.#node(id).broker;
  }

  /** Returns the disk of a node. Only for invariant checkers and the host. */
  disk(id: number): Disk {
    return this.#node(id).disk;
  }

  /** Returns the faults that are injected into a node's client requests. */
  faults(id: number): RequestFaults {
    return this.#node(id).faults;
  }

  /** Returns the total number of client requests that a node has received. */
  requestCount(id: number): number {
    return this.#node(id).requestCount;
  }

  /**
   * True if every running node is unfenced and registered with its current broker epoch. The metadata images
   * of all running nodes must show this.
   */
  get isReady(): boolean {
    const running = this.runningBrokers;
    return running.every(({ image }) =>
      running.every(
        ({ nodeId, brokerEpoch }) =>
          image.isActive(nodeId) && image.brokers.get(nodeId)?.epoch === brokerEpoch,
      ),
    );
  }

  /** True if a client is waiting for a response. */
  get hasPendingRequests(): boolean {
    const connections = [...this.#nodes.values()].flatMap((node) => [...node.connections]);
    return connections.some((connection) => connection.hasPendingRequests);
  }

  /** True during long background work, which a late `advanceTo` slows down (see `Timers.scheduleStep`). */
  get hasPendingSteps(): boolean {
    return this.runningBrokers.some(({ timers }) => timers.hasPendingSteps);
  }

  /** Opens a client connection to a node, which must be running. */
  connect(nodeId: number, link: ClientLink, client: ConnectedClient = localClient): Connection {
    const node = this.#node(nodeId);
    assert(node.broker !== undefined, `node ${nodeId} is not running`);
    const host: ConnectionHost = {
      handlers: clientHandlers,
      broker: node.broker,
      maxRequestBytes: this.#options.configs.number('socket.request.max.bytes'),
      authenticator: createAuthenticator(this.#options, node.broker.image, client),
      processingClockMs: this.#options.processingClockMs,
      requestArrived: (request, isBackground) => {
        if (request.api !== 'EddyControl') node.requestCount += 1;
        return isBackground ? undefined : node.faults.take(request);
      },
      write: (parts, lease) => link.write(parts, lease),
      isCongested: () => link.isCongested?.() === true,
      defer: (run) => this.#deferred.push(run),
      close: (reason) => {
        node.connections.delete(connection);
        link.close(reason);
      },
      drained: () => link.drained(),
    };
    const connection = new Connection(host, client);
    node.connections.add(connection);
    this.hold.presence.onOpened(connection);
    return connection;
  }

  /**
   * Applies the connection rate quota. Returns how long to hold a new connection before closing it, or 0 to
   * accept it.
   */
  connectionWaitMs(nodeId: number, { host }: ConnectedClient): number {
    const { broker } = this.#node(nodeId);
    return broker?.quotaManager.recordConnection(host.replace('/', ''), this.#now) ?? 0;
  }

  /** Processes bytes received from a client. */
  receive(connection: Connection, chunk: Buffer): void {
    connection.receive(chunk);
    this.#runUntilIdle();
  }

  /** Cleans up after a connection has closed. */
  disconnect(nodeId: number, connection: Connection, isClosedByClient = true): void {
    connection.close(isClosedByClient);
    this.#node(nodeId).connections.delete(connection);
    this.#runUntilIdle();
  }

  /**
   * Starts all nodes. They have no leader to wait for, so the node with the longest metadata log starts an
   * election immediately. If it loses, the election timeouts apply as usual.
   */
  start(): void {
    for (const id of this.nodeIds) this.startNode(id);
    const quorumNodes = [...this.#nodes.values()].flatMap(({ broker }) => broker?.quorum ?? []);
    quorumNodes.sort((a, b) => b.logEndOffset - a.logEndOffset)[0]?.startElection();
    this.#runUntilIdle();
  }

  /**
   * Calls `done` when the brokers are ready and the leaders have stopped moving (see `settleLeaders.ts`).
   * Call it after `start`, and serve no clients in the meantime.
   */
  settle(done: (isSettled: boolean) => void): void {
    settleLeaders(this, this.#timers, (isSettled) => {
      // The last measurement can precede the opening of the disks.
      this.limit.measure();
      done(isSettled);
    });
    this.#runUntilIdle();
  }

  /** Starts the time in which restored group members can reconnect. Call it when clients are first served. */
  trackRestoredMembers(): void {
    for (const { groups } of this.runningBrokers)
      for (const shard of groups.shards()) shard.fastRejoin?.trackRestoredMembers();
  }

  startNode(id: number): void {
    const node = this.#node(id);
    if (node.broker !== undefined) return;
    node.state = 'running';
    node.disk = this.#options.openDisk?.(id) ?? node.disk;
    node.broker = new Broker({
      nodeId: id,
      voters: this.nodeIds,
      clusterId: this.clusterId,
      endpoint: node.endpoint,
      listeners: this.#options.describeListeners?.(id),
      configs: this.#options.configs,
      disk: node.disk,
      restoredAtMs: this.#options.restoredAtMs,
      peers: createPeers(node, {
        options: this.#options,
        timers: this.#timers,
        now: () => this.#now,
        getNode: (nodeId) => this.#node(nodeId),
      }),
      limit: this.limit,
      hold: this.hold,
      messageReset: this.#messageReset,
      createTopicPolicy: this.#options.createTopicPolicy ?? (() => undefined),
      authorizer: this.#options.authorizer,
      scramHashes: this.#options.scramHashes,
      now: this.#now,
      random: this.#options.random,
      newUuid: () => randomUuid(this.#options.random),
      observer: this.#options.observer ?? {},
      controlHandler: this.#options.controlHandler,
    });
    node.broker.start();
    this.#runUntilIdle();
  }

  /**
   * Starts a controlled shutdown, which moves leaderships first. `onNodeStopped` is called when it has
   * finished.
   */
  stopNode(id: number): void {
    const node = this.#node(id);
    const { broker } = node;
    if (broker === undefined || node.state === 'stopping') return;
    node.state = 'stopping';
    broker.shutdown(() => {
      if (node.broker !== broker) return;
      this.#takeDown(node, 'stopped');
      this.onNodeStopped(id);
    });
    this.#runUntilIdle();
  }

  /** Simulates a crash. Connections are closed, and all state that is not on the disk is lost. */
  killNode(id: number): void {
    const node = this.#node(id);
    if (node.broker === undefined) return;
    this.#takeDown(node, 'killed');
    this.#runUntilIdle();
  }

  /** Removes the messages of all topics except Kafka's internal topics and `retainedTopics`. */
  resetMessages(retainedTopics: readonly string[] = []): void {
    this.#messageReset.run([...this.#nodes.values()], retainedTopics);
    this.limit.onMessagesRemoved();
    this.#runUntilIdle();
  }

  /**
   * Stops all running nodes immediately and closes their disks cleanly. Called when the process exits
   * normally.
   */
  close(): void {
    const running = [...this.#nodes.values()].filter(({ broker }) => broker !== undefined);
    for (const node of running) {
      node.broker?.saveShutdownState();
      this.#takeDown(node, 'stopped');
    }
    // Each clean shutdown marker flushes all earlier writes. Derived files need no flush, so they come last.
    Disk.closeAll(running.map(({ disk }) => disk));
  }

  /**
   * Runs all timers and message deliveries that are due by `now`, each at its scheduled time. The call can be
   * very late if the machine slept, the thread was blocked or the clock was changed. No heartbeats can be
   * sent during such a gap. All deadlines are therefore postponed, so that no broker, leader or group member
   * times out.
   */
  advanceTo(now: number): void {
    const dueAtMs = Math.max(this.#now, this.nextDeadline() ?? now);
    this.#skip(now - dueAtMs - maxCatchUpMs);
    for (const { broker } of this.#nodes.values()) broker?.timers.beginCatchUp(now);
    for (let next = this.nextDeadline(); next !== undefined && next < now; next = this.nextDeadline()) {
      this.#now = Math.max(this.#now, Math.ceil(next));
      this.#runUntilIdle();
    }
    this.#now = Math.max(this.#now, now);
    this.#runUntilIdle();
    // Keeps the reported state current while no write arrives.
    if (this.limit.update()) this.#runUntilIdle();
  }

  /**
   * Moves the clock forward by `ms`, so that client sessions, transactions and stored data can expire. Each
   * expiration runs at its scheduled time, or at most one step late. The skipped time does not count toward
   * timeouts between nodes.
   */
  leap(ms: number): void {
    const end = this.#now + ms;
    const minStepMs = Math.ceil(ms / maxLeapSteps);
    while (this.#now < end) {
      const expiries = [...this.#nodes.values()].map(({ broker }) => broker?.timers.nextExpiry() ?? end);
      const next = Math.min(end, Math.max(Math.ceil(Math.min(...expiries)), this.#now + minStepMs));
      const stepMs = next - this.#now;
      this.#now = next;
      this.#timers.leap(stepMs);
      for (const { broker } of this.#nodes.values()) broker?.timers.leap(stepMs);
      this.#runUntilIdle();
    }
  }

  #skip(ms: number): void {
    if (ms <= 0) return;
    this.#now += ms;
    this.#timers.skip(ms);
    for (const { broker } of this.#nodes.values()) broker?.timers.skip(ms);
  }

  /**
   * Returns when the host must next call `advanceTo`, in milliseconds since the epoch, or undefined if
   * nothing is scheduled.
   * @param routineDelayMs the time that heartbeats and empty fetches between nodes may wait for that call
   */
  nextDeadline(routineDelayMs = 0): number | undefined {
    let deadline = earlierOf(this.#timers.nextDeadline(), this.#options.network.nextDeliveryAt());
    for (const { broker } of this.#nodes.values())
      deadline = earlierOf(deadline, broker?.timers.nextWakeUp(routineDelayMs));
    return deadline;
  }

  /** Delivers messages and runs timers until nothing more is due at the current time. */
  #runUntilIdle(): void {
    const { network } = this.#options;
    // Update the clocks first, so that a new message is handled at its arrival time and not at the time of
    // the last deadline.
    for (const node of this.#nodes.values()) node.broker?.timers.setTime(this.#now);
    do {
      network.advanceTo(this.#now);
      this.#timers.advanceTo(this.#now);
      for (const node of this.#nodes.values()) node.broker?.timers.advanceTo(this.#now);
      if (this.#deferred.length > 0) for (const run of this.#deferred.splice(0)) run();
    } while (
      this.#deferred.length > 0 ||
      (network.nextDeliveryAt() ?? Number.POSITIVE_INFINITY) <= this.#now
    );
  }

  #takeDown(node: ClusterNode, state: NodeState): void {
    this.#imageAtLastTakeDown = this.newestImage;
    node.broker?.kill();
    node.broker = undefined;
    node.state = state;
    for (const connection of node.connections) connection.close();
    node.connections.clear();
    for (const failRequest of node.pendingPeerRequests) failRequest();
    node.pendingPeerRequests.clear();
  }

  #node(id: number): ClusterNode {
    const node = this.#nodes.get(id);
    assert(node !== undefined, `there is no node ${id}`);
    return node;
  }
}
