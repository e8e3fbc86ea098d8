/**
 * Measures garbage collection pauses in a cluster with 200,000 live batches: one 1 KB batch per request,
 * acks=all, three replicas. The built product runs in its own process, and V8 reports the pauses with
 * `--trace-gc`.
 */
import { startEddy } from './processes.ts';
import { replay } from './replay.ts';
import { findLeaderPort, produceRequest, topic } from './requests.ts';
import { median, milliseconds, printHeading, printRow } from './resultTable.ts';

const batches = 200_000;
const requestsInFlight = 64;

// The memory limit is high, so that the cluster retains every batch.
const eddy = await startEddy(['--topic', `${topic}:1`, '--memory-limit', '16384'], ['--trace-gc']);
const port = await findLeaderPort(eddy.ready);
const startupLineCount = eddy.printed.length;
await replay({ port, frame: produceRequest(1), requests: batches, maxInFlight: requestsInFlight });
const pauses = eddy.printed
  .slice(startupLineCount)
  .flatMap((line) => /([\d.]+) \/ [\d.]+ ms/.exec(line)?.[1] ?? []);
const pausesMs = pauses.map(Number);
printHeading('GC pauses with up to 200,000 live batches of 1 KB', 'longest', 'median', 'count');
printRow(
  'three brokers',
  milliseconds(Math.max(...pausesMs)),
  milliseconds(median(pausesMs)),
  `${pausesMs.length}`,
);
await eddy.end();
