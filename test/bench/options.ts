/** The command-line options of `npm run bench`. Each script accepts the same options when it runs alone. */
import { parseArgs } from 'node:util';

const usage = `Usage: npm run bench -- [--kafka] [--only TABLE,…] [--rounds N]
The idle table also takes [--seconds N] [--profiles FOLDER].
The clusterView table also takes [--seconds N].
The storage tables also take [--megabytes N] [--partitions N] [--replicas N] [--compaction-seconds N].`;

export const options = parseOptions();

/** Prints the reason and the usage, and ends the process. */
export function rejectOptions(reason: string): never {
  console.error(`${reason}\n${usage}`);
  process.exit(2);
}

function parseOptions() {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        kafka: { type: 'boolean', default: false },
        only: { type: 'string', multiple: true },
        rounds: { type: 'string' },
        seconds: { type: 'string' },
        profiles: { type: 'string' },
        megabytes: { type: 'string' },
        partitions: { type: 'string' },
        replicas: { type: 'string' },
        'compaction-seconds': { type: 'string' },
      },
    });
    return {
      kafka: values.kafka,
      only: values.only?.flatMap((names) => names.split(',')),
      /** Replaces each table's own number of rounds. */
      rounds: parseCount('rounds', values.rounds, 100),
      /** The duration of each measurement in the idle and clusterView tables. */
      seconds: parseCount('seconds', values.seconds, 3_600),
      /** The folder for CPU profiles. */
      profiles: values.profiles,
      megabytes: parseCount('megabytes', values.megabytes, 100_000),
      partitions: parseCount('partitions', values.partitions, 10_000),
      /** The number of brokers, each of which has a replica of every partition. */
      replicas: parseCount('replicas', values.replicas, 3),
      compactionSeconds: parseCount('compaction-seconds', values['compaction-seconds'], 86_400),
      positionals,
    };
  } catch (error) {
    return rejectOptions((error as Error).message);
  }
}

function parseCount(option: string, text: string | undefined, max: number): number | undefined {
  if (text === undefined) return undefined;
  const count = Number(text);
  if (Number.isInteger(count) && count >= 1 && count <= max) return count;
  throw new RangeError(`--${option} must be a whole number from 1 to ${max}, not "${text}".`);
}
