/**
 * `npm run bench`: what Eddy costs on this machine, in one table: in the editor, beside a bare Node socket,
 * without a leader, with many partitions and topics, in the collector, in the simulation, in the linter, in
 * large `.kafka` files, and in the terminal. `-- --kafka` sets Apache Kafka 4.4 beside it where that takes
 * Java only. Each script is a process of its own and runs alone as well. Never a test.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const options = process.argv.slice(2);
const scripts = [
  ...(options.includes('--kafka') ? ['compareWithKafka', 'firstMessage'] : []),
  ...[
    'editor',
    'socket',
    'failover',
    'partitions',
    'gcPauses',
    'simulation',
    'lint',
    'kafkaFile',
    'terminal',
  ],
];

for (const script of scripts) {
  const path = join(import.meta.dirname, `${script}.ts`);
  // KafkaJS sets timers for times that have passed.
  const quiet = '--disable-warning=TimeoutNegativeWarning';
  const { status } = spawnSync(process.execPath, [quiet, path, ...options], { stdio: 'inherit' });
  // A figure that is missing must not look like one that nobody asked for.
  if (status !== 0) process.exitCode = 1;
}
