/** Renders example results of templates for completion and hover. */
import {
  parseTemplate,
  renderTemplate,
  type TemplateFunctions,
  tryRendering,
  unknownCallProblems,
} from '../template.ts';
import type { ServiceData } from './serviceData.ts';

/**
 * Returns an example result, or undefined if the text is not a call or the call fails.
 * @param call The call, including its braces.
 */
export function renderExample(call: string, { now = 0, functions }: ServiceData): string | undefined {
  const template = parseTemplate(call);
  const problems = unknownCallProblems(template, functions ?? { modules: new Map() });
  if (problems.some(({ severity }) => severity === 'error')) return undefined;
  const result = tryRendering(() => renderTemplate(template, now, functions));
  return 'value' in result && result.value !== call ? result.value.replace(/\s+/g, ' ') : undefined;
}

const exampleCache = new WeakMap<TemplateFunctions, ReadonlyMap<string, string | undefined>>();
/** This function is excluded because it logs a warning on every call. */
const deprecatedFunction = 'image.urlLoremFlickr';

/**
 * Returns an example for every function, by name. The result is cached because there are hundreds of
 * functions.
 */
export function getFunctionExamples(functions: TemplateFunctions): ReadonlyMap<string, string | undefined> {
  const examples =
    exampleCache.get(functions) ??
    new Map(
      [...functions.modules]
        .flatMap(([module, methods]) => [...methods].map((method) => `${module}.${method}`))
        .filter((name) => name !== deprecatedFunction)
        .sort()
        .map((name) => [name, renderExample(`{{${name}${sampleArguments[name] ?? ''}}}`, { functions })]),
    );
  exampleCache.set(functions, examples);
  return examples;
}

/** Example arguments for the functions that require them. */
export const sampleArguments: Readonly<Record<string, string>> = {
  'date.between': "({from: '2026-01-01', to: '2026-12-31'})",
  'helpers.arrayElement': "(['a', 'b'])",
  'helpers.arrayElements': "(['a', 'b', 'c'])",
  'helpers.fromRegExp': "('[A-Z]-[0-9][0-9]')",
  'helpers.replaceSymbols': "('??-####')",
  'string.fromCharacters': "('abc', 8)",
};
