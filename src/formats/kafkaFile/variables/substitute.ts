/**
 * Substitutes the values of a scope into templates. Values are plain data, so braces in them are never parsed
 * as templates.
 */
import {
  getMember,
  type JsonNode,
  parseJson,
  printJson,
  stringNode,
  toJsonNode,
} from '../../schema/exactJson.ts';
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
import { mayBeText, type VariableReference } from './reference.ts';
import { type BlockResult, escapeString, maskSecrets, type VariableScope } from './scope.ts';

/** The syntax around a reference. In `json` and `expression`, a value inside a quoted string is escaped. */
export type Quoting = 'none' | 'json' | 'expression';

/** Renders a topic, group or expectation text. Problem offsets are relative to the text. */
export function substituteText(
  text: string,
  scope: VariableScope,
  quoting: Quoting = 'none',
): ValueOrProblem<string> {
  if (!text.includes('{{')) return { value: text };
  const boundTemplate = bindText(text, scope, quoting);
  const { functions, now, seed } = scope.variables;
  functions?.seed(seed);
  return 'problem' in boundTemplate
    ? boundTemplate
    : tryRendering(() => renderTemplate(boundTemplate.value, now, functions));
}

/** Returns `json` if the template starts like a JSON object, array or string. */
export function detectQuoting({ text, calls }: Template): Quoting {
  return calls[0]?.start !== 0 && /^(?:\{\s*"|\[\s*[[{"\d-]|")/.test(text) ? 'json' : 'none';
}

/** Replaces each reference in a template with a literal. Function calls are left for rendering. */
export function bindVariables(
  template: Template,
  scope: VariableScope,
  quoting = detectQuoting(template),
): ValueOrProblem<Template> {
  if (!template.calls.some(({ kind }) => kind === 'reference')) return { value: template };
  const calls: TemplateCall[] = [];
  let quote = '';
  for (const call of template.calls) {
    quote = trackOpenQuote(template.text.slice(calls.at(-1)?.end ?? 0, call.start), quote, quoting);
    if (call.kind !== 'reference') {
      calls.push(call);
      continue;
    }
    const { start, end } = call;
    const resolved = resolveReference(call, scope);
    if (resolved === undefined) {
      // In an expectation, a misspelled name must be an error instead of being compared as text.
      if (!mayBeText(call) || quoting === 'expression') return { problem: unknownReferenceProblem(call) };
      calls.push(call);
    } else if ('problem' in resolved) {
      const { code, severity, template, values } = resolved.problem;
      return { problem: { code, severity, template, values, start, end } };
    } else if (
      quote === '' &&
      mustBeJson(resolved.value, template, call, quoting) &&
      parseJson(resolved.value).problem
    ) {
      const text =
        '"{0}" is "{1}", which is not valid JSON. Correct the value, or put the template in quotes.';
      return {
        problem: createProblem(
          'variable',
          'error',
          call,
          text,
          call.source,
          truncateText(maskSecrets(resolved.value, scope.variables)),
        ),
      };
    } else {
      calls.push({
        kind: 'literal',
        start,
        end,
        text: quote === '' ? resolved.value : escapeString(resolved.value, quote),
      });
    }
  }
  return { value: { ...template, calls } };
}

/** Returns the problem for a reference that cannot be resolved. */
export function unknownReferenceProblem(reference: VariableReference): KafkaFileProblem {
  const { name, path } = reference;
  const createError = (template: string): KafkaFileProblem =>
    createProblem('variable', 'error', reference, template, name);
  if (name === 'row')
    return createError(
      '"{0}" is not available here. Use it in the key and headers of a block with "-- @messages:", or in the value if that names a file.',
    );
  if (name === 'env') return createError('Write one name after "{0}", such as env.HOME.');
  if (path.length > 0) return createError('This file has no block "PRODUCER {0}". Check the name.');
  const template =
    'Variable "{0}" is not defined. Add "-- @var {0} = …" above, or set it in .eddy/environments.json. To publish it as text, write {1}.';
  return createProblem('variable', 'error', reference, template, name, `{{'{{${name}}}'}}`);
}

function bindText(text: string, scope: VariableScope, quoting: Quoting): ValueOrProblem<Template> {
  const template = parseTemplate(text, true);
  const unknownCalls = unknownCallProblems(template, scope.variables.functions ?? { modules: new Map() });
  const error = [...template.problems, ...unknownCalls].find(
    ({ severity }) => severity === 'error' || quoting === 'expression',
  );
  return error === undefined
    ? bindVariables(template, scope, quoting)
    : { problem: { ...error, severity: 'error' } };
}

/**
 * Returns true if a value that is inserted without quotes must be valid JSON. For example, an empty CSV cell
 * would make `"total": {{row.total}},` invalid, and an expression would treat `2026-11-02` as a subtraction.
 */
function mustBeJson(
  value: string,
  { text }: Template,
  { start, end }: VariableReference,
  quoting: Quoting,
): boolean {
  if (quoting === 'expression') return /^\d/.test(value);
  return (
    quoting === 'json' && text.slice(0, start).trimEnd().endsWith(':') && /^\s*[,}]/.test(text.slice(end))
  );
}

const quotes: Readonly<Record<Quoting, string>> = { none: '', json: '"', expression: `"'` };

/** Returns the quote character that is still open after a text, or '' if there is none. */
function trackOpenQuote(text: string, initialQuote: string, quoting: Quoting): string {
  let openQuote = initialQuote;
  for (const [token] of text.matchAll(/\\.|["']/g)) {
    if (token === openQuote) openQuote = '';
    else if (openQuote === '' && quotes[quoting].includes(token)) openQuote = token;
  }
  return openQuote;
}

/** Resolves a reference. Returns undefined if the name is unknown. */
function resolveReference(
  reference: VariableReference,
  scope: VariableScope,
): ValueOrProblem<string> | undefined {
  const { name, path } = reference;
  if (name === 'row') return scope.row && selectPath(scope.row, path, reference);
  if (name === 'env') return path.length === 1 ? resolveEnvironmentVariable(path.join(), scope) : undefined;
  if (path.length === 0) return resolveVariable(name, scope);
  if (!scope.producers.has(name)) return undefined;
  const result = scope.variables.results.get(name);
  return result === undefined
    ? variableError('"PRODUCER {0}" has not published a message yet. Run that block first.', name)
    : resolveBlockResult(result, reference);
}

function resolveEnvironmentVariable(
  name: string,
  { variables: { processEnvironment } }: VariableScope,
): ValueOrProblem<string> {
  if (processEnvironment === undefined) {
    return variableError(
      'Environment variable {0} is not read in Restricted Mode. Trust the workspace first.',
      name,
    );
  }
  const value = processEnvironment[name];
  return typeof value === 'string'
    ? { value }
    : variableError('Environment variable {0} is not set. Set it before you start Eddy.', name);
}

function resolveVariable(name: string, scope: VariableScope): ValueOrProblem<string> | undefined {
  const { overrides, environment, secrets } = scope.variables;
  const index = scope.definitions.findLastIndex((candidate) => candidate.name.text === name);
  const definition = scope.definitions[index];
  if (definition !== undefined && !overrides.has(name)) {
    // A definition can only refer to earlier ones, which rules out cycles.
    return evaluateDefinition(definition, {
      ...scope,
      definitions: scope.definitions.slice(0, index),
      row: undefined,
    });
  }
  const value = overrides.get(name) ?? secrets.get(name) ?? environment.get(name);
  if (value !== undefined) return { value };
  if (!secrets.has(name)) return undefined;
  return variableError(
    'Secret "{0}" has no value. Pass --var {0}=…, or set the environment variable {0}.',
    name,
  );
}

/**
 * Limits the length of a variable. If each variable uses the previous one twice, the length doubles with
 * every line.
 */
const maxVariableLength = 10_000_000;
/** Each variable of a chain is a level of recursion. */
const maxVariableDepth = 100;

function evaluateDefinition(
  { name, value }: VariableDefinition,
  scope: VariableScope,
): ValueOrProblem<string> {
  const { generated, seed } = scope.variables;
  const cached = generated.get(value.start);
  if (cached !== undefined) return { value: cached };
  const depth = (scope.depth ?? 0) + 1;
  if (depth > maxVariableDepth) {
    const template = 'Variable "{0}" is in a chain of more than {1} variables. Shorten the chain.';
    return variableError(template, name.text, String(maxVariableDepth));
  }
  const variables = { ...scope.variables, seed: seed + value.start };
  const result = substituteText(
    value.text,
    { ...scope, variables, depth },
    detectQuoting(parseTemplate(value.text, true)),
  );
  if ('problem' in result) return result;
  if (result.value.length > maxVariableLength)
    return variableError('Variable "{0}" is longer than 10 MB. Shorten it.', name.text);
  generated.set(value.start, result.value);
  return result;
}

function resolveBlockResult(result: BlockResult, reference: VariableReference): ValueOrProblem<string> {
  const [part, ...rest] = reference.path;
  if (part === 'offset' && result.offset < 0) {
    return variableError(
      'The offset of "{0}" is unknown because it was published with acks=0.',
      reference.name,
    );
  }
  const text = part === 'key' || part === 'value' ? result[part] : null;
  if (text !== null && rest.length > 0)
    return selectPath(parseJson(text).node ?? stringNode(text), rest, reference);
  const headers = Object.fromEntries(result.headers.map(({ key, value }) => [key, value]));
  return selectPath(toJsonNode({ ...result, headers }), reference.path, reference);
}

const maxListedFields = 12;

/**
 * Returns the value at a path. A string is returned without quotes, and any other value as JSON with full
 * precision.
 */
function selectPath(
  root: JsonNode,
  path: readonly string[],
  { source }: VariableReference,
): ValueOrProblem<string> {
  let node = root;
  for (const segment of path) {
    const next = node.type === 'array' ? node.items[Number(segment)] : getMember(node, segment);
    if (next === undefined) {
      const names =
        node.type === 'object' ? node.members.slice(0, maxListedFields).map(({ name }) => name.value) : [];
      return names.length === 0
        ? variableError('Cannot fill in "{0}": there is no field "{1}".', source, segment)
        : variableError(
            'Cannot fill in "{0}": there is no field "{1}". Fields: {2}.',
            source,
            segment,
            names.join(', '),
          );
    }
    node = next;
  }
  return { value: node.type === 'string' ? node.value : printJson(node) };
}

/** Creates an error without a position. `bindVariables` adds the position. */
function variableError(template: string, ...values: readonly string[]): ValueOrProblem<never> {
  return { problem: createProblem('variable', 'error', { start: 0, end: 0 }, template, ...values) };
}
