/**
 * The thread that holds the cluster: takes control messages from the host and answers each once. Records
 * never pass here.
 */

import { parentPort } from 'node:worker_threads';
import { errorStack } from '../base/errors.ts';
import type { ControlEvent, ControlMessage, ServerOptions, StorageLoss } from './control.ts';
import { startCluster } from './hosting.ts';
import { MemoryPlace } from './memoryPlace.ts';
import { NamingGuard } from './namingGuard.ts';
import { News } from './news.ts';
import { changeNode } from './nodeRequests.ts';
import { PortInUseError } from './portInUse.ts';
import type { KafkaServer } from './server.ts';
import { StorageError } from './storageError.ts';

const news = new News((events, requests) => tell({ type: 'news', events, requests }));
const naming = new NamingGuard((message) => tell({ type: 'log', message }));
let server: KafkaServer | undefined;
/** Of a cluster in memory. */
let place: MemoryPlace | undefined;
/** Messages are carried out one after the other: a stop waits for the start before it. */
let last: Promise<void> = Promise.resolve();

parentPort?.on('message', (message: ControlMessage) => {
  last = last.then(async () => tell(await carryOut(message).catch((error) => failure(message.id, error))));
});

async function carryOut(message: ControlMessage): Promise<ControlEvent> {
  const { id } = message;
  switch (message.type) {
    case 'start': {
      if (server !== undefined) return refusal(id, 'The cluster is already running.');
      server = await start(message.options);
      const { listening: brokers, schemaRegistry } = server;
      return { type: 'listening', id, brokers, schemaRegistry, isRestored: place?.disks !== undefined };
    }
    case 'stop': {
      const remains = await server?.close();
      await place?.close(message.save ? remains : undefined);
      server = undefined;
      return { type: 'done', id };
    }
    case 'enforceNaming':
      naming.enforce(message.policy);
      return { type: 'done', id };
    case 'advance':
      running().advance(message.by);
      return { type: 'done', id };
    case 'traceRequests':
      running().traceRequests(message.on);
      return { type: 'done', id };
    case 'status': {
      const { nodes, isReady, readyNodeIds, memory, requests, clients } = running();
      return { type: 'status', id, nodes, isReady, readyNodeIds, memory, requests, clients };
    }
    default: {
      // First the cause, then what follows from it.
      const drill = { type: 'drill', at: Date.now(), request: message } as const;
      news.event(drill);
      try {
        await changeNode(running(), message);
      } catch (error) {
        news.withdraw(drill);
        throw error;
      }
      return { type: 'done', id };
    }
  }
}

async function start(options: ServerOptions): Promise<KafkaServer> {
  naming.enforce(options.naming);
  const log = (text: string, loss?: StorageLoss): void =>
    tell({ type: 'log', message: text, ...(loss && { loss }) });
  const nodeIds = options.ports.map((_, index) => index + 1);
  place =
    options.memoryFile === undefined ? undefined : await MemoryPlace.open(options.memoryFile, nodeIds, log);
  try {
    const started = await startCluster(options, {
      disks: place?.disks,
      createTopicPolicy: (name) => naming.refusal(name),
      onFailure: (error) => {
        void place?.close();
        tell(failure(undefined, error));
      },
      log,
      event: (event) => news.event(event),
      requestAnswered: (trace) => news.request(trace),
      memoryChanged: (memory) => tell({ type: 'memory', memory }),
    });
    place?.forget();
    return started;
  } catch (error) {
    await place?.close();
    throw error;
  }
}

function running(): KafkaServer {
  if (server === undefined) throw new RangeError('The cluster is not running.');
  return server;
}

function tell(event: ControlEvent): void {
  parentPort?.postMessage(event);
}

function failure(id: number | undefined, error: unknown): ControlEvent {
  const asked = id === undefined ? {} : { id };
  if (error instanceof PortInUseError) {
    return { type: 'failed', ...asked, code: 'EADDRINUSE', port: error.port, reason: error.message };
  }
  if (error instanceof StorageError) {
    return { type: 'failed', ...asked, code: 'STORAGE', reason: error.message };
  }
  if (error instanceof RangeError && id !== undefined) return refusal(id, error.message);
  const reason = errorStack(error);
  return { type: 'failed', ...asked, code: 'INTERNAL', reason };
}

function refusal(id: number, reason: string): ControlEvent {
  return { type: 'failed', id, code: 'BAD_REQUEST', reason };
}
