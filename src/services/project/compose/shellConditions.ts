/** Decides the simple conditions of a shell script, and merges the variables of undecided branches. */
import type { ShellVariables } from './shellStatements.ts';
import { unknownText } from './variables.ts';

/** Commands that are assumed to succeed. */
const reliablePrograms = new Set(['true', ':', 'echo', 'printf', 'sleep', 'cd', 'set']);
/** The signs of the difference for which each operator is true. */
const comparisons = new Map([
  ['-eq', [0]],
  ['-ne', [-1, 1]],
  ['-lt', [-1]],
  ['-le', [-1, 0]],
  ['-gt', [1]],
  ['-ge', [0, 1]],
]);

/** Returns whether an expanded command succeeds, or undefined if that is not known before it runs. */
export function predictSuccess([program = '', ...args]: readonly string[]): boolean | undefined {
  if (reliablePrograms.has(program)) return true;
  if (program === 'false') return false;
  if (program === 'test') return evaluateTest(args);
  const brackets = `${program}${args.at(-1)}`;
  return brackets === '[]' || brackets === '[[]]' ? evaluateTest(args.slice(0, -1)) : undefined;
}

function evaluateTest(args: readonly string[]): boolean | undefined {
  if (args.length > 4 || args.some((arg) => arg.includes(unknownText))) return undefined;
  const [first = '', second = '', third = ''] = args;
  if (first === '!') return negate(evaluateTest(args.slice(1)));
  if (first === '-z' && args.length <= 2) return second === '';
  if (first === '-n' && args.length === 2) return second !== '';
  return args.length === 3 ? compare(first, second, third) : undefined;
}

function compare(left: string, operator: string, right: string): boolean | undefined {
  if (operator === '=' || operator === '==') return matchLiteral(left, right);
  if (operator === '!=') return negate(matchLiteral(left, right));
  if (![left, right].every((text) => /^-?\d{1,15}$/.test(text))) return undefined;
  return comparisons.get(operator)?.includes(Math.sign(Number(left) - Number(right)));
}

/** Returns undefined for unknown text, and for a pattern with wildcards. */
export function matchLiteral(text: string, pattern: string): boolean | undefined {
  if (`${text}${pattern}`.includes(unknownText) || /[*?[]/.test(pattern)) return undefined;
  return text === pattern;
}

function negate(result: boolean | undefined): boolean | undefined {
  return result === undefined ? undefined : !result;
}

/** Returns the variables after one of two branches. The words in which their values differ are unknown. */
export function mergeVariables(
  a: ShellVariables,
  b: ShellVariables,
  spend: (work: number) => void,
): ShellVariables {
  const merged = new Map([...a, ...b]);
  spend(merged.size);
  for (const name of merged.keys()) {
    const [left = [unknownText], right = [unknownText]] = [a.get(name), b.get(name)];
    if (left === right) continue;
    spend(left.join().length + right.join().length);
    merged.set(name, zip(left, right, mergeWords));
  }
  return merged;
}

function mergeWords(a = unknownText, b = unknownText): string {
  if (a === b) return a;
  return zip(a.split(/\s+/), b.split(/\s+/), (left = unknownText, right) =>
    left === right ? left : unknownText,
  ).join(' ');
}

function zip(
  a: readonly string[],
  b: readonly string[],
  merge: (a?: string, b?: string) => string,
): string[] {
  return Array.from({ length: Math.max(a.length, b.length) }, (_, index) => merge(a[index], b[index]));
}
