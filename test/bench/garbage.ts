/**
 * How long the collector holds a cluster up that has 200,000 live batches: one batch of 1 KB a request,
 * acks=all, three replicas. The product as built, in a process of its own; V8 itself tells its pauses.
 */
import { startEddy } from './processes.ts';
import { replay } from './replay.ts';
import { findLeaderPort, produceRequest, topic } from './requests.ts';
import { median, milliseconds, printHeading, say } from './say.ts';

const batches = 200_000;
const requestsInFlight = 64;

// What is measured is all that is held, not what a user would allow.
const eddy = await startEddy(['--topic', `${topic}:1`, '--memory-limit', '16384'], ['--trace-gc']);
const port = await findLeaderPort(eddy.ready);
const startupLineCount = eddy.printed.length;
await replay({ port, frame: produceRequest(1), requests: batches, maxInFlight: requestsInFlight });
const pauses = eddy.printed
  .slice(startupLineCount)
  .flatMap((line) => /([\d.]+) \/ [\d.]+ ms/.exec(line)?.[1] ?? []);
const pausesMs = pauses.map(Number);
printHeading('GC pauses with up to 200,000 live batches of 1 KB', 'longest', 'median', 'count');
say(
  'three brokers',
  milliseconds(Math.max(...pausesMs)),
  milliseconds(median(pausesMs)),
  `${pausesMs.length}`,
);
await eddy.end();
