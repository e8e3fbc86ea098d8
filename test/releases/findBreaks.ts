/** Compares today's results of one use with its recordings. */
import type { RecordedStep } from './recording.ts';

export interface AllowedDifference {
  readonly use: string;
  /** The end of the command. It must match exactly one command of the use. */
  readonly command: string;
  /** The releases whose result differs from today's. */
  readonly releases: readonly string[];
  readonly reason: `${'Corrected' | 'Conflict'}: ${string}`;
  /** Today's result. It can be omitted only if another release has recorded it. */
  readonly today?: string;
  /** The way to get the earlier result, which standard error must name. */
  readonly advice?: RegExp;
}

/** These fields contain the user's data, in which a new field is a change. */
const dataFields: ReadonlySet<string> = new Set(['key', 'value', 'headers']);

/**
 * Describes each difference that is not allowed, and each allowed difference that is stale.
 * @param recorded the steps by release, which have the same commands as `steps`
 */
export function findBreaks(
  steps: readonly RecordedStep[],
  recorded: ReadonlyMap<string, readonly RecordedStep[]>,
  allowed: readonly AllowedDifference[],
): readonly string[] {
  const unmatched = allowed
    .filter((entry) => steps.filter(({ command }) => command.endsWith(entry.command)).length !== 1)
    .map((entry) => `The allowed difference for "${entry.command}" must match exactly one command.`);
  const breaks = steps.flatMap(({ command, result }, index) => {
    const results = new Map([...recorded].map(([release, old]) => [release, old[index]?.result ?? '']));
    const entries = allowed.filter((entry) => command.endsWith(entry.command));
    return checkResult(result, results, entries).map(
      (problem) => `$ ${command}\n${problem}today:\n${result}`,
    );
  });
  return [...unmatched, ...breaks];
}

function checkResult(
  result: string,
  recorded: ReadonlyMap<string, string>,
  entries: readonly AllowedDifference[],
): readonly string[] {
  const problems: string[] = [];
  const expected = new Map(recorded);
  for (const { releases, today } of entries) {
    for (const release of releases) {
      const old = expected.get(release);
      if (old === undefined || isCompatible(old, result))
        problems.push(`The allowed difference from ${release} is stale.\n`);
      expected.delete(release);
    }
    if (today !== undefined) expected.set(`allowed instead of ${releases.join(', ')}`, today);
  }
  if (expected.size === 0) problems.push('The allowed difference needs "today".\n');
  for (const [source, text] of expected)
    if (!isCompatible(text, result)) problems.push(`${source}:\n${text}`);
  return problems;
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
