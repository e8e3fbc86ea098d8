/**
 * Starts and stops two clusters in sequence with the built npm package, as two tests in one process do.
 * Prints the duration of each `startCluster()` as JSON. Usage: `startClusterTwice.ts BROKERS`.
 */
import { createRequire } from 'node:module';
import type { startCluster as StartCluster } from '../../src/package/index.d.cts';

const require = createRequire(import.meta.url);
const {
  startCluster,
}: { readonly startCluster: typeof StartCluster } = require('../../dist/package/index.cjs');

console.log(JSON.stringify({ firstMs: await measureStartMs(), secondMs: await measureStartMs() }));

async function measureStartMs(): Promise<number> {
  const startMs = performance.now();
  const cluster = await startCluster({ brokers: Number(process.argv[2]) });
  const elapsedMs = performance.now() - startMs;
  await cluster.stop();
  return elapsedMs;
}
