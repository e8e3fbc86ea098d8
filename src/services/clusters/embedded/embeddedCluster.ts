/**
 * Manages the embedded cluster's worker thread and its state: stopped, starting, running or failed. It reads
 * no settings and never prompts the user.
 */

import { isDeepStrictEqual } from 'node:util';
import { errorMessage } from '../../../base/errors.ts';
import type { PortDenial } from '../../../base/process/describePortDenial.ts';
import type {
  DataConversion,
  DataRequest,
  MessagePosition,
  NodeRequest,
  NodeStatus,
  RegistryStatus,
  ServerOptions,
  UsageStatus,
} from '../../../cluster/server/control.ts';
import type { NamingPolicy } from '../../../formats/naming/policy.ts';
import {
  ControlChannel,
  ControlError,
  type ControlListener,
  type WorkerLike,
} from '../../threads/controlChannel.ts';
import { noClients } from './clientWatcher.ts';
import type { ClusterControl } from './clusterControl.ts';
import { ClusterEvents } from './clusterEvents.ts';
import type { EmbeddedClusterControl, HoldControl } from './embeddedClusterControl.ts';

type EmbeddedState =
  | { readonly kind: 'stopped' }
  | { readonly kind: 'starting' }
  | {
      readonly kind: 'running';
      readonly nodes: readonly NodeStatus[];
      /** Undefined until the cluster first reports it. */
      readonly memory: UsageStatus | undefined;
      readonly schemaRegistry?: RegistryStatus;
    }
  | ClusterFailure;

export interface ClusterFailure {
  readonly kind: 'failed';
  readonly reason: string;
  /** True if the data directory is the cause, so that a temporary cluster would work. */
  readonly isStorageError?: boolean;
}

export type StartResult =
  | { readonly kind: 'running' }
  | { readonly kind: 'portUnavailable'; readonly port: number; readonly denial: PortDenial | undefined }
  | { readonly kind: 'otherBrokerCount'; readonly storedCount: number }
  | ClusterFailure;

const interruptedStart: StartResult = { kind: 'failed', reason: 'stopped while starting' };

export class EmbeddedCluster {
  readonly #createWorker: () => WorkerLike;
  readonly #onChange: () => void;
  readonly #onLog: ControlListener['onLog'];
  /** The events since the last start. */
  readonly events = new ClusterEvents();
  #channel: ControlChannel | undefined;
  /** A second stop waits for the first, so that the process does not end before the last write. */
  #lastStop: Promise<void> | undefined;
  #memory: UsageStatus | undefined;
  /** The IDs of the clients that were connected at the last `refreshNodes`. */
  #clients: readonly string[] = [];
  #state: EmbeddedState = { kind: 'stopped' };

  /** @param onLog receives the cluster's log lines */
  constructor(createWorker: () => WorkerLike, onChange: () => void, onLog: ControlListener['onLog']) {
    this.#createWorker = createWorker;
    this.#onChange = onChange;
    this.#onLog = onLog;
  }

  get state(): EmbeddedState {
    return this.#state;
  }

  /** The interface for views. Undefined unless the cluster is running. */
  get control(): (EmbeddedClusterControl & ClusterControl & HoldControl) | undefined {
    if (this.#state.kind !== 'running') return undefined;
    return {
      nodes: this.#state.nodes,
      schemaRegistry: this.#state.schemaRegistry,
      memory: this.#state.memory,
      events: this.events,
      clients: this.#clients,
      changeNode: (request) => this.changeNode(request),
      traceRequests: (on) => this.traceRequests(on),
      holdPausedClients: async (scope, targets) => {
        await this.#channel?.request({ type: 'holdPausedClients', scope, targets }, 'done');
      },
      findPublishers: (positions) => this.findPublishers(positions),
      refreshNodes: () => this.refreshNodes(),
      readReplicas: async (topic, partitions) => {
        const response = this.#channel?.request({ type: 'readReplicas', topic, partitions }, 'replicas');
        return (await response?.catch(() => undefined))?.partitions;
      },
      listClients: async () =>
        (await this.#channel?.request({ type: 'listClients' }, 'clients'))?.list ?? noClients,
    };
  }

  /** The `host:port` of every node, including stopped ones. Empty unless the cluster is running. */
  get bootstrapServers(): readonly string[] {
    return this.#state.kind === 'running' ? this.#state.nodes.map((node) => `127.0.0.1:${node.port}`) : [];
  }

  /**
   * Starts the cluster, unless it is already starting or running. If a port is unavailable, or the saved data
   * has another number of brokers, the cluster stays stopped.
   */
  async start(options: ServerOptions): Promise<StartResult> {
    if (this.#state.kind === 'running' || this.#state.kind === 'starting') {
      return { kind: 'running' };
    }
    this.#setState({ kind: 'starting' });
    this.#memory = undefined;
    this.events.clear();
    const channel = this.#openChannel();
    try {
      const { nodes, schemaRegistry } = await channel.request({ type: 'start', options }, 'listening');
      if (this.#channel !== channel) return interruptedStart;
      this.#setState({
        kind: 'running',
        nodes,
        memory: this.#memory,
        ...(schemaRegistry && { schemaRegistry }),
      });
      return { kind: 'running' };
    } catch (error) {
      if (this.#channel !== channel && this.#state.kind !== 'failed') return interruptedStart;
      this.#channel = undefined;
      await channel.terminate();
      return this.#handleStartError(error);
    }
  }

  /** Stops the cluster, or its start. A stalled worker is terminated, which loses no acknowledged write. */
  async stop(): Promise<void> {
    const channel = this.#channel;
    this.#channel = undefined;
    if (channel !== undefined) this.#lastStop = channel.stop();
    await this.#lastStop;
    this.#setState({ kind: 'stopped' });
  }

  /** Stops the cluster at the user's request. It waits for a running snapshot, however long that takes. */
  async stopWhenIdle(): Promise<void> {
    try {
      await this.#channel?.request({ type: 'stop', cause: 'stop' }, 'done');
    } catch (error) {
      this.#onLog(`the cluster did not stop cleanly: ${errorMessage(error)}`, undefined);
    }
    await this.stop();
  }

  /**
   * Copies the data of the stopped cluster, and returns the cluster's ID. `stop` interrupts the copy.
   * @throws {Error} if the data was not copied
   */
  async convertData(conversion: DataConversion): Promise<string> {
    this.#setState({ kind: 'starting' });
    try {
      const { clusterId } = await this.#openChannel().request(
        { type: 'convertData', conversion },
        'converted',
      );
      return clusterId;
    } finally {
      await this.stop();
    }
  }

  /** @throws {Error} if the worker rejects the request */
  async changeNode(request: NodeRequest): Promise<void> {
    this.#onLog(JSON.stringify(request), undefined);
    await this.#channel?.request(request, 'done');
    await this.refreshNodes();
  }

  /**
   * Saves or restores a snapshot.
   * @throws {Error} if the worker rejects the request
   */
  async manageData(request: DataRequest): Promise<{ readonly expiringTopics?: readonly string[] }> {
    const response = await this.#channel?.request(request, 'done');
    await this.refreshNodes();
    return response ?? {};
  }

  /** Empties the user topics, and returns the retained topics of Kafka Connect. */
  async resetMessages(): Promise<readonly string[]> {
    const response = await this.#channel?.request({ type: 'reset' }, 'done');
    await this.refreshNodes();
    return response?.keptTopics ?? [];
  }

  /**
   * Replaces the naming policy of the running cluster. The new policy applies only until the cluster stops.
   */
  async enforceNaming(policy: NamingPolicy | undefined): Promise<void> {
    await this.#channel?.request({ type: 'enforceNaming', policy }, 'done');
  }

  /** Turns the tracing of client requests on or off. */
  async traceRequests(on: boolean): Promise<void> {
    await this.#channel?.request({ type: 'traceRequests', on }, 'done');
  }

  /** Returns the ID of the client that published each message, if it is known. */
  async findPublishers(messages: readonly MessagePosition[]): Promise<readonly (string | undefined)[]> {
    // The caller may pass whole records, whose bytes must not be copied to the worker.
    const positions = messages.map(({ topic, partition, offset }) => ({ topic, partition, offset }));
    const response = await this.#channel?.request({ type: 'findPublishers', positions }, 'publishers');
    return response?.clientIds ?? positions.map(() => undefined);
  }

  /**
   * Reads the status of the nodes again. This is needed because a fault can end after a fixed number of
   * requests, and the cluster sends no notification then.
   * @returns the number of client requests that each node has received, or undefined if the cluster is not
   * running
   */
  async refreshNodes(): Promise<readonly number[] | undefined> {
    const status = await this.#channel?.request({ type: 'status' }, 'status');
    if (status === undefined || this.#state.kind !== 'running') return undefined;
    const { nodes, memory, requests, schemaRegistry } = status;
    this.#clients = status.clients;
    const next = { ...this.#state, nodes, ...(schemaRegistry && { schemaRegistry }) };
    if (!isDeepStrictEqual(next, this.#state)) this.#setState({ ...next, memory });
    return requests;
  }

  #openChannel(): ControlChannel {
    const channel = new ControlChannel(this.#createWorker(), {
      onExit: (reason, isStorageError) => this.#fail(channel, { kind: 'failed', reason, isStorageError }),
      onLog: this.#onLog,
      onMemoryChange: (memory) => this.#onMemoryChange(memory),
      onActivity: (events, requests) => {
        this.events.add(events, requests);
        // Another process may have changed a node. If the worker has exited, `onExit` reports that.
        if (events.some(({ type }) => type === 'nodeAction')) this.refreshNodes().catch(() => {});
      },
    });
    this.#channel = channel;
    return channel;
  }

  /** Stores the memory status. The first report can arrive while the cluster is still starting. */
  #onMemoryChange(memory: UsageStatus): void {
    this.#memory = memory;
    if (this.#state.kind === 'running') this.#setState({ ...this.#state, memory });
  }

  #handleStartError(error: unknown): StartResult {
    const failure = error instanceof ControlError ? error.failure : undefined;
    if (failure?.port !== undefined) {
      this.#setState({ kind: 'stopped' });
      return { kind: 'portUnavailable', port: failure.port, denial: failure.denial };
    }
    if (failure?.storedBrokerCount !== undefined) {
      this.#setState({ kind: 'stopped' });
      return { kind: 'otherBrokerCount', storedCount: failure.storedBrokerCount };
    }
    const failed = {
      kind: 'failed',
      reason: errorMessage(error),
      isStorageError: failure?.code === 'STORAGE',
    } as const;
    this.#setState(failed);
    return failed;
  }

  #fail(channel: ControlChannel, failure: ClusterFailure): void {
    if (this.#channel === channel) {
      this.#channel = undefined;
      this.#setState(failure);
    }
  }

  #setState(state: EmbeddedState): void {
    this.#state = state;
    this.#onChange();
  }
}
