/**
 * The entry point of the npm package, which starts a Kafka cluster for tests. `index.d.cts` declares its API.
 */
import { fileURLToPath } from 'node:url';
import { createClusterWorker } from '../host/controlChannel.ts';
import type { startCluster as StartCluster } from './index.d.cts';
import { RunningCluster } from './runningCluster.ts';
import { parseClusterOptions } from './serverOptions.ts';

const defaultStartTimeoutMs = 10_000;

export const startCluster: typeof StartCluster = async (options = {}) => {
  const { log = () => {}, startTimeoutMs = defaultStartTimeoutMs } = options;
  const serverOptions = parseClusterOptions(options);
  const worker = createClusterWorker(fileURLToPath(new URL('../worker.cjs', import.meta.url)));
  const cluster = new RunningCluster(worker, log);
  await cluster.open(serverOptions, startTimeoutMs);
  return cluster;
};
