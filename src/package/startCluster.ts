/** The entry of the npm package: a Kafka cluster for tests. What it offers stands in `index.d.cts`. */
import { fileURLToPath } from 'node:url';
import { createClusterWorker } from '../host/controlChannel.ts';
import type { startCluster as StartCluster } from './index.d.cts';
import { RunningCluster } from './runningCluster.ts';
import { serverOptions } from './serverOptions.ts';

const usualStartTimeoutMs = 10_000;

export const startCluster: typeof StartCluster = async (options = {}) => {
  const { log = () => {}, startTimeoutMs = usualStartTimeoutMs } = options;
  const asked = serverOptions(options);
  const worker = createClusterWorker(fileURLToPath(new URL('../worker.cjs', import.meta.url)));
  const cluster = new RunningCluster(worker, log);
  await cluster.open(asked, startTimeoutMs);
  return cluster;
};
