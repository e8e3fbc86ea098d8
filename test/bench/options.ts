/** The command-line options of `npm run bench`. Each script accepts the same options when it runs alone. */
import { parseArgs } from 'node:util';

const maxRounds = 100;
const usage = 'Usage: npm run bench -- [--kafka] [--only TABLE,…] [--rounds N]';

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
      },
    });
    return {
      kafka: values.kafka,
      only: values.only?.flatMap((names) => names.split(',')),
      /** Replaces each table's own number of rounds. */
      rounds: values.rounds === undefined ? undefined : parseRounds(values.rounds),
      positionals,
    };
  } catch (error) {
    return rejectOptions((error as Error).message);
  }
}

function parseRounds(text: string): number {
  const rounds = Number(text);
  if (Number.isInteger(rounds) && rounds >= 1 && rounds <= maxRounds) return rounds;
  throw new RangeError(`--rounds must be a whole number from 1 to ${maxRounds}, not "${text}".`);
}
