/** Compares today's results of one use with its recording. */
import type { RecordedStep } from './recording.ts';

export interface AllowedDifference {
  readonly use: string;
  /** The end of the command. It must match exactly one command of the use. */
  readonly command: string;
  /** A part of the change's row in the upgrade table of the changelog. It must match exactly one row. */
  readonly changelog: string;
  /** Today's result. */
  readonly today: string;
  /** The way to get the earlier result, which standard error must name. */
  readonly advice?: RegExp;
}

/** These fields contain the user's data, in which a new field is a change. */
const dataFields: ReadonlySet<string> = new Set(['key', 'value', 'headers']);

/**
 * Describes each difference that is not allowed, and each allowed difference that is stale.
 * @param recorded the recorded steps, which have the same commands as `steps`
 */
export function findBreaks(
  steps: readonly RecordedStep[],
  recorded: readonly RecordedStep[],
  allowed: readonly AllowedDifference[],
): readonly string[] {
  const unmatched = allowed
    .filter((entry) => steps.filter(({ command }) => command.endsWith(entry.command)).length !== 1)
    .map((entry) => `The allowed difference for "${entry.command}" must match exactly one command.`);
  const breaks = steps.flatMap(({ command, result }, index) => {
    const entry = allowed.find((candidate) => command.endsWith(candidate.command));
    const problem = checkResult(result, recorded[index]?.result ?? '', entry);
    return problem === undefined ? [] : [`$ ${command}\n${problem}today:\n${result}`];
  });
  return [...unmatched, ...breaks];
}

function checkResult(result: string, recorded: string, entry?: AllowedDifference): string | undefined {
  if (entry === undefined) return isCompatible(recorded, result) ? undefined : `recorded:\n${recorded}`;
  if (isCompatible(recorded, result)) return 'The allowed difference is stale.\n';
  return isCompatible(entry.today, result) ? undefined : `allowed:\n${entry.today}`;
}

function isCompatible(expected: string, actual: string): boolean {
  return hasAllFields(expected.split('\n').map(parseLine), actual.split('\n').map(parseLine), false);
}

/** Returns a line of text unchanged. A JSON number becomes a symbol of its digits, so that it is not rounded. */
function parseLine(line: string): unknown {
  if (!/^[[{]/.test(line)) return line;
  try {
    return JSON.parse(line, (_key, value: unknown, context?: { source: string }) =>
      typeof value === 'number' ? Symbol.for(context?.source ?? String(value)) : value,
    );
  } catch {
    return line;
  }
}

function hasAllFields(expected: unknown, actual: unknown, isExact: boolean): boolean {
  if (!(expected instanceof Object && actual instanceof Object)) return expected === actual;
  if (Array.isArray(expected) !== Array.isArray(actual)) return false;
  const fields = Object.entries(expected);
  if ((isExact || Array.isArray(expected)) && fields.length !== Object.keys(actual).length) return false;
  return fields.every(([name, value]) =>
    hasAllFields(value, Reflect.get(actual, name), isExact || dataFields.has(name)),
  );
}
