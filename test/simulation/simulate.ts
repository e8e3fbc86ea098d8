/**
 * `npm run simulate -- --seeds N --seconds S [--jobs J]` runs cluster histories in parallel and reports
 * failures. `--seed X` replays one history, and `--trace` prints its events. The seed selects the optional
 * clients, unless `--transactions`, `--consumer-group`, `--share-group`, `--streams-group` or `--plain`
 * (none) is given. Every fourth of those seeds uses fast rejoin, and `--fast-rejoin` turns it on for all.
 * `--small-cache` makes the brokers read most batches from their files. `--overflow` simulates a temporary
 * cluster that crosses its memory limit. `--dead-letters` runs a share group with a dead-letter topic.
 */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { smallCacheBytes } from '../smallCache.ts';
import { defaultExtras } from './clients/workload.ts';
import { type History, type HistoryOutcome, runHistories } from './histories.ts';
import { smallMemoryLimitBytes } from './simulatedOverflow.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '100' },
    first: { type: 'string', default: '1' },
    seed: { type: 'string' },
    seconds: { type: 'string', default: '20' },
    jobs: { type: 'string', default: String(availableParallelism()) },
    transactions: { type: 'boolean', default: false },
    'consumer-group': { type: 'boolean', default: false },
    'share-group': { type: 'boolean', default: false },
    'dead-letters': { type: 'boolean', default: false },
    'streams-group': { type: 'boolean', default: false },
    'fast-rejoin': { type: 'boolean', default: false },
    'small-cache': { type: 'boolean', default: false },
    overflow: { type: 'boolean', default: false },
    plain: { type: 'boolean', default: false },
    trace: { type: 'boolean', default: false },
    verbose: { type: 'boolean', default: false },
  },
});

const seconds = Number(values.seconds);
const count = values.seed === undefined ? Number(values.seeds) : 1;
const first = Number(values.seed ?? values.first);
const jobs = Math.min(count, Number(values.jobs));
const startMs = performance.now();
let simulatedMs = 0;
let failures = 0;

await runHistories(histories(), jobs, (outcome) => {
  if (outcome.failure !== undefined) failures += 1;
  simulatedMs += outcome.result?.simulatedMs ?? 0;
  report(outcome);
  return undefined;
});
const speed = Math.round(simulatedMs / (performance.now() - startMs));
process.stdout.write(`${speed} simulated seconds per second, on ${jobs} threads\n`);
process.stdout.write(`${count} seeds, ${failures} failures\n`);
process.exitCode = failures === 0 ? 0 : 1;

function* histories(): Generator<History> {
  for (let seed = first; seed < first + count; seed += 1) {
    const { trace, transactions, plain } = values;
    const consumerGroup = values['consumer-group'];
    const shareGroup = values['share-group'];
    const deadLetters = values['dead-letters'];
    const streamsGroup = values['streams-group'];
    const hasClientFlags =
      plain || transactions || consumerGroup || shareGroup || deadLetters || streamsGroup;
    const extras = hasClientFlags
      ? { transactions, consumerGroup, shareGroup, deadLetters, streamsGroup }
      : defaultExtras(seed);
    yield {
      seed,
      durationMs: seconds * 1000,
      trace,
      ...extras,
      cacheBytes: values['small-cache'] ? smallCacheBytes : undefined,
      memoryLimitBytes: values.overflow ? smallMemoryLimitBytes : undefined,
      ...(values['fast-rejoin'] && { fastRejoin: true }),
    };
  }
}

function report(outcome: HistoryOutcome): void {
  if (values.trace) process.stdout.write(`${outcome.trace.join('\n')}\n`);
  if (outcome.failure !== undefined) reportFailure(outcome);
  else if (values.seed !== undefined || values.trace || values.verbose)
    process.stdout.write(formatSummary(outcome));
}

function reportFailure({ history: { seed }, failure, trace }: HistoryOutcome): void {
  const clientFlags = (
    [
      'plain',
      'transactions',
      'consumer-group',
      'share-group',
      'dead-letters',
      'streams-group',
      'fast-rejoin',
      'small-cache',
      'overflow',
    ] as const
  )
    .filter((flag) => values[flag])
    .map((flag) => `--${flag} `)
    .join('');
  process.stdout.write(
    `seed ${seed}: ${failure?.message}\n  after ${trace.at(-1)}\n` +
      `  replay: npm run simulate -- ${clientFlags}--seed ${seed} --seconds ${seconds} --trace\n`,
  );
  if (failure?.stack !== undefined) process.stdout.write(`${failure.stack}\n`);
}

function formatSummary({ history: { seed }, result, tookMs }: HistoryOutcome): string {
  if (result === undefined) return '';
  const { hash, acknowledgedRecords, elections, controllers, generations, recoveryMs } = result;
  const { replays, removedRecords, powerCuts } = result;
  return (
    `seed ${seed}: ${acknowledgedRecords} records acknowledged, ${elections} elections, ` +
    `${controllers} controllers, ${generations} generations, ${powerCuts} power cuts, ` +
    `${removedRecords} records compacted away, ${replays} replays, recovered after ${recoveryMs} ms, ` +
    `history ${hash.slice(0, 12)}, ${Math.round(tookMs)} ms\n`
  );
}
