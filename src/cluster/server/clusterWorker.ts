/** Handles the control messages from the main thread, and sends one response to each. */

import { TaskQueue } from '../../base/async/taskQueue.ts';
import { errorStack } from '../../base/errors.ts';
import { type SaveSummary, writeSaveSummary } from '../../base/storedData/saveSummary.ts';
import type {
  ClusterRequest,
  ClusterResponse,
  ControlEvent,
  ControlMessage,
  RestoreRequest,
  ServerOptions,
} from './control.ts';
import { EventBatcher } from './events/eventBatcher.ts';
import { NamingGuard } from './namingGuard.ts';
import { PortUnavailableError } from './network/portUnavailableError.ts';
import { handleClusterRequest } from './requests/clusterRequests.ts';
import type { KafkaServer } from './server.ts';
import { startCluster } from './startCluster.ts';
import { copyOldSave } from './storage/copyOldSave.ts';
import { prepareRestore } from './storage/prepareRestore.ts';
import type { InitialDisks, LogFunction } from './storage/recoverSnapshot.ts';
import { writeSnapshot } from './storage/snapshotFile.ts';
import { StorageError } from './storage/storageError.ts';
import { summarizeSave } from './summarizeSave.ts';

const notRunningReason = 'The cluster is not running.';
const stopProgressIntervalMs = 250;

export class ClusterWorker {
  readonly #post: (event: ControlEvent) => void;
  readonly #log: LogFunction = (message, loss) => this.#post({ type: 'log', message, ...(loss && { loss }) });
  readonly #batcher = new EventBatcher((events, requests) =>
    this.#post({ type: 'activity', events, requests }),
  );
  readonly #namingGuard = new NamingGuard(this.#log);
  #server: KafkaServer | undefined;
  #startOptions: ServerOptions | undefined;
  #nextStopProgressMs = 0;
  #isTracing = false;
  #isDebuggerPaused = false;
  /** Serializes requests, so that a stop waits for the preceding start. */
  readonly #requests = new TaskQueue();

  constructor(post: (event: ControlEvent) => void) {
    this.#post = post;
  }

  receive(message: ControlMessage): void {
    void this.#requests.run(async () =>
      this.#post(await this.#handle(message).catch((error) => toFailedEvent(message.id, error))),
    );
  }

  async #handle(message: ControlMessage): Promise<ControlEvent> {
    const { id } = message;
    switch (message.type) {
      case 'start': {
        if (this.#server !== undefined) return badRequest(id, 'The cluster is already running.');
        const { listening: brokers, nodes, schemaRegistry } = await this.#start(message.options);
        return { type: 'listening', id, brokers, nodes, schemaRegistry };
      }
      case 'stop':
        await this.#stop(message.cause);
        return { type: 'done', id };
      case 'convertData':
        return { type: 'converted', id, clusterId: await copyOldSave(message.conversion, this.#log) };
      case 'enforceNaming':
        this.#namingGuard.enforce(message.policy);
        return { type: 'done', id };
      case 'traceRequests':
        this.#requireServer().traceRequests(message.on);
        this.#isTracing = message.on;
        return { type: 'done', id };
      case 'holdPausedClients':
        this.#requireServer().holds.setDebuggedProcesses(message.scope !== 'none', message.targets);
        this.#isDebuggerPaused = message.scope === 'all';
        this.#requireServer().setHold(this.#isDebuggerPaused ? 'debugger' : 'off');
        return { type: 'done', id };
      case 'saveSnapshot':
        writeSnapshot(message.path, this.#requireServer().exportData());
        return { type: 'done', id };
      case 'restoreSnapshot':
        return { ...(await this.#restoreSnapshot(message)), id };
      case 'listGroupTopics': {
        const topics = this.#requireServer().monitor.groups.listTopics(message.groupId);
        return { type: 'groupTopics', id, topics };
      }
      default: {
        const { id: _, ...request } = message;
        return { ...(await this.#handleClusterRequest(request)), id };
      }
    }
  }

  #handleClusterRequest(request: ClusterRequest): Promise<ClusterResponse> {
    return handleClusterRequest(this.#requireServer(), request, this.#batcher);
  }

  async #start(options: ServerOptions): Promise<KafkaServer> {
    this.#namingGuard.enforce(options.naming);
    this.#server = await this.#startServer(options, undefined);
    this.#startOptions = options;
    this.#isDebuggerPaused = false;
    if (options.storage !== undefined) writeSaveSummary(options.storage.directory, undefined);
    return this.#server;
  }

  async #stop(cause: SaveSummary['cause']): Promise<void> {
    const server = this.#server;
    if (server === undefined) return;
    const storage = this.#startOptions?.storage;
    if (storage !== undefined) writeSaveSummary(storage.directory, summarizeSave(server, cause));
    this.#server = undefined;
    await this.#closeServer(server);
  }

  async #restoreSnapshot(request: RestoreRequest): Promise<ClusterResponse> {
    const server = this.#server;
    if (server === undefined || this.#startOptions === undefined) throw new RangeError(notRunningReason);
    const prepared = await prepareRestore(request, server, this.#startOptions, this.#log);
    if ('expiringTopics' in prepared) return { type: 'done', ...prepared };
    const { options, disks } = prepared;
    try {
      await this.#closeServer(server);
      this.#server = await this.#startServer(options, disks);
      this.#server.traceRequests(this.#isTracing);
      this.#server.holds.copyFrom(server.holds);
      this.#server.collector.addGarbageOf(server.collector);
      if (this.#isDebuggerPaused) this.#server.setHold('debugger');
      return { type: 'done' };
    } catch (error) {
      this.#server = undefined;
      this.#reportFailure(error);
      throw error;
    }
  }

  #startServer(options: ServerOptions, disks: InitialDisks | undefined): Promise<KafkaServer> {
    const batcher = this.#batcher;
    return startCluster(options, {
      disks,
      createTopicPolicy: (name) => this.#namingGuard.validate(name),
      onFailure: (error) => this.#reportFailure(error),
      log: this.#log,
      event: (event) => batcher.addEvent(event),
      applyChange: (request) => this.#requests.run(() => this.#handleClusterRequest(request)),
      onRequestCompleted: (trace) => batcher.addRequest(trace),
      memoryChanged: (memory) => this.#post({ type: 'memory', memory }),
    });
  }

  #closeServer(server: KafkaServer): Promise<void> {
    return server.close(() => this.#reportStopProgress());
  }

  #reportStopProgress(): void {
    const nowMs = performance.now();
    if (nowMs < this.#nextStopProgressMs) return;
    this.#nextStopProgressMs = nowMs + stopProgressIntervalMs;
    this.#post({ type: 'stopProgress' });
  }

  /** Notifies the host that the cluster has stopped. */
  #reportFailure(error: unknown): void {
    this.#post(toFailedEvent(undefined, error));
  }

  #requireServer(): KafkaServer {
    if (this.#server === undefined) throw new RangeError(notRunningReason);
    return this.#server;
  }
}

function toFailedEvent(id: number | undefined, error: unknown): ControlEvent {
  const idField = id === undefined ? {} : { id };
  if (error instanceof PortUnavailableError) {
    const { port, denial, message: reason } = error;
    return { type: 'failed', ...idField, code: denial ? 'EACCES' : 'EADDRINUSE', port, denial, reason };
  }
  if (error instanceof StorageError) {
    const { message: reason, storedBrokerCount } = error;
    return { type: 'failed', ...idField, code: 'STORAGE', reason, storedBrokerCount };
  }
  if (error instanceof RangeError && id !== undefined) return badRequest(id, error.message);
  const reason = errorStack(error);
  return { type: 'failed', ...idField, code: 'INTERNAL', reason };
}

function badRequest(id: number, reason: string): ControlEvent {
  return { type: 'failed', id, code: 'BAD_REQUEST', reason };
}
