/** Handles the control messages from the main thread, and sends one response to each. */

import { TaskQueue } from '../../base/async/taskQueue.ts';
import { errorMessage, errorStack } from '../../base/errors.ts';
import { writeSaveSummary } from '../../base/storedData/saveSummary.ts';
import type {
  ClusterRequest,
  ClusterResponse,
  ControlEvent,
  ControlMessage,
  ServerOptions,
} from './control.ts';
import { EventBatcher } from './events/eventBatcher.ts';
import { NamingGuard } from './namingGuard.ts';
import { PortUnavailableError } from './network/portUnavailableError.ts';
import { handleClusterRequest } from './requests/clusterRequests.ts';
import type { KafkaServer } from './server.ts';
import { startCluster } from './startCluster.ts';
import { AutoSave } from './storage/autoSave.ts';
import { convertSavedData } from './storage/convertSavedData.ts';
import { DataTracker, measureData } from './storage/dataTracker.ts';
import {
  type ClosedCluster,
  type InitialDisks,
  type LogFunction,
  MemoryFileStore,
} from './storage/memoryFileStore.ts';
import { prepareRestore } from './storage/prepareRestore.ts';
import { writeSnapshot } from './storage/snapshotFile.ts';
import { StorageError } from './storage/storageError.ts';
import { summarizeAutoSave, summarizeSave } from './summarizeSave.ts';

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
  #stopFlag: Int32Array | undefined;
  readonly #isClosing = (): boolean => this.#stopFlag !== undefined && Atomics.load(this.#stopFlag, 0) === 1;
  #nextStopProgressMs = 0;
  #isTracing = false;
  #isDebuggerPaused = false;
  /** Set while an in-memory cluster holds the lock of its memory file. */
  #memoryStore: MemoryFileStore | undefined;
  #autoSave: AutoSave | undefined;
  #isAutoSaveEnabled = false;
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
        this.#stopFlag = message.stopFlag;
        const { listening: brokers, nodes, schemaRegistry } = await this.#start(message.options);
        const isRestored = this.#memoryStore?.disks !== undefined;
        return { type: 'listening', id, brokers, nodes, schemaRegistry, isRestored };
      }
      case 'stop':
        await (message.save ? this.#stopAndSave() : this.#stopAndDiscard());
        return { type: 'done', id };
      case 'saveAllAndStop':
        await this.#saveAllAndStop();
        return { type: 'done', id };
      case 'convertData':
        return { type: 'converted', id, clusterId: await convertSavedData(message.conversion, this.#log) };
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
      case 'enableAutoSave':
        this.#isAutoSaveEnabled = true;
        return { type: 'done', id };
      case 'saveSnapshot':
        writeSnapshot(message.path, this.#requireServer().exportData());
        return { type: 'done', id };
      case 'restoreSnapshot':
        await this.#restoreSnapshot(message.path);
        this.#replaceOrDeleteSave();
        this.#autoSave?.markChanged();
        return { type: 'done', id };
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

  async #handleClusterRequest(request: ClusterRequest): Promise<ClusterResponse> {
    const response = await handleClusterRequest(this.#requireServer(), request, this.#batcher);
    if (request.type === 'reset') this.#replaceOrDeleteSave();
    return response;
  }

  /** Replaces an existing save, so that a crash does not undo a reset or a restore. */
  #replaceOrDeleteSave(): void {
    this.#memoryStore?.cancelBackgroundSave();
    const server = this.#server;
    if (server === undefined || !this.#memoryStore?.hasSave) return;
    try {
      this.#memoryStore.replace(server.exportData(), summarizeSave(server, 'deletion'), this.#isClosing);
    } catch (error) {
      this.#log(`the outdated save is deleted, because it cannot be replaced: ${errorMessage(error)}`);
      this.#memoryStore.deleteFile();
    }
  }

  async #start(options: ServerOptions): Promise<KafkaServer> {
    this.#namingGuard.enforce(options.naming);
    const nodeIds = options.ports.map((_, index) => index + 1);
    if (options.memoryFile !== undefined)
      this.#memoryStore = await MemoryFileStore.open(options.memoryFile, nodeIds, this.#log);
    try {
      this.#server = await this.#startServer(options, this.#memoryStore?.disks);
    } catch (error) {
      await this.#takeMemoryStore()?.close();
      throw error;
    }
    this.#startOptions = options;
    this.#isDebuggerPaused = false;
    this.#isAutoSaveEnabled = false;
    if (options.storage !== undefined) writeSaveSummary(options.storage.directory, undefined);
    return this.#server;
  }

  /** Saves as much as possible in the time that a closing window has. */
  async #stopAndSave(): Promise<void> {
    const server = this.#server;
    if (server === undefined) return;
    const summary = summarizeSave(server, 'close');
    const storage = this.#startOptions?.storage;
    if (storage !== undefined) writeSaveSummary(storage.directory, summary);
    this.#server = undefined;
    const closedCluster = await this.#closeServer(server);
    await this.#takeMemoryStore()?.close(closedCluster, { summary });
  }

  async #stopAndDiscard(): Promise<void> {
    this.#memoryStore?.deleteFile();
    await this.#close();
  }

  /** The ports close in the same turn of the event loop as the save, so no later write is acknowledged. */
  async #saveAllAndStop(): Promise<void> {
    const server = this.#requireServer();
    const summary = summarizeSave(server, 'stop');
    const storage = this.#startOptions?.storage;
    if (storage !== undefined) writeSaveSummary(storage.directory, summary);
    else if (this.#memoryStore !== undefined)
      this.#memoryStore.saveAll(server.exportData(), summary, this.#isClosing);
    else throw new StorageError('EIO', 'The workspace storage was not available when the cluster started.');
    // The data is safe now, and an error response would mean that the cluster is still running.
    await this.#close().catch((error) => this.#log(`the cluster did not stop cleanly: ${errorStack(error)}`));
  }

  async #close(): Promise<void> {
    const server = this.#server;
    this.#server = undefined;
    if (server !== undefined) await this.#closeServer(server);
    await this.#takeMemoryStore()?.close();
  }

  async #restoreSnapshot(path: string): Promise<void> {
    const server = this.#server;
    if (server === undefined || this.#startOptions === undefined) throw new RangeError(notRunningReason);
    const { options, disks } = await prepareRestore(path, server, this.#startOptions, this.#log);
    try {
      await this.#closeServer(server);
      this.#server = await this.#startServer(options, disks);
      this.#server.traceRequests(this.#isTracing);
      this.#server.holds.copyFrom(server.holds);
      if (this.#isDebuggerPaused) this.#server.setHold('debugger');
    } catch (error) {
      this.#server = undefined;
      this.#reportFailure(error);
      throw error;
    }
  }

  async #startServer(options: ServerOptions, disks: InitialDisks | undefined): Promise<KafkaServer> {
    const batcher = this.#batcher;
    const store = this.#memoryStore;
    const tracker = new DataTracker();
    const server = await startCluster(options, {
      disks,
      createTopicPolicy: (name) => this.#namingGuard.validate(name),
      onFailure: (error) => this.#reportFailure(error),
      log: this.#log,
      event: (event) => batcher.addEvent(event),
      applyChange: (request) => this.#requests.run(() => this.#handleClusterRequest(request)),
      onRequestCompleted: (trace) => batcher.addRequest(trace),
      onUserDeletion: () => this.#autoSave?.saveAtNextCheck(),
      onGroupChange: (change) => {
        if (store !== undefined) tracker.onGroupChange(change);
      },
      memoryChanged: (memory) => this.#post({ type: 'memory', memory }),
    });
    if (store === undefined) return server;
    this.#autoSave = new AutoSave({
      isEnabled: () => this.#isAutoSaveEnabled,
      readVersion: () => tracker.readVersion(server.disks),
      measure: () => measureData(server.disks),
      save: (size) =>
        store.saveInBackground(server.exportData(), summarizeAutoSave(server, size), this.#requests),
      log: this.#log,
    });
    return server;
  }

  #closeServer(server: KafkaServer): Promise<ClosedCluster> {
    this.#autoSave?.dispose();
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
    void this.#takeMemoryStore()?.close();
    this.#post(toFailedEvent(undefined, error));
  }

  /** The caller closes the store. No later request can then change the saved file. */
  #takeMemoryStore(): MemoryFileStore | undefined {
    this.#autoSave?.dispose();
    const store = this.#memoryStore;
    this.#memoryStore = undefined;
    return store;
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
