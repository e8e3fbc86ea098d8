/**
 * The whole cluster as one state machine: nodes, the network between them, and time as an input. The host
 * hands in bytes and the hour, and gets bytes and the next deadline; nothing here waits, reads a clock or
 * draws a number of its own.
 */
import type { Api, Decoded } from '../protocol/schema.ts';
import { assert } from './assert.ts';
import { Broker } from './broker.ts';
import type { ClusterOptions } from './clusterOptions.ts';
import { type ConnectedClient, Connection, type ConnectionHost } from './connection.ts';
import type { Endpoint } from './controller/metadataImage.ts';
import { Disk } from './disk.ts';
import { RequestFaults } from './faults.ts';
import { clientHandlers } from './handlers/table.ts';
import { LogMemory } from './log/logMemory.ts';
import { MemoryLimit } from './memoryLimit.ts';
import { inMemoryCarrier, type Peers, type Reply } from './peers.ts';
import { randomUuid } from './randomUuid.ts';
import { Authenticator } from './sasl/authenticator.ts';
import type { QuotaClient } from './security/quotas.ts';
import { Timers } from './timers.ts';

export type NodeState = 'running' | 'stopping' | 'stopped' | 'killed';

/** What a client connection is given: how to answer, how to be cut off. */
export type ClientLink = Pick<ConnectionHost, 'write' | 'close' | 'drained'>;

const localClient: ConnectedClient = { host: '/127.0.0.1' };

/**
 * How late the host may be for all to be lived through, each deadline at its hour; what is more is skipped.
 */
const maxCatchUpMs = 500;

/** A leap over a week looks at what expires every five minutes, as often as Kafka looks at retention. */
const maxLeapSteps = 2_000;

interface Node {
  readonly id: number;
  readonly endpoint: Endpoint;
  disk: Disk;
  state: NodeState;
  broker: Broker | undefined;
  readonly connections: Set<Connection>;
  /** For each request of another node that it has not answered: tells that node that its connection broke. */
  readonly pendingPeerRequests: Set<() => void>;
  readonly faults: RequestFaults;
  /** Of clients, since the cluster is there. */
  requestCount: number;
}

export class Cluster {
  readonly clusterId: string;
  /** For the host's status. */
  readonly memoryLimit: MemoryLimit;
  readonly #options: ClusterOptions;
  readonly #nodes: ReadonlyMap<number, Node>;
  /** Time limits of requests between nodes; each node's own deadlines are the node's. */
  readonly #timers: Timers;
  #now: number;
  /** Connections whose next request may begin. */
  #deferred: (() => void)[] = [];
  /** Told when a node's state changed by itself: a controlled stop has ended. */
  onNodeStopped: (nodeId: number) => void = () => {};

  constructor(options: ClusterOptions) {
    this.#options = options;
    this.#now = options.now;
    this.#timers = new Timers(options.now);
    this.clusterId = options.clusterId ?? randomUuid(options.random);
    const { memory = new LogMemory() } = options;
    this.memoryLimit = new MemoryLimit({
      limitBytes: options.memoryLimitBytes ?? Number.POSITIVE_INFINITY,
      memory,
      nodes: () => this.#nodes.values(),
    });
    this.#nodes = new Map(
      options.endpoints.map((endpoint, index) => {
        const id = index + 1;
        const disk = new Disk({ compression: options.compression, memory, random: options.random });
        const initialState = {
          connections: new Set<Connection>(),
          unanswered: new Set<() => void>(),
          faults: new RequestFaults(),
          requests: 0,
        };
        return [id, { id, endpoint, disk, state: 'stopped', broker: undefined, ...initialState }];
      }),
    );
  }

  get nodeIds(): readonly number[] {
    return [...this.#nodes.keys()];
  }

  nodeState(id: number): NodeState {
    return this.#node(id).state;
  }

  /** The running broker of a node; for checkers and the host's status, not for clients. */
  broker(id: number): Broker | undefined {
    return this.#node(id).broker;
  }

  /** What a node has stored; for checkers and the host's status. */
  disk(id: number): Disk {
    return this.#node(id).disk;
  }

  /** What a node's clients suffer at the moment. */
  faults(id: number): RequestFaults {
    return this.#node(id).faults;
  }

  /** How many requests of clients a node has taken, ever. */
  requestCount(id: number): number {
    return this.#node(id).requestCount;
  }

  /** Whether every node that runs is registered since it started, unfenced, and knows it. */
  get isReady(): boolean {
    const running = [...this.#nodes.values()].flatMap(({ broker }) => broker ?? []);
    return running.every(({ image }) =>
      running.every(
        ({ nodeId, brokerEpoch }) =>
          image.isActive(nodeId) && image.brokers.get(nodeId)?.epoch === brokerEpoch,
      ),
    );
  }

  /** A client connects to a node, which must be running. */
  connect(nodeId: number, link: ClientLink, client: ConnectedClient = localClient): Connection {
    const node = this.#node(nodeId);
    assert(node.broker !== undefined, `node ${nodeId} is not running`);
    const host: ConnectionHost = {
      handlers: clientHandlers,
      broker: node.broker,
      maxRequestBytes: this.#options.configs.number('socket.request.max.bytes'),
      authenticator: this.#createAuthenticator(node.broker),
      processorMs: this.#options.processorMs,
      requestArrived: (api) => {
        node.requestCount += 1;
        return node.faults.take(api);
      },
      write: (parts) => link.write(parts),
      defer: (run) => this.#deferred.push(run),
      close: (reason) => {
        node.connections.delete(connection);
        link.close(reason);
      },
      drained: () => link.drained(),
    };
    const connection = new Connection(host, client);
    node.connections.add(connection);
    return connection;
  }

  /**
   * For how long a new connection from an address is not to be served, and then be closed; 0 when it may be.
   */
  connectionWaitMs(nodeId: number, { host }: ConnectedClient): number {
    const { broker } = this.#node(nodeId);
    return broker?.quotaManager.connects(host.replace('/', ''), this.#now) ?? 0;
  }

  #createAuthenticator({ image }: Broker): Authenticator | undefined {
    const { saslMechanisms = [], configs } = this.#options;
    if (saslMechanisms.length === 0) return undefined;
    return new Authenticator({
      mechanisms: saslMechanisms,
      maxReauthMs: configs.number('connections.max.reauth.ms'),
      stored: (user, mechanism) => image.scramUsers.find(user, mechanism),
    });
  }

  /** Bytes of a client. */
  receive(connection: Connection, chunk: Buffer): void {
    connection.receive(chunk);
    this.#runUntilIdle();
  }

  /** The client closed its connection. */
  disconnect(nodeId: number, connection: Connection): void {
    connection.close();
    this.#node(nodeId).connections.delete(connection);
    this.#runUntilIdle();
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
      configs: this.#options.configs,
      disk: node.disk,
      peers: this.#createPeers(node),
      memoryLimit: this.memoryLimit,
      createTopicPolicy: this.#options.createTopicPolicy ?? (() => undefined),
      authorizer: this.#options.authorizer,
      scramHashes: this.#options.scramHashes,
      now: this.#now,
      random: this.#options.random,
      newUuid: () => randomUuid(this.#options.random),
      observer: this.#options.observer ?? {},
    });
    node.broker.start();
    this.#runUntilIdle();
  }

  /** A controlled stop: leaders move first. `onNodeStopped` tells when it has ended. */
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

  /** A crash: connections are cut, and what was only in memory is gone. */
  killNode(id: number): void {
    const node = this.#node(id);
    if (node.broker === undefined) return;
    this.#takeDown(node, 'killed');
    this.#runUntilIdle();
  }

  /** The process ends as it should: every node that runs stops at once, and leaves its disk in order. */
  close(): void {
    for (const node of this.#nodes.values()) {
      if (node.broker === undefined) continue;
      node.broker.leaveInOrder();
      this.#takeDown(node, 'stopped');
      node.disk.close();
    }
  }

  /**
   * Time passes: everything due by `now` happens, each thing at its hour. A machine that slept, a thread that
   * was held up or a clock that was set makes it late; nobody could speak then, so that silence says nothing:
   * most of it counts for no deadline, and no broker, leader or group member is taken for dead.
   */
  advanceTo(now: number): void {
    const due = Math.max(this.#now, this.nextDeadline() ?? now);
    this.#skip(now - due - maxCatchUpMs);
    for (let next = this.nextDeadline(); next !== undefined && next < now; next = this.nextDeadline()) {
      this.#now = Math.max(this.#now, Math.ceil(next));
      this.#runUntilIdle();
    }
    this.#now = Math.max(this.#now, now);
    this.#runUntilIdle();
  }

  /**
   * It is `ms` later at once for whatever expires, each thing at its hour, but for a small part of the whole:
   * sessions of clients, transactions, stored data. Nodes do not notice, and hold no silence against each
   * other.
   */
  leap(ms: number): void {
    const end = this.#now + ms;
    const minStepMs = Math.ceil(ms / maxLeapSteps);
    while (this.#now < end) {
      const expiries = [...this.#nodes.values()].map(({ broker }) => broker?.timers.nextExpiry() ?? end);
      const next = Math.min(end, Math.max(Math.ceil(Math.min(...expiries)), this.#now + minStepMs));
      const step = next - this.#now;
      this.#now = next;
      this.#timers.leap(step);
      for (const { broker } of this.#nodes.values()) broker?.timers.leap(step);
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
   * When the host must call `advanceTo` next, in milliseconds since the epoch; undefined when nothing is due
   * ever.
   */
  nextDeadline(): number | undefined {
    const deadlines = [this.#timers.nextDeadline(), this.#options.network.nextArrival()];
    for (const node of this.#nodes.values()) deadlines.push(node.broker?.timers.nextDeadline());
    const scheduled = deadlines.filter((deadline) => deadline !== undefined);
    return scheduled.length === 0 ? undefined : Math.min(...scheduled);
  }

  /** Lets messages arrive and deadlines pass until nothing more is due now. */
  #runUntilIdle(): void {
    const { network } = this.#options;
    // A message that has just arrived is answered at the hour of its arrival, not at that of the last
    // deadline.
    for (const node of this.#nodes.values()) node.broker?.timers.setTime(this.#now);
    do {
      network.advanceTo(this.#now);
      this.#timers.advanceTo(this.#now);
      for (const node of this.#nodes.values()) node.broker?.timers.advanceTo(this.#now);
      for (const run of this.#deferred.splice(0)) run();
    } while (this.#deferred.length > 0 || (network.nextArrival() ?? Number.POSITIVE_INFINITY) <= this.#now);
  }

  #takeDown(node: Node, state: NodeState): void {
    node.broker?.kill();
    node.broker = undefined;
    node.state = state;
    for (const connection of node.connections) connection.close();
    node.connections.clear();
    for (const failRequest of node.pendingPeerRequests) failRequest();
    node.pendingPeerRequests.clear();
  }

  #createPeers(from: Node): Peers {
    const { network, carrier = inMemoryCarrier } = this.#options;
    return {
      send: <A extends Api>(
        to: number,
        api: A,
        version: number,
        body: Decoded<A['request']>,
        timeoutMs: number,
        reply: Reply<A>,
        client?: QuotaClient,
      ): void => {
        const sender = from.broker;
        let isComplete = false;
        const complete: Reply<A> = (response) => {
          if (isComplete) return;
          isComplete = true;
          timer.cancel();
          // An answer for a broker that has died since belongs to nobody.
          if (from.broker === sender) reply(response);
        };
        const timer = this.#timers.schedule(this.#now + timeoutMs, () => complete(undefined));
        const sent = carrier.request(api, version, body);
        const send: Reply<A> = (response) => {
          const received = response === undefined ? undefined : carrier.response(api, version, response);
          network.deliver(to, from.id, () => complete(received));
        };
        network.deliver(from.id, to, () => {
          const { broker, pendingPeerRequests } = this.#node(to);
          const failRequest = (): void => send(undefined);
          if (broker === undefined) {
            failRequest();
            return;
          }
          pendingPeerRequests.add(failRequest);
          const respond: Reply<A> = (response) => {
            if (pendingPeerRequests.delete(failRequest)) send(response);
          };
          broker.receive(api, version, sent, respond, client);
        });
      },
    };
  }

  #node(id: number): Node {
    const node = this.#nodes.get(id);
    assert(node !== undefined, `there is no node ${id}`);
    return node;
  }
}
