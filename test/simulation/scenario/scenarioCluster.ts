/**
 * The cluster of a scenario, in simulated time. Every message takes one millisecond, the timeouts are Kafka's
 * defaults, and a client can send requests to any node. All changes are recorded as events.
 */
import { Cluster } from '../../../src/cluster/broker/cluster.ts';
import type { ClientConnection } from '../../../src/cluster/broker/clusterObserver.ts';
import { BrokerConfigs } from '../../../src/cluster/broker/config/configs.ts';
import type { ProcessHold } from '../../../src/cluster/broker/hold/processHold.ts';
import type { Partition } from '../../../src/cluster/broker/replica/partition.ts';
import { Timers } from '../../../src/cluster/broker/timers.ts';
import type { Api, Decoded, Encodable } from '../../../src/formats/protocol/schema.ts';
import { ClusterInspector } from '../checkers/clusterInspector.ts';
import { LeadershipChecker } from '../checkers/leadershipChecker.ts';
import { ReplicaChecker } from '../checkers/replicaChecker.ts';
import { ReplicaWatcher } from '../checkers/replicaWatcher.ts';
import { ClientNetwork } from '../clients/clientNetwork.ts';
import { WireClient } from '../clients/wireClient.ts';
import { seededRandom } from '../seededRandom.ts';
import { serializingCarrier } from '../serializingCarrier.ts';
import { SimulatedDisks } from '../simulatedDisks.ts';
import { SimulatedNetwork } from '../simulatedNetwork.ts';
import { EventRecorder } from './eventRecorder.ts';

export const startMs = 1_700_000_000_000;
/** Longer than any single wait in a scenario. */
const waitTimeoutMs = 120_000;
const noEvents = { elected: () => {}, controller: () => {}, committed: () => {}, truncated: () => {} };
const fixedRandom = (): number => 0.999;

export interface ScenarioClusterOptions {
  readonly nodes: number;
  readonly configs: Readonly<Record<string, string>>;
  readonly seed: number;
  /**
   * Disables the checkers that forbid losing committed records, for scenarios such as an unclean election.
   */
  readonly unclean: boolean;
  /** The disk sync interval for scenarios with power cuts. If undefined, disks never lose data. */
  readonly syncIntervalMs: number | undefined;
  readonly memoryLimitBytes?: number;
}

export class ScenarioCluster {
  readonly cluster: Cluster;
  readonly inspector: ClusterInspector;
  readonly network: SimulatedNetwork;
  readonly clients: ClientNetwork;
  /** The connections that have sent a request. */
  readonly connections = new Set<ClientConnection>();
  readonly processHolds = new Map<string, ProcessHold>();
  readonly #timers = new Timers(startMs);
  readonly #disks: SimulatedDisks | undefined;
  readonly #recorder: EventRecorder;
  readonly #leadership: LeadershipChecker;
  readonly #watcher: ReplicaWatcher;
  readonly #client: WireClient;

  constructor(options: ScenarioClusterOptions) {
    const {
      nodes,
      configs,
      seed,
      unclean,
      syncIntervalMs,
      memoryLimitBytes = Number.POSITIVE_INFINITY,
    } = options;
    this.network = new SimulatedNetwork(startMs, fixedRandom);
    this.#resetNetworkConditions();
    if (syncIntervalMs !== undefined) this.#disks = this.#createDisks(nodes, syncIntervalMs);
    const disks = this.#disks;
    this.cluster = new Cluster({
      endpoints: Array.from({ length: nodes }, (_, index) => ({ host: '127.0.0.1', port: 9092 + index })),
      configs: new BrokerConfigs({ 'offsets.topic.num.partitions': '1', ...configs }),
      now: startMs,
      limits: { memoryLimitBytes },
      random: seededRandom(seed),
      network: this.network,
      messageSerializer: serializingCarrier,
      observer: {
        requestReceived: ({ connection }) => void this.connections.add(connection),
        clientHeld: ({ clientId, deadline, id }) =>
          this.note(`the ${deadline} timeout of ${clientId} in ${id} is held`),
        deadLetterDropped: (groupId, reason) => this.note(`${groupId} drops a dead letter. ${reason}`),
        groupEvent: (event) => {
          if (event.type === 'fastRejoin')
            this.note(`fast rejoin removes ${event.clientId}, ${Math.round(event.savedMs / 1000)} s early`);
        },
      },
      ...(disks === undefined ? {} : { memory: disks.memory, openDisk: (nodeId) => disks.open(nodeId) }),
    });
    this.clients = new ClientNetwork({ cluster: this.cluster, timers: this.#timers, random: fixedRandom });
    this.#client = new WireClient(this.clients, 'scenario');
    this.inspector = new ClusterInspector(this.cluster);
    this.#recorder = new EventRecorder(this.inspector, () => this.now);
    this.#leadership = new LeadershipChecker(this.inspector, noEvents);
    const checkers = unclean ? [] : [this.#leadership, new ReplicaChecker(this.inspector)];
    this.#watcher = new ReplicaWatcher(this.inspector, [...checkers, this.#recorder]);
    this.cluster.onNodeStopped = (nodeId) => {
      this.clients.disconnectNode(nodeId);
      this.#recorder.note(`${nodeId} has stopped`);
    };
    for (const nodeId of this.cluster.nodeIds) this.cluster.startNode(nodeId);
  }

  /** The milliseconds since the cluster started. */
  get now(): number {
    return this.#timers.now - startMs;
  }

  get controllerId(): number | undefined {
    return this.cluster.nodeIds.find((nodeId) => this.cluster.broker(nodeId)?.controller !== undefined);
  }

  /** Returns a node's replica, or undefined if the node is down. */
  replica(nodeId: number, topic: string, partition: number): Partition | undefined {
    const id = this.inspector.image?.topicsByName.get(topic)?.id ?? '';
    return this.cluster.broker(nodeId)?.replicas.find(id, partition);
  }

  /** Returns the events since the last call, one per line, with relative times. */
  takeEvents(): readonly string[] {
    return this.#recorder.drain();
  }

  /** Adds an event to the transcript. */
  note(event: string): void {
    this.#recorder.note(event);
  }

  advance(ms: number): void {
    this.#runUntil(this.#timers.now + ms, () => false);
  }

  sleep(ms: number): void {
    this.#timers.skip(ms);
    this.cluster.advanceTo(this.#timers.now);
  }

  leap(ms: number): void {
    this.cluster.leap(ms);
    this.#timers.skip(ms);
    // Let the nodes finish the work that the leap triggered.
    this.advance(1_000);
  }

  /**
   * Runs the cluster until `done` returns true.
   * @throws If that takes longer than `waitTimeoutMs`.
   */
  waitFor(description: string, done: () => boolean): void {
    this.#runUntil(this.#timers.now + waitTimeoutMs, done);
    if (!done()) throw new Error(`${description}: not within ${waitTimeoutMs / 1000} s`);
  }

  /**
   * Sends a request and runs the cluster until the response arrives. Returns undefined if the connection is
   * lost.
   */
  request<A extends Api>(
    nodeId: number,
    api: A,
    body: Encodable<A['request']>,
    timeoutMs = waitTimeoutMs / 2,
  ): Decoded<A['response']> | undefined {
    const [response] = this.requestAll(api, [{ nodeId, body }], timeoutMs);
    return response;
  }

  /** Sends a request without waiting. The response is recorded as an event. */
  requestInBackground<A extends Api>(
    nodeId: number,
    api: A,
    body: Encodable<A['request']>,
    format: (response: Decoded<A['response']> | undefined) => string,
  ): void {
    this.#client.request(nodeId, api, body, waitTimeoutMs / 2, (response) =>
      this.#recorder.note(format(response)),
    );
  }

  /** Sends requests concurrently and waits for all responses. Each named request has its own connection. */
  requestAll<A extends Api>(
    api: A,
    requests: readonly {
      readonly nodeId: number;
      readonly body: Encodable<A['request']>;
      readonly name?: string;
    }[],
    timeoutMs = waitTimeoutMs / 2,
  ): readonly (Decoded<A['response']> | undefined)[] {
    const responses = new Map<number, Decoded<A['response']> | undefined>();
    const temporaryClients: WireClient[] = [];
    requests.forEach(({ nodeId, body, name }, index) => {
      const client = name === undefined ? this.#client : new WireClient(this.clients, name);
      if (name !== undefined) temporaryClients.push(client);
      client.request(nodeId, api, body, timeoutMs, (response) => responses.set(index, response));
    });
    this.waitFor('all responses', () => responses.size === requests.length);
    for (const client of temporaryClients) client.close();
    return requests.map((_, index) => responses.get(index));
  }

  kill(nodeId: number): void {
    this.cluster.killNode(nodeId);
    this.clients.disconnectNode(nodeId);
  }

  /** Runs the steps that the server runs between the start of all nodes and the first client request. */
  finishStartup(): void {
    let isDone = false;
    this.cluster.settle((isSettled) => {
      if (!isSettled) this.note('the leaders have not settled');
      isDone = true;
    });
    this.waitFor('the startup has finished', () => isDone);
    // A single node settles without a step of the simulation, so its events are not recorded yet.
    this.advance(0);
    this.cluster.trackRestoredMembers();
  }

  /** Stops all nodes at once, with a clean shutdown of their disks. */
  quit(): void {
    this.cluster.close();
    for (const nodeId of this.cluster.nodeIds) this.clients.disconnectNode(nodeId);
  }

  /**
   * Kills a node and discards all its unsynced data.
   * @throws If the cluster has no sync interval.
   */
  cutPower(nodeId: number): void {
    if (this.#disks === undefined)
      throw new Error('cut-power needs a sync interval, such as: cluster 3 syncs=20s');
    this.kill(nodeId);
    this.inspector.powerCuts.onPowerCut(nodeId);
    this.#disks.cutPower(nodeId);
  }

  /** Disconnects a node from the other nodes. Clients can still reach it. */
  isolate(nodeId: number): void {
    this.network.partition(this.cluster.nodeIds, [nodeId]);
  }

  heal(): void {
    this.network.heal();
    this.#resetNetworkConditions();
  }

  #createDisks(nodes: number, syncIntervalMs: number): SimulatedDisks {
    return new SimulatedDisks({
      nodes,
      now: () => this.#timers.now,
      random: () => 0,
      syncIntervalMs,
      reopened: (nodeId, before, after) => this.inspector.powerCuts.onReopened(nodeId, before, after),
    });
  }

  #resetNetworkConditions(): void {
    this.network.conditions = { loss: 0, maxDelay: 1, stray: 0 };
  }

  #runUntil(end: number, done: () => boolean): void {
    while (!done()) {
      const next = Math.min(this.cluster.nextDeadline() ?? end, this.#timers.nextDeadline() ?? end, end);
      const now = Math.max(this.#timers.now, Math.ceil(next));
      this.cluster.advanceTo(now);
      this.#timers.advanceTo(now);
      this.#leadership.poll();
      this.#watcher.poll();
      this.#recorder.poll();
      if (now >= end) return;
    }
  }
}
