/**
 * Connects the cluster logic, which does no I/O, to the outside world: loopback sockets, the clock,
 * randomness, and one timer for the next deadline. This file contains no Kafka logic.
 */

import { Clock } from '../../base/time/clock.ts';
import { validateDelay, validateFault } from '../../formats/faults/faultValidation.ts';
import { Cluster } from '../broker/cluster.ts';
import { ClusterInspector } from '../broker/clusterInspector.ts';
import type { ClusterObserver } from '../broker/clusterObserver.ts';
import { FaultInjectingNetwork } from '../broker/faultInjectingNetwork.ts';
import type { HoldMode } from '../diagnosis/events.ts';
import { Alarm, idleIntervalMs } from './alarm.ts';
import type {
  BrokerAddress,
  Fault,
  NodeStatus,
  RegistryStatus,
  ServerOptions,
  UsageStatus,
} from './control.ts';
import { createMissingTopics } from './createMissingTopics.ts';
import { type ClusterEventLog, findActiveController } from './events/clusterEventLog.ts';
import { createEventLog, createObserver } from './events/createObserver.ts';
import { reportUsage } from './events/reportUsage.ts';
import { UsageMonitor } from './events/usageMonitor.ts';
import { HoldSelector } from './holdSelector.ts';
import { IdleCollector } from './idleCollector.ts';
import { ClusterMonitor } from './monitor/clusterMonitor.ts';
import { ClientSockets } from './network/clientSockets.ts';
import {
  closeListener,
  listClientIds,
  type NodeListener,
  openListeners,
  reopenListener,
} from './network/listener.ts';
import { loopbackHost } from './network/loopback.ts';
import { describeListeners, listLoopbackPorts } from './network/nodeRoutes.ts';
import { OwnMessages } from './ownMessages.ts';
import { parseClockAdvance } from './requests/duration.ts';
import { emptyUserTopics } from './requests/emptyUserTopics.ts';
import { serveControlRequest } from './requests/serveControlRequest.ts';
import type { ServerHost } from './serverHost.ts';
import {
  getNodeState,
  getNodeStatuses,
  getUsageStatus,
  isDisturbed,
  noRegistryReason,
  readyNodeIds,
} from './status.ts';
import { removeAbandonedFolders } from './storage/overflowFolder.ts';
import { createOverflowWriter, type OverflowWriter } from './storage/overflowWriter.ts';
import { Persistence } from './storage/persistence.ts';
import { type ExportedCluster, exportRunningCluster } from './storage/snapshotFile.ts';
import { toBrokerConfigs, toClusterOptions, toMonitorOptions } from './toClusterOptions.ts';

export class KafkaServer {
  readonly monitor: ClusterMonitor;
  readonly inspector: ClusterInspector;
  readonly ownMessages: OwnMessages;
  readonly holds: HoldSelector;
  readonly collector = new IdleCollector();
  readonly #host: ServerHost;
  readonly #clock = new Clock();
  readonly #network = new FaultInjectingNetwork(this.#clock.now());
  readonly #cluster: Cluster;
  readonly #eventLog: ClusterEventLog;
  readonly #persistence: Persistence | undefined;
  readonly #overflowWriter: OverflowWriter | undefined;
  readonly #cleanUp = removeAbandonedFolders();
  readonly #listeners: ReadonlyMap<number, NodeListener>;
  readonly #sockets: ClientSockets;
  /** The callbacks of controlled shutdowns in progress, by node ID. */
  readonly #stopCallbacks = new Map<number, (() => void)[]>();
  readonly #usageMonitor = new UsageMonitor();
  readonly #observer: ClusterObserver;
  readonly #alarm = new Alarm(this.#clock, {
    onDue: () => this.#run(() => {}),
    isBusy: () => this.#cluster.hasPendingRequests || this.#cluster.hasPendingSteps,
  });
  #closed = false;

  private constructor(
    serverHost: ServerHost,
    listeners: readonly NodeListener[],
    persistence: Persistence | undefined,
  ) {
    this.#host = serverHost;
    this.#eventLog = createEventLog(this, serverHost, () => this.#clock.now());
    this.#observer = createObserver(this, this.#eventLog, serverHost);
    this.#persistence = persistence;
    if (persistence === undefined)
      this.#overflowWriter = serverHost.disks?.writer ?? createOverflowWriter(serverHost);
    this.#listeners = new Map(listeners.map((listener) => [listener.nodeId, listener]));
    const configs = toBrokerConfigs(serverHost);
    this.#cluster = new Cluster({
      ...toClusterOptions(serverHost, listeners, persistence, this.#overflowWriter),
      describeListeners: (nodeId) => describeListeners(serverHost, this.#getListener(nodeId)),
      configs,
      now: this.#clock.now(),
      network: this.#network,
      observer: this.#observer,
      controlHandler: async (request, nodeId, respond) => {
        const response = await serveControlRequest(this, serverHost, request, nodeId);
        this.#run(() => respond(response));
      },
    });
    this.ownMessages = new OwnMessages(this.#cluster);
    this.holds = new HoldSelector({
      hold: this.#cluster.hold,
      run: (action) => this.#run(action),
      now: () => this.#clock.now(),
      emit: (activity) => this.monitor.onHoldChanged(activity),
    });
    this.inspector = new ClusterInspector(this.#cluster);
    this.monitor = new ClusterMonitor({
      inspector: this.inspector,
      ...toMonitorOptions(serverHost),
      now: () => this.#clock.now(),
      findPorts: (connection) => (serverHost.processLookup ? this.#sockets.findPorts(connection) : undefined),
      holds: this.holds,
      isBrokerDown: (brokerId) => this.#cluster.broker(brokerId) === undefined,
      isDisturbed: () => isDisturbed(this.nodes, this.schemaRegistry),
      log: (message) => serverHost.log(message),
    });
    this.#sockets = new ClientSockets({
      cluster: this.#cluster,
      persistence,
      listeners,
      hasConsumer: (connection) => this.monitor.groups.consumers.hasConsumer(connection),
      maxIdleMs: configs.number('connections.max.idle.ms'),
      run: (action) => this.#run(action),
      log: (message) => serverHost.log(message),
    });
    persistence?.setListener({
      onDrain: () => this.#sockets.resumeAll(),
      onError: (error) => {
        if (this.#closed) this.#host.log(`the last changes were not stored: ${error.message}`);
        else this.#fail(error);
      },
    });
    this.#cluster.onNodeStopped = (nodeId) => this.#onNodeDown(nodeId);
  }

  /**
   * Opens one port per node and starts the nodes. Resolves when every broker is ready and the leaders have
   * settled. Early connections wait until then. On failure, nothing stays open.
   * @param ports 0 selects a free port
   * @throws PortUnavailableError, StorageError if the directory is unusable, or RangeError if a topic is
   * rejected
   */
  static async start(
    ports: readonly number[],
    serverHost: ServerHost,
    topics: ServerOptions['topics'] = [],
  ): Promise<KafkaServer> {
    const { storage, memoryLimitBytes } = serverHost;
    const nodeIds = ports.map((_, index) => index + 1);
    const log: ServerHost['log'] = (message, loss) => serverHost.log(message, loss);
    const persistence = storage && (await Persistence.open(storage, nodeIds, log, memoryLimitBytes));
    const listeners = await openListeners(ports, serverHost).catch(async (error: unknown) => {
      await persistence?.abandon();
      await serverHost.disks?.writer?.close();
      throw error;
    });
    const server = new KafkaServer(serverHost, listeners, persistence);
    const isSettled = await new Promise<boolean>((resolve) => {
      server.#run(() => {
        server.#cluster.start();
        server.#cluster.settle(resolve);
      });
    });
    if (!isSettled) serverHost.log('some replicas are not in sync yet, so leaders can still move');
    serverHost.registry?.serve({
      cluster: server.#cluster,
      run: (action) => server.#run(action),
      written: () => persistence?.written(),
    });
    try {
      await server.createTopics(topics);
    } catch (error) {
      await server.close();
      throw error;
    }
    server.#run(() => server.#cluster.trackRestoredMembers());
    for (const listener of listeners) server.#sockets.serve(listener);
    return server;
  }

  get clusterId(): string {
    return this.#cluster.clusterId;
  }

  get schemaRegistry(): RegistryStatus | undefined {
    return this.#host.registry?.status;
  }

  get listening(): readonly BrokerAddress[] {
    return [...this.#listeners.values()].map(({ nodeId, port }) => ({ nodeId, host: loopbackHost, port }));
  }

  /** The loopback ports of the additional listeners, broker by broker. */
  get additionalPorts(): readonly number[] {
    return [...this.#listeners.values()].flatMap(listLoopbackPorts);
  }

  get nodes(): readonly NodeStatus[] {
    return getNodeStatuses(this.#cluster, this.#network, this.#listeners.values());
  }

  get isReady(): boolean {
    return this.#cluster.isReady;
  }

  get readyNodeIds(): readonly number[] {
    return readyNodeIds(this.#cluster);
  }

  /** The total number of client requests that each node has received. */
  get requests(): readonly number[] {
    return this.#cluster.nodeIds.map((nodeId) => this.#cluster.requestCount(nodeId));
  }

  get clients(): readonly string[] {
    return listClientIds(this.#listeners.values());
  }

  get memory(): UsageStatus {
    return getUsageStatus(this.#cluster);
  }

  /** Postpones the timeouts of all silent clients: while a debugger is paused, or always. */
  setHold(mode: HoldMode): void {
    this.#run(() => this.#cluster.hold.set(mode !== 'off'));
    this.monitor.setHold(mode);
  }

  /** Turns the tracing of client requests on or off. */
  traceRequests(on: boolean): void {
    this.#observer.requestCompleted = on ? (trace) => this.#host.onRequestCompleted?.(trace) : undefined;
  }

  /**
   * Creates the topics that do not exist yet, and waits until they are persisted.
   * @throws RangeError with Kafka's error message if a topic is rejected
   */
  async createTopics(topics: ServerOptions['topics']): Promise<void> {
    const broker = this.#cluster.broker(1);
    if (topics.length > 0 && broker !== undefined)
      await createMissingTopics(broker, topics, (action) => this.#run(action));
    await this.#persistence?.written();
  }

  /**
   * Restarts a node on its previous port. If the node is still stopping, waits for that first.
   * @throws PortUnavailableError if the port is in use or denied
   */
  async startNode(nodeId: number): Promise<void> {
    const listener = this.#getListener(nodeId);
    if (this.#stopCallbacks.has(nodeId)) await this.stopNode(nodeId);
    if (getNodeState(this.#cluster, nodeId) === 'running') return;
    await reopenListener(listener, this.#host);
    this.#run(() => this.#cluster.startNode(nodeId));
    this.#sockets.serve(listener);
  }

  /** Simulates a crash. The node's port and connections close immediately. */
  killNode(nodeId: number): void {
    this.#getListener(nodeId);
    this.#run(() => this.#cluster.killNode(nodeId));
    this.#onNodeDown(nodeId);
  }

  /**
   * Performs a controlled shutdown, which first moves partition leadership to other nodes. Resolves when the
   * node is down, even if it was killed in the meantime.
   */
  stopNode(nodeId: number): Promise<void> {
    this.#getListener(nodeId);
    if (getNodeState(this.#cluster, nodeId) !== 'running') return Promise.resolve();
    return new Promise((resolve) => {
      this.#stopCallbacks.set(nodeId, [...(this.#stopCallbacks.get(nodeId) ?? []), resolve]);
      this.#run(() => this.#cluster.stopNode(nodeId));
    });
  }

  /** Disconnects the node from the other nodes. Clients can still reach it. */
  isolateNode(nodeId: number): void {
    this.#getListener(nodeId);
    this.#run(() => this.#network.injectFault(nodeId, { kind: 'isolated' }));
  }

  /**
   * Delays all messages between this node and the others.
   * @throws RangeError if the delay is invalid
   */
  slowNode(nodeId: number, delayMs: number): void {
    this.#getListener(nodeId);
    validateDelay(delayMs);
    this.#run(() => this.#network.injectFault(nodeId, { kind: 'slow', delayMs }));
  }

  /**
   * Applies a fault to the node's client requests.
   * @throws RangeError if the fault is invalid
   */
  injectFault(nodeId: number, fault: Fault): void {
    this.#getListener(nodeId);
    validateFault(fault);
    this.#cluster.faults(nodeId).inject(fault);
    this.monitor.pause();
  }

  /** Clears the node's network fault and request faults. */
  healNode(nodeId: number): void {
    this.#getListener(nodeId);
    this.#cluster.faults(nodeId).clear();
    this.#run(() => this.#network.clearFault(nodeId));
  }

  /**
   * Moves the clock forward for sessions, transactions and retention. Timeouts between brokers are not
   * affected.
   * @throws RangeError if the duration is invalid
   */
  advance(by: string | number): void {
    const ms = parseClockAdvance(by);
    this.monitor.groups.clock.addJump(ms);
    this.#run(() => {
      this.#clock.jumpForward(ms);
      this.#cluster.leap(ms);
      // The alarm was set before the clock moved.
      this.#alarm.stop();
    });
    this.monitor.restart();
  }

  /** Empties the user topics, and waits until that is persisted. Returns the retained topics of Connect. */
  async resetMessages(): Promise<readonly string[]> {
    const keptTopics = emptyUserTopics(this.#cluster, this.#host, (action) => this.#run(action));
    this.monitor.groups.forgetStarts();
    this.monitor.restart();
    await this.#persistence?.written();
    return keptTopics;
  }

  /**
   * Returns the files of all brokers. Write them in the same turn of the event loop. The export also updates
   * the checkpoints of a stored cluster.
   */
  exportData(): ExportedCluster {
    const nodes = exportRunningCluster(this.#cluster);
    this.#persistence?.startWriting();
    return nodes;
  }

  healAll(): void {
    for (const nodeId of this.#listeners.keys()) this.healNode(nodeId);
    this.#host.registry?.setAvailable(true);
  }

  /** @throws RangeError if the cluster has no registry */
  setRegistryAvailable(isAvailable: boolean): void {
    if (this.schemaRegistry?.url === undefined) throw new RangeError(noRegistryReason);
    this.#host.registry?.setAvailable(isAvailable);
    this.monitor.pause();
  }

  /** Closes all ports and connections, and finishes pending writes. */
  async close(onProgress?: () => void): Promise<void> {
    if (this.#closed) return;
    this.#closePorts();
    this.#cluster.close();
    await this.#sockets.closeAfter(this.#persistence?.close(onProgress));
    await this.#overflowWriter?.close(onProgress);
    await this.#cleanUp;
  }

  #onNodeDown(nodeId: number): void {
    this.monitor.pause();
    closeListener(this.#getListener(nodeId));
    for (const callback of this.#stopCallbacks.get(nodeId) ?? []) callback();
    this.#stopCallbacks.delete(nodeId);
  }

  #getListener(nodeId: number): NodeListener {
    const listener = this.#listeners.get(nodeId);
    if (listener === undefined) throw new RangeError(`There is no broker ${nodeId}.`);
    return listener;
  }

  /** Advances the cluster's clock, runs the action, and sets the alarm for the next deadline. */
  #run(action: () => void): void {
    if (this.#closed) return;
    try {
      this.#cluster.advanceTo(this.#clock.now());
      action();
      const active = findActiveController(this.#cluster);
      if (active !== undefined) this.#eventLog.update(active.nodeId, active.image);
      this.#alarm.set(this.#cluster.nextDeadline(idleIntervalMs));
      reportUsage(this.#usageMonitor, this.#cluster, this.#host, this.#clock.now());
      this.collector.update(this.#cluster.memory.heldBytes, this.#clock.now());
      this.#persistence?.startWriting();
    } catch (error) {
      this.#fail(error);
    }
  }

  /** Stops without a clean shutdown. The files keep the state before the failure. */
  #fail(error: unknown): void {
    if (this.#closed) return;
    this.#closePorts();
    this.#sockets.closeAfter(this.#persistence?.close()).catch(() => {});
    this.#overflowWriter?.close().catch(() => {});
    this.#host.onFailure(error);
  }

  #closePorts(): void {
    this.#closed = true;
    this.monitor.close();
    this.#host.registry?.close();
    this.#alarm.stop();
    this.#sockets.stopServing();
  }
}
