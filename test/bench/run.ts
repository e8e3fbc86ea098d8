/**
 * `npm run bench`: runs the benchmarks and prints one table. It covers the editor, a bare Node.js socket,
 * failover, many partitions and topics, GC pauses, the simulation, the linter, large `.kafka` files, the
 * command line and tracing. `-- --kafka` adds comparisons with Apache Kafka 4.4, which need Java. Each script
 * runs in its own process and can also be run alone. Benchmarks are not part of the tests.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const options = process.argv.slice(2);
const scripts = [
  ...(options.includes('--kafka') ? ['compareWithKafka', 'firstMessage'] : []),
  ...[
    'editor',
    'socket',
    'diagnosis',
    'failover',
    'partitions',
    'gcPauses',
    'simulation',
    'lint',
    'kafkaFile',
    'terminal',
    'trace',
  ],
];

for (const script of scripts) {
  const path = join(import.meta.dirname, `${script}.ts`);
  // KafkaJS sets timers with negative delays.
  const quiet = '--disable-warning=TimeoutNegativeWarning';
  const { status } = spawnSync(process.execPath, [quiet, path, ...options], { stdio: 'inherit' });
  // A failed benchmark must not look like one that was skipped.
  if (status !== 0) process.exitCode = 1;
}
