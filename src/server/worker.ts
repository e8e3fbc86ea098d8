/**
 * The entry point of the cluster's worker thread. It handles control messages from the main thread and sends
 * one response to each. Kafka records never pass through here.
 */

import { parentPort } from 'node:worker_threads';
import { errorStack } from '../base/errors.ts';
import { handleClusterRequest } from './clusterRequests.ts';
import type { ControlEvent, ControlMessage, ServerOptions, StorageLoss } from './control.ts';
import { EventBatcher } from './eventBatcher.ts';
import { type InitialDisks, MemoryFileStore } from './memoryFileStore.ts';
import { NamingGuard } from './namingGuard.ts';
import { PortUnavailableError } from './portUnavailableError.ts';
import { prepareRestore } from './prepareRestore.ts';
import type { KafkaServer } from './server.ts';
import { startCluster } from './startCluster.ts';
import { StorageError } from './storageError.ts';

const notRunningReason = 'The cluster is not running.';
const batcher = new EventBatcher((events, requests) => postEvent({ type: 'activity', events, requests }));
const namingGuard = new NamingGuard(log);
let server: KafkaServer | undefined;
let startOptions: ServerOptions | undefined;
let isTracing = false;
let isDebuggerPaused = false;
/** Set for an in-memory cluster that has a memory file. */
let memoryStore: MemoryFileStore | undefined;
/** Serializes requests, so that a stop waits for the preceding start. */
let lastRequest: Promise<unknown> = Promise.resolve();
let onStarted = (): void => {};

/** Resolves after the response to the first start (see `codeCache.ts`). */
export const warmedUp = new Promise<void>((resolve) => {
  onStarted = resolve;
});

parentPort?.on('message', (message: ControlMessage) => {
  void enqueue(async () =>
    postEvent(await handleRequest(message).catch((error) => toFailedEvent(message.id, error))),
  );
});

function enqueue<Result>(action: () => Promise<Result>): Promise<Result> {
  const result = lastRequest.then(action);
  // The caller handles the error.
  lastRequest = result.catch(() => {});
  return result;
}

async function handleRequest(message: ControlMessage): Promise<ControlEvent> {
  const { id } = message;
  switch (message.type) {
    case 'start': {
      if (server !== undefined) return badRequest(id, 'The cluster is already running.');
      server = await start(message.options);
      startOptions = message.options;
      isDebuggerPaused = false;
      setImmediate(onStarted);
      const { listening: brokers, nodes, schemaRegistry } = server;
      const isRestored = memoryStore?.disks !== undefined;
      return { type: 'listening', id, brokers, nodes, schemaRegistry, isRestored };
    }
    case 'stop': {
      const closedCluster = await server?.close();
      await memoryStore?.close(message.save ? closedCluster : undefined);
      server = undefined;
      return { type: 'done', id };
    }
    case 'enforceNaming':
      namingGuard.enforce(message.policy);
      return { type: 'done', id };
    case 'traceRequests':
      requireServer().traceRequests(message.on);
      isTracing = message.on;
      return { type: 'done', id };
    case 'holdPausedClients':
      requireServer().setHold(message.on ? 'debugger' : 'off');
      isDebuggerPaused = message.on;
      return { type: 'done', id };
    case 'saveSnapshot':
      requireServer().saveSnapshot(message.path);
      return { type: 'done', id };
    case 'restoreSnapshot':
      await restoreSnapshot(message.path);
      return { type: 'done', id };
    case 'listGroupTopics':
      return { type: 'groupTopics', id, topics: requireServer().monitor.groups.listTopics(message.groupId) };
    default: {
      const { id: _, ...request } = message;
      return { ...(await handleClusterRequest(requireServer(), request, batcher)), id };
    }
  }
}

async function start(options: ServerOptions): Promise<KafkaServer> {
  namingGuard.enforce(options.naming);
  const nodeIds = options.ports.map((_, index) => index + 1);
  memoryStore =
    options.memoryFile === undefined
      ? undefined
      : await MemoryFileStore.open(options.memoryFile, nodeIds, log);
  try {
    const startedServer = await startServer(options, memoryStore?.disks);
    memoryStore?.deleteFile();
    return startedServer;
  } catch (error) {
    await memoryStore?.close();
    throw error;
  }
}

async function restoreSnapshot(path: string): Promise<void> {
  if (server === undefined || startOptions === undefined) throw new RangeError(notRunningReason);
  const { options, disks } = await prepareRestore(path, server, startOptions, log);
  try {
    await server.close();
    server = await startServer(options, disks);
    server.traceRequests(isTracing);
    if (isDebuggerPaused) server.setHold('debugger');
  } catch (error) {
    server = undefined;
    reportFailure(error);
    throw error;
  }
}

function startServer(options: ServerOptions, disks: InitialDisks | undefined): Promise<KafkaServer> {
  return startCluster(options, {
    disks,
    createTopicPolicy: (name) => namingGuard.validate(name),
    onFailure: reportFailure,
    log,
    event: (event) => batcher.addEvent(event),
    applyChange: (request) => enqueue(() => handleClusterRequest(requireServer(), request, batcher)),
    onRequestCompleted: (trace) => batcher.addRequest(trace),
    memoryChanged: (memory) => postEvent({ type: 'memory', memory }),
  });
}

/** Notifies the host that the cluster has stopped. */
function reportFailure(error: unknown): void {
  void memoryStore?.close();
  postEvent(toFailedEvent(undefined, error));
}

function log(message: string, loss?: StorageLoss): void {
  postEvent({ type: 'log', message, ...(loss && { loss }) });
}

function requireServer(): KafkaServer {
  if (server === undefined) throw new RangeError(notRunningReason);
  return server;
}

function postEvent(event: ControlEvent): void {
  parentPort?.postMessage(event);
}

function toFailedEvent(id: number | undefined, error: unknown): ControlEvent {
  const idField = id === undefined ? {} : { id };
  if (error instanceof PortUnavailableError) {
    const { port, denial, message: reason } = error;
    return { type: 'failed', ...idField, code: denial ? 'EACCES' : 'EADDRINUSE', port, denial, reason };
  }
  if (error instanceof StorageError) {
    return { type: 'failed', ...idField, code: 'STORAGE', reason: error.message };
  }
  if (error instanceof RangeError && id !== undefined) return badRequest(id, error.message);
  const reason = errorStack(error);
  return { type: 'failed', ...idField, code: 'INTERNAL', reason };
}

function badRequest(id: number, reason: string): ControlEvent {
  return { type: 'failed', id, code: 'BAD_REQUEST', reason };
}
