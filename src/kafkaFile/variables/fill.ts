/** Puts the values of a scope into templates. A value is data: braces in it are never read as a template. */
import { type JsonNode, memberOf, nodeOf, parseJson, printJson, stringNode } from '../../schema/exactJson.ts';
import { createProblem, type KafkaFileProblem, truncateText, type ValueOrProblem } from '../syntax.ts';
import {
  parseTemplate,
  renderTemplate,
  type Template,
  type TemplateCall,
  tryRendering,
  unknownCallProblems,
} from '../template.ts';
import type { VariableDefinition } from './definitions.ts';
import { mayBeText, type Reference } from './reference.ts';
import { type BlockResult, escaped, type Scope, withoutSecrets } from './scope.ts';

/** In `json` and `expression`, a value that stands inside a quoted string is escaped. */
export type Quoting = 'none' | 'json' | 'expression';

/** For topics, groups and expectations. The problem's offsets count within the text. */
export function fillText(text: string, scope: Scope, quoting: Quoting = 'none'): ValueOrProblem<string> {
  if (!text.includes('{{')) return { value: text };
  const bound = bindText(text, scope, quoting);
  const { functions, now, seed } = scope.variables;
  functions?.seed(seed);
  return 'problem' in bound ? bound : tryRendering(() => renderTemplate(bound.value, now, functions));
}

/** `json` for a template that begins as an object, an array or a string does. */
export function quotingOf({ text, calls }: Template): Quoting {
  return calls[0]?.start !== 0 && /^(?:\{\s*"|\[\s*[[{"\d-]|")/.test(text) ? 'json' : 'none';
}

/** The template with a literal in place of each reference; its functions are still to be called. */
export function bind(
  template: Template,
  scope: Scope,
  quoting = quotingOf(template),
): ValueOrProblem<Template> {
  if (!template.calls.some(({ kind }) => kind === 'reference')) return { value: template };
  const calls: TemplateCall[] = [];
  let quote = '';
  for (const call of template.calls) {
    quote = openQuote(template.text.slice(calls.at(-1)?.end ?? 0, call.start), quote, quoting);
    if (call.kind !== 'reference') {
      calls.push(call);
      continue;
    }
    const { start, end } = call;
    const found = lookUp(call, scope);
    if (found === undefined) {
      // An expectation about a misspelt name must not be judged as text.
      if (!mayBeText(call) || quoting === 'expression') return { problem: unknownName(call) };
      calls.push(call);
    } else if ('problem' in found) {
      const { code, severity, template, values } = found.problem;
      return { problem: { code, severity, template, values, start, end } };
    } else if (
      quote === '' &&
      mustBeJson(found.value, template, call, quoting) &&
      parseJson(found.value).problem
    ) {
      const text =
        '"{0}" is "{1}", which is not valid JSON. Correct the value, or put the template in quotes.';
      return {
        problem: createProblem(
          'variable',
          'error',
          call,
          text,
          call.written,
          truncateText(withoutSecrets(found.value, scope.variables)),
        ),
      };
    } else {
      calls.push({
        kind: 'literal',
        start,
        end,
        text: quote === '' ? found.value : escaped(found.value, quote),
      });
    }
  }
  return { value: { ...template, calls } };
}

/** What is said of a reference that names nothing. */
export function unknownName(reference: Reference): KafkaFileProblem {
  const { name, path } = reference;
  const say = (template: string): KafkaFileProblem =>
    createProblem('variable', 'error', reference, template, name);
  if (name === 'row')
    return say(
      '"{0}" is not available here. Use it in the key and headers of a block with "-- @messages:", or in the value if that names a file.',
    );
  if (name === 'env') return say('Write one name after "{0}", such as env.HOME.');
  return path.length === 0
    ? say('Variable "{0}" is not defined. Add "-- @var {0} = …" above, or set it in .eddy/environments.json.')
    : say('This file has no block "PRODUCER {0}". Check the name.');
}

function bindText(text: string, scope: Scope, quoting: Quoting): ValueOrProblem<Template> {
  const template = parseTemplate(text, true);
  const unknown = unknownCallProblems(template, scope.variables.functions ?? { modules: new Map() });
  const error = [...template.problems, ...unknown].find(
    ({ severity }) => severity === 'error' || quoting === 'expression',
  );
  return error === undefined ? bind(template, scope, quoting) : { problem: { ...error, severity: 'error' } };
}

/**
 * In `"total": {{row.total}},` an empty cell would break the JSON. In an expression, `2026-11-02` would be a
 * subtraction.
 */
function mustBeJson(value: string, { text }: Template, { start, end }: Reference, quoting: Quoting): boolean {
  if (quoting === 'expression') return /^\d/.test(value);
  return (
    quoting === 'json' && text.slice(0, start).trimEnd().endsWith(':') && /^\s*[,}]/.test(text.slice(end))
  );
}

const quotes: Readonly<Record<Quoting, string>> = { none: '', json: '"', expression: `"'` };

/** The quote that is open after a text; '' for none. */
function openQuote(text: string, before: string, quoting: Quoting): string {
  let open = before;
  for (const [mark] of text.matchAll(/\\.|["']/g)) {
    if (mark === open) open = '';
    else if (open === '' && quotes[quoting].includes(mark)) open = mark;
  }
  return open;
}

/** undefined when nothing has the name. */
function lookUp(reference: Reference, scope: Scope): ValueOrProblem<string> | undefined {
  const { name, path } = reference;
  if (name === 'row') return scope.row && partOf(scope.row, path, reference);
  if (name === 'env') return path.length === 1 ? ofProcess(path.join(), scope) : undefined;
  if (path.length === 0) return ofVariable(name, scope);
  if (!scope.producers.has(name)) return undefined;
  const result = scope.variables.results.get(name);
  return result === undefined
    ? refusal('"PRODUCER {0}" has not published a message yet. Run that block first.', name)
    : ofResult(result, reference);
}

function ofProcess(name: string, { variables: { processEnvironment } }: Scope): ValueOrProblem<string> {
  if (processEnvironment === undefined) {
    return refusal(
      'Environment variable {0} is not read in Restricted Mode. Trust the workspace first.',
      name,
    );
  }
  const value = processEnvironment[name];
  return typeof value === 'string'
    ? { value }
    : refusal('Environment variable {0} is not set. Set it before you start Eddy.', name);
}

function ofVariable(name: string, scope: Scope): ValueOrProblem<string> | undefined {
  const { overrides, environment, secrets } = scope.variables;
  const index = scope.definitions.findLastIndex((one) => one.name.text === name);
  const definition = scope.definitions[index];
  if (definition !== undefined && !overrides.has(name)) {
    // It sees only what stands above it, so there are no cycles.
    return ofDefinition(definition, {
      ...scope,
      definitions: scope.definitions.slice(0, index),
      row: undefined,
    });
  }
  const value = overrides.get(name) ?? secrets.get(name) ?? environment.get(name);
  if (value !== undefined) return { value };
  if (!secrets.has(name)) return undefined;
  return refusal('Secret "{0}" has no value. Pass --var {0}=…, or set the environment variable {0}.', name);
}

/** Variables that repeat each other double with every line. */
const longestVariable = 10_000_000;

function ofDefinition({ name, value }: VariableDefinition, scope: Scope): ValueOrProblem<string> {
  const { generated, seed } = scope.variables;
  const known = generated.get(value.start);
  if (known !== undefined) return { value: known };
  const variables = { ...scope.variables, seed: seed + value.start };
  const read = fillText(value.text, { ...scope, variables }, quotingOf(parseTemplate(value.text, true)));
  if ('problem' in read) return read;
  if (read.value.length > longestVariable)
    return refusal('Variable "{0}" is longer than 10 MB. Shorten it.', name.text);
  generated.set(value.start, read.value);
  return read;
}

function ofResult(result: BlockResult, reference: Reference): ValueOrProblem<string> {
  const [part, ...rest] = reference.path;
  if (part === 'offset' && result.offset < 0) {
    return refusal('The offset of "{0}" is unknown because it was published with acks=0.', reference.name);
  }
  const text = part === 'key' || part === 'value' ? result[part] : null;
  if (text !== null && rest.length > 0)
    return partOf(parseJson(text).node ?? stringNode(text), rest, reference);
  const headers = Object.fromEntries(result.headers.map(({ key, value }) => [key, value]));
  return partOf(nodeOf({ ...result, headers }), reference.path, reference);
}

const mostFieldsNamed = 12;

/** A string without its quotes, anything else as JSON with all its digits. */
function partOf(whole: JsonNode, path: readonly string[], { written }: Reference): ValueOrProblem<string> {
  let node = whole;
  for (const step of path) {
    const next = node.type === 'array' ? node.items[Number(step)] : memberOf(node, step);
    if (next === undefined) {
      const names =
        node.type === 'object' ? node.members.slice(0, mostFieldsNamed).map(({ name }) => name.value) : [];
      return names.length === 0
        ? refusal('Cannot fill in "{0}": there is no field "{1}".', written, step)
        : refusal(
            'Cannot fill in "{0}": there is no field "{1}". Fields: {2}.',
            written,
            step,
            names.join(', '),
          );
    }
    node = next;
  }
  return { value: node.type === 'string' ? node.value : printJson(node) };
}

/** `bind` gives it its place. */
function refusal(template: string, ...values: readonly string[]): ValueOrProblem<never> {
  return { problem: createProblem('variable', 'error', { start: 0, end: 0 }, template, ...values) };
}
