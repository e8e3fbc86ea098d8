/**
 * The life of the embedded cluster: stopped → starting → running → failed, and the worker thread behind it.
 * It knows no VS Code and no settings; it never asks the user anything.
 */

import { isDeepStrictEqual } from 'node:util';
import { errorMessage } from '../../base/errors.ts';
import {
  ControlChannel,
  ControlError,
  type ControlListener,
  type WorkerLike,
} from '../../host/controlChannel.ts';
import type { NamingPolicy } from '../../naming/policy.ts';
import type {
  MemoryStatus,
  NodeRequest,
  NodeStatus,
  RegistryStatus,
  ServerOptions,
} from '../../server/control.ts';
import { ClusterEvents } from './clusterEvents.ts';

type EmbeddedState =
  | { readonly kind: 'stopped' }
  | { readonly kind: 'starting' }
  | {
      readonly kind: 'running';
      readonly nodes: readonly NodeStatus[];
      /** Undefined until the cluster has told. */
      readonly memory: MemoryStatus | undefined;
      readonly schemaRegistry?: RegistryStatus;
    }
  | { readonly kind: 'failed'; readonly reason: string };

type StartResult =
  /** With `isRestored` it goes on with what a cluster in memory has left. */
  | { readonly kind: 'running'; readonly isRestored?: boolean }
  | { readonly kind: 'portInUse'; readonly port: number }
  | { readonly kind: 'failed'; readonly reason: string };

export class EmbeddedCluster {
  readonly #createWorker: () => WorkerLike;
  readonly #onChange: () => void;
  readonly #onLog: ControlListener['onLog'];
  /** What has happened since the last start. */
  readonly events = new ClusterEvents();
  #channel: ControlChannel | undefined;
  #memory: MemoryStatus | undefined;
  #clients: readonly string[] = [];
  #state: EmbeddedState = { kind: 'stopped' };

  /** @param onLog gets what the cluster tells about itself, line by line */
  constructor(createWorker: () => WorkerLike, onChange: () => void, onLog: ControlListener['onLog']) {
    this.#createWorker = createWorker;
    this.#onChange = onChange;
    this.#onLog = onLog;
  }

  get state(): EmbeddedState {
    return this.#state;
  }

  /** The client ids of all who were connected at the last `refreshNodes`. */
  get clients(): readonly string[] {
    return this.#clients;
  }

  /** `host:port` of every node, also of those that are down; empty unless running. */
  get bootstrapServers(): readonly string[] {
    return this.#state.kind === 'running' ? this.#state.nodes.map((node) => `127.0.0.1:${node.port}`) : [];
  }

  /** Does nothing but answer when it already runs or starts. A port in use leaves it stopped. */
  async start(options: ServerOptions): Promise<StartResult> {
    if (this.#state.kind === 'running' || this.#state.kind === 'starting') {
      return { kind: 'running' };
    }
    this.#setState({ kind: 'starting' });
    this.#memory = undefined;
    this.events.clear();
    const channel = new ControlChannel(this.#createWorker(), {
      onExit: (reason) => this.#fail(channel, reason),
      onLog: this.#onLog,
      onMemoryChange: (memory) => this.#onMemoryChange(memory),
      onActivity: (events, requests) => this.events.add(events, requests),
    });
    this.#channel = channel;
    try {
      const { brokers, schemaRegistry, isRestored } = await channel.request(
        { type: 'start', options },
        'listening',
      );
      const nodes = brokers.map(({ nodeId, port }): NodeStatus => ({ nodeId, port, state: 'running' }));
      this.#setState({
        kind: 'running',
        nodes,
        memory: this.#memory,
        ...(schemaRegistry && { schemaRegistry }),
      });
      return { kind: 'running', isRestored };
    } catch (error) {
      if (this.#channel !== channel && this.#state.kind !== 'failed') {
        return { kind: 'failed', reason: 'stopped while starting' };
      }
      this.#channel = undefined;
      await channel.terminate();
      return this.#handleStartError(error);
    }
  }

  /**
   * Everything the cluster held in memory only is gone afterwards, unless it is to be saved for the next
   * start.
   */
  async stop(save = false): Promise<void> {
    const channel = this.#channel;
    this.#channel = undefined;
    await channel?.stop(save);
    this.#setState({ kind: 'stopped' });
  }

  /** @throws {Error} what the worker says when it refuses */
  async changeNode(request: NodeRequest): Promise<void> {
    await this.#channel?.request(request, 'done');
    await this.refreshNodes();
  }

  /** From now on, until it ends: what it is started with next is the caller's matter. */
  async enforceNaming(policy: NamingPolicy | undefined): Promise<void> {
    await this.#channel?.request({ type: 'enforceNaming', policy }, 'done');
  }

  /** From now on every client's request is told, or none. */
  async traceRequests(on: boolean): Promise<void> {
    await this.#channel?.request({ type: 'traceRequests', on }, 'done');
  }

  /**
   * Asks how the nodes are: a fault that hits so many requests ends by itself.
   * @returns how many requests of clients each node has taken, in order of the nodes; undefined when it does
   * not run
   */
  async refreshNodes(): Promise<readonly number[] | undefined> {
    const status = await this.#channel?.request({ type: 'status' }, 'status');
    if (status === undefined || this.#state.kind !== 'running') return undefined;
    const { nodes, memory, requests } = status;
    this.#clients = status.clients;
    if (!isDeepStrictEqual(nodes, this.#state.nodes)) this.#setState({ ...this.#state, nodes, memory });
    return requests;
  }

  /** It may tell the first time before it is ready. */
  #onMemoryChange(memory: MemoryStatus): void {
    this.#memory = memory;
    if (this.#state.kind === 'running') this.#setState({ ...this.#state, memory });
  }

  #handleStartError(error: unknown): StartResult {
    const failure = error instanceof ControlError ? error.failure : undefined;
    if (failure?.code === 'EADDRINUSE' && failure.port !== undefined) {
      this.#setState({ kind: 'stopped' });
      return { kind: 'portInUse', port: failure.port };
    }
    const reason = errorMessage(error);
    this.#setState({ kind: 'failed', reason });
    return { kind: 'failed', reason };
  }

  #fail(channel: ControlChannel, reason: string): void {
    if (this.#channel === channel) {
      this.#channel = undefined;
      this.#setState({ kind: 'failed', reason });
    }
  }

  #setState(state: EmbeddedState): void {
    this.#state = state;
    this.#onChange();
  }
}
