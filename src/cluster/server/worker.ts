/** The entry point of the cluster's worker thread. Kafka records never pass through here. */

import { parentPort } from 'node:worker_threads';
import { ClusterWorker } from './clusterWorker.ts';
import type { ControlMessage } from './control.ts';

let onStarted = (): void => {};

/** Resolves after the response to the first start (see `codeCache.ts`). */
export const warmedUp = new Promise<void>((resolve) => {
  onStarted = resolve;
});

const worker = new ClusterWorker((event) => {
  parentPort?.postMessage(event);
  if (event.type === 'listening') setImmediate(onStarted);
});
parentPort?.on('message', (message: ControlMessage) => worker.receive(message));
