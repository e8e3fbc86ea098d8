/** What a template gives, as completion and hover show it: always the same sample, so that a list does not flicker. */
import { parseTemplate, renderTemplate, tryRendering, unknownCalls } from '../template.ts';
import type { Facts } from './facts.ts';

/** undefined when it is no call, or fails. @param call with its braces */
export function exampleOf(call: string, { now = 0, functions }: Facts): string | undefined {
  const template = parseTemplate(call);
  const problems = unknownCalls(template, functions ?? { modules: new Map() });
  if (problems.some(({ severity }) => severity === 'error')) return undefined;
  functions?.seed(1);
  const result = tryRendering(() => renderTemplate(template, now, functions));
  return 'value' in result && result.value !== call ? result.value.replace(/\s+/g, ' ') : undefined;
}

/** For functions that are of no use without arguments. */
export const sampleArguments: Readonly<Record<string, string>> = {
  'date.between': "({from: '2026-01-01', to: '2026-12-31'})",
  'helpers.arrayElement': "(['a', 'b'])",
  'helpers.arrayElements': "(['a', 'b', 'c'])",
  'helpers.fromRegExp': "('[A-Z]-[0-9][0-9]')",
  'helpers.replaceSymbols': "('??-####')",
  'string.fromCharacters': "('abc', 8)",
};
