/** What a template gives, as completion and hover show it. */
import {
  parseTemplate,
  renderTemplate,
  type TemplateFunctions,
  tryRendering,
  unknownCallProblems,
} from '../template.ts';
import type { ServiceData } from './facts.ts';

/** undefined when it is no call, or fails. @param call with its braces */
export function renderExample(call: string, { now = 0, functions }: ServiceData): string | undefined {
  const template = parseTemplate(call);
  const problems = unknownCallProblems(template, functions ?? { modules: new Map() });
  if (problems.some(({ severity }) => severity === 'error')) return undefined;
  const result = tryRendering(() => renderTemplate(template, now, functions));
  return 'value' in result && result.value !== call ? result.value.replace(/\s+/g, ' ') : undefined;
}

const exampleCache = new WeakMap<TemplateFunctions, ReadonlyMap<string, string | undefined>>();
/** It writes a warning to the log at each call. */
const deprecated = 'image.urlLoremFlickr';

/** Every function by name, with an example. Made once, since there are hundreds. */
export function getFunctionExamples(functions: TemplateFunctions): ReadonlyMap<string, string | undefined> {
  const examples =
    exampleCache.get(functions) ??
    new Map(
      [...functions.modules]
        .flatMap(([module, methods]) => [...methods].map((method) => `${module}.${method}`))
        .filter((name) => name !== deprecated)
        .sort()
        .map((name) => [name, renderExample(`{{${name}${sampleArguments[name] ?? ''}}}`, { functions })]),
    );
  exampleCache.set(functions, examples);
  return examples;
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
