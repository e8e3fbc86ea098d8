/**
 * Measures `cli.cjs lint` on one long file of each kind, at a base length and at ten times that length.
 * Quadratic growth shows as a factor of 100. The time and memory for an empty file are subtracted.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { printRow } from './resultTable.ts';

interface LongFile {
  readonly description: string;
  readonly name: string;
  /** The number of lines or names at the base length. */
  readonly count: number;
  readonly text: (count: number) => string;
}

const files: readonly LongFile[] = [
  {
    description: 'lines of .properties',
    name: 'a.properties',
    count: 1_000,
    text: (count) =>
      `kafka.acks=all\n${lines(count, (index) => `app.area${index}.topic=shop.thing_${index}.v1`)}`,
  },
  {
    description: 'lines of YAML',
    name: 'a.yml',
    count: 1_000,
    text: (count) => `kafka:\n${lines(count, (index) => `  topic${index}: shop.thing_${index}.v1`)}`,
  },
  {
    description: 'commands of a shell script',
    name: 'a.sh',
    count: 1_000,
    text: (count) => lines(count, (index) => `kafka-topics.sh --create --topic shop.thing_${index}.v1`),
  },
  {
    description: 'topics in one TypeScript variable',
    name: 'a.ts',
    count: 400,
    text: (count) =>
      `import { Kafka } from 'kafkajs';\nlet topic = 'a';\n${lines(count, (index) => `topic = 't${index}';\nawait producer.send({ topic, messages: [] });`)}`,
  },
  {
    description: 'versions of one topic in Java',
    name: 'A.java',
    count: 400,
    text: (count) =>
      `import org.springframework.kafka.annotation.KafkaListener;\nclass A {\n${lines(count, (index) => `  @KafkaListener(topics = "orders.v${index}") void on${index}(String order) {}`)}}\n`,
  },
  {
    description: 'calls in a minified bundle (skipped)',
    name: 'a.js',
    count: 4_000,
    text: (count) =>
      lines(count, (index) => `require("kafkajs").a${index}({topic:"a"});`).replaceAll('\n', ''),
  },
];

export function measureLongFiles(cli: string): void {
  const folder = mkdtempSync(join(tmpdir(), 'eddy-bench-long-'));
  try {
    for (const { description, name, count, text } of files) {
      const path = join(folder, name);
      const [empty, base, tenfold] = [0, count, count * 10].map((length) => {
        writeFileSync(path, length === 0 ? '' : text(length));
        return measureLint(cli, path);
      });
      if (empty === undefined || base === undefined || tenfold === undefined) continue;
      const formatUsage = ({ milliseconds, mebibytes }: ProcessUsage) =>
        `${Math.max(0, milliseconds - empty.milliseconds).toFixed(0)} ms, ${Math.max(0, mebibytes - empty.mebibytes).toFixed(0)} MiB`;
      printRow(`lint of ${count.toLocaleString('en')} ${description}`, formatUsage(base));
      printRow('  ten times as many', formatUsage(tenfold));
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

interface ProcessUsage {
  /** CPU time, which does not depend on other load on the machine. */
  readonly milliseconds: number;
  /** Peak resident memory. */
  readonly mebibytes: number;
}

/** A module that prints the resource usage of the process on exit, as the last line of standard error. */
const usageReporter = `import { writeSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
if (isMainThread) process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  writeSync(2, '\\n' + (userCPUTime + systemCPUTime) + ' ' + maxRSS);
});`;

export function measureLint(cli: string, path: string, env = process.env): ProcessUsage {
  const args = ['--import', `data:text/javascript,${encodeURIComponent(usageReporter)}`, cli, 'lint', path];
  const { status, stderr } = spawnSync(process.execPath, args, { maxBuffer: 2 ** 28, encoding: 'utf8', env });
  // Exit code 1 means that there are findings, not that the command failed.
  if (status !== 0 && status !== 1) throw new Error(`lint: ${stderr}`);
  const [microseconds = Number.NaN, kibibytes = Number.NaN] = (stderr.split('\n').at(-1) ?? '')
    .split(' ')
    .map(Number);
  return { milliseconds: microseconds / 1_000, mebibytes: kibibytes / 1_024 };
}

function lines(count: number, line: (index: number) => string): string {
  return Array.from({ length: count }, (_, index) => `${line(index)}\n`).join('');
}
