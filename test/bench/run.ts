/**
 * `npm run bench`: runs the benchmarks, each of which prints a table. `--kafka` adds the comparisons that
 * need Java, `--only` selects tables by name, and `--rounds` sets the number of rounds. Each table is the
 * script of the same name, which runs in its own process and can also be run alone. Benchmarks are not part
 * of the tests.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { options, rejectOptions } from './options.ts';

const javaTables = ['compareWithKafka', 'compareWithKfake', 'firstMessage', 'sharedCluster', 'search'];
const otherTables = [
  'startup',
  'editor',
  'activation',
  'socket',
  'diagnosis',
  'processLookup',
  'debuggerLookup',
  'progress',
  'history',
  'failover',
  'partitions',
  'gcPauses',
  'simulation',
  'lint',
  'rename',
  'sample',
  'kafkaFile',
  'terminal',
  'publish',
  'trace',
  'flowView',
  'keyPress',
  'liveViews',
  'clusterView',
  'idle',
];
/** These tables write gigabytes, so they run only if `--only` names them. */
const storageTables = ['storage', 'storageRates'];
const allTables = [...javaTables, ...otherTables, ...storageTables];

const tables = options.only ?? (options.kafka ? [...javaTables, ...otherTables] : otherTables);
const unknown = tables.find((table) => !allTables.includes(table));
if (unknown !== undefined)
  rejectOptions(`There is no table "${unknown}". The tables are: ${allTables.join(', ')}.`);

for (const table of tables) {
  const path = join(import.meta.dirname, `${table}.ts`);
  // KafkaJS sets timers with negative delays.
  const quiet = '--disable-warning=TimeoutNegativeWarning';
  const { status } = spawnSync(process.execPath, [quiet, path, ...process.argv.slice(2)], {
    stdio: 'inherit',
  });
  // A failed benchmark must not look like one that was skipped.
  if (status !== 0) process.exitCode = 1;
}
