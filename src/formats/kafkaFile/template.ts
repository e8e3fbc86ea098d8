/**
 * Parses and renders templates such as `{{string.uuid}}` and `{{$timestamp}}` in keys, headers and values. It
 * distinguishes malformed templates from ordinary nested JSON. The caller provides the functions.
 */

import { errorMessage } from '../../base/errors.ts';
import { readArguments } from './arguments.ts';
import { findReplacement, legacyCallProblem, removedFunctionHints } from './legacyFunctions.ts';
import { callWithoutOpeningBraces, literalAt } from './literal.ts';
import { createProblem, type KafkaFileProblem, type Span, type ValueOrProblem } from './syntax.ts';
import { referenceAt, type VariableReference } from './variables/reference.ts';
import { clockVariables } from './vocabulary.ts';

/**
 * The functions that templates can call. They are injected because there are hundreds of them and their
 * results are random.
 */
export interface TemplateFunctions {
  /** Method names by module. Calls to anything else are reported as problems. */
  readonly modules: ReadonlyMap<string, ReadonlySet<string>>;
  /** Seeds the generator. The same seed and the same calls yield the same values. */
  seed(seed: number): void;
  /** Calls a function. Throws if the function rejects its arguments. */
  call(module: string, method: string, values: readonly unknown[]): unknown;
}

export type ClockVariable = (typeof clockVariables)[number]['text'];
const clockNames = clockVariables.map(({ text }) => text);

/** A recognized `{{…}}` expression. The span includes the braces. */
export type TemplateCall =
  | VariableReference
  | (Span & { readonly kind: 'clock'; readonly name: ClockVariable })
  /** Escaped text that is sent unchanged, such as `{{'{{name}}'}}`. */
  | (Span & { readonly kind: 'literal'; readonly text: string })
  | (Span & {
      readonly kind: 'function';
      readonly module: string;
      readonly method: string;
      readonly values: readonly unknown[];
    });

export interface Template {
  readonly text: string;
  readonly calls: readonly TemplateCall[];
  /** Syntax problems, with offsets relative to the text. A template with errors cannot be used. */
  readonly problems: readonly KafkaFileProblem[];
}

/** Thrown when a template function rejects its arguments or fails. */
export class TemplateCallError extends Error {
  readonly call: string;

  constructor(call: string, reason: string) {
    super(reason);
    this.call = call;
  }
}

/**
 * Limits the number of reported problems. Any error prevents sending, so the rest of the text need not be
 * parsed.
 */
const maxErrors = 100;
const maxWarnings = 100;

/**
 * Parses a template.
 * @param isInFile True for text from a `.kafka` file, and false for text from the Publish form. The form has
 * no variables, and it treats an unclosed template as an error.
 */
export function parseTemplate(text: string, isInFile = false): Template {
  const calls: TemplateCall[] = [];
  const problems: KafkaFileProblem[] = [];
  let errorCount = 0;
  let at = 0;
  const acceptsWarnings = (): boolean => problems.length - errorCount < maxWarnings;
  // In a file, the text after the last "}}" can only produce warnings, so it is skipped once the warning
  // limit is reached.
  const lastClosingBraces = isInFile ? text.lastIndexOf('}}') : text.length;
  while (at < (acceptsWarnings() ? text.length : lastClosingBraces) && errorCount < maxErrors) {
    const open = findOpeningBraces(text, at);
    const unopenedProblems = unopenedCallProblems(text, at, open);
    problems.push(...unopenedProblems);
    errorCount += unopenedProblems.length;
    if (open === text.length) {
      break;
    }
    const reference = isInFile ? referenceAt(text, open) : undefined;
    const result = reference === undefined ? readCall(text, open, isInFile) : { call: reference };
    if ('call' in result) {
      calls.push(result.call);
      at = result.call.end;
    } else {
      const newErrors = result.problems.filter(({ severity }) => severity === 'error');
      problems.push(...(acceptsWarnings() ? result.problems : newErrors));
      errorCount += newErrors.length;
      at = result.end;
    }
  }
  return { text, calls, problems };
}

/** Reports syntactically valid calls to functions that do not exist. */
export function unknownCallProblems(
  template: Template,
  functions: Pick<TemplateFunctions, 'modules'>,
): readonly KafkaFileProblem[] {
  return template.calls.flatMap((call) => {
    if (call.kind !== 'function') {
      return [];
    }
    const methods = functions.modules.get(call.module);
    const start = call.start + 2 + (methods === undefined ? 0 : call.module.length + 1);
    const name = methods === undefined ? call.module : call.method;
    if (methods?.has(call.method) === true) {
      return [];
    }
    const span = { start, end: start + name.length };
    const replacement = findReplacement(call, functions);
    if (replacement !== undefined) return [legacyCallProblem(call, replacement, template.text)];
    const qualifiedName = `${call.module}.${call.method}`;
    const hint = removedFunctionHints.get(qualifiedName);
    if (hint !== undefined) return [createProblem('template', 'error', span, hint, qualifiedName)];
    return [
      methods === undefined
        ? createProblem('template', 'error', span, 'Unknown template module "{0}".', name)
        : createProblem(
            'template',
            'error',
            span,
            'Template module "{0}" has no method "{1}".',
            call.module,
            name,
          ),
    ];
  });
}

/**
 * Replaces the calls in a template with their results. `now` is in milliseconds since the epoch. `functions`
 * may be omitted if no call needs them. Throws a `TemplateCallError` if a function fails.
 */
export function renderTemplate(
  template: Template,
  now: number,
  functions?: TemplateFunctions,
  onCall?: (call: Span, result: Span) => void,
): string {
  let rendered = '';
  let at = 0;
  for (const call of template.calls) {
    const start = rendered.length + call.start - at;
    rendered += template.text.slice(at, call.start) + renderCall(call, now, functions);
    onCall?.(call, { start, end: rendered.length });
    at = call.end;
  }
  return rendered + template.text.slice(at);
}

/** Runs `render` and converts a `TemplateCallError` to a problem. */
export function tryRendering(render: () => string): ValueOrProblem<string> {
  try {
    return { value: render() };
  } catch (error) {
    if (!(error instanceof TemplateCallError)) throw error;
    const emptySpan = { start: 0, end: 0 };
    return {
      problem: createProblem(
        'template',
        'error',
        emptySpan,
        'Template "{0}" failed: {1}',
        error.call,
        error.message,
      ),
    };
  }
}

function renderCall(call: TemplateCall, now: number, functions: TemplateFunctions | undefined): string {
  if (call.kind === 'clock') return renderClock(call.name, now);
  if (call.kind === 'literal') return call.text;
  if (call.kind === 'reference') return `{{${call.source}}}`;
  const value = invokeFunction(call, functions);
  const isPlain =
    value !== null && typeof value === 'object' && Object.getPrototypeOf(value) === Object.prototype;
  return isPlain ? JSON.stringify(value) : String(value);
}

function invokeFunction(
  { module, method, values }: TemplateCall & { readonly kind: 'function' },
  functions: TemplateFunctions | undefined,
): unknown {
  try {
    const replacement = functions && findReplacement({ module, method, values }, functions);
    return replacement?.isDropIn
      ? functions?.call(replacement.module, replacement.method, [...values, ...replacement.defaults])
      : functions?.call(module, method, values);
  } catch (error) {
    throw new TemplateCallError(`${module}.${method}`, errorMessage(error));
  }
}

function renderClock(name: ClockVariable, now: number): string {
  switch (name) {
    case '$timestamp':
    case '$date.now':
      return String(now);
    case '$date.iso':
      return new Date(now).toISOString();
    case '$date.unix':
      return String(Math.floor(now / 1000));
  }
}

/**
 * Returns the offset of the next `{{`, or the text length if there is none. In a run of three or more braces,
 * the last two open the template.
 */
function findOpeningBraces(text: string, from: number): number {
  let open = text.indexOf('{{', from);
  if (open === -1) {
    return text.length;
  }
  while (text[open + 2] === '{') {
    open += 1;
  }
  return open;
}

/** No handwritten call is this long. The limit keeps parsing fast for multi-megabyte lines. */
const maxCallLength = 500;
/**
 * Reports `}}` without a matching `{{`. Nested JSON objects also end with `}}`, so the braces are only an
 * error if the text before them looks like a call.
 */
function unopenedCallProblems(text: string, from: number, to: number): readonly KafkaFileProblem[] {
  const fragment = text.slice(from, to);
  if (!fragment.includes('}}')) return [];
  const problems: KafkaFileProblem[] = [];
  for (const { index, 1: call = '' } of fragment.matchAll(callWithoutOpeningBraces)) {
    const span = { start: from + index - call.length, end: from + index + 2 };
    problems.push(createProblem('template', 'error', span, 'Template "{0}" must start with {{.', call));
  }
  return problems;
}

type ReadCallResult =
  { readonly call: TemplateCall } | { readonly problems: readonly KafkaFileProblem[]; readonly end: number };

const functionName = /([a-z]\w*)\.([a-zA-Z]\w*)/y;

function readCall(text: string, open: number, isInFile: boolean): ReadCallResult {
  const start = open + 2;
  const clock = clockNames.find((name) => text.startsWith(`${name}}}`, start));
  if (clock !== undefined) {
    return { call: { kind: 'clock', name: clock, start: open, end: start + clock.length + 2 } };
  }
  const literal = literalAt(text, open);
  if (literal !== undefined) return { call: { kind: 'literal', ...literal } };
  functionName.lastIndex = start;
  const match = functionName.exec(text);
  const [name, module, method] = match ?? [];
  if (name !== undefined && module !== undefined && method !== undefined) {
    const after = start + name.length;
    const parsed = text[after] === '(' ? readCallArguments(text, after + 1) : { values: [], end: after };
    if (parsed !== undefined && text.startsWith('}}', parsed.end)) {
      return {
        call: { kind: 'function', module, method, values: parsed.values, start: open, end: parsed.end + 2 },
      };
    }
  }
  return explainInvalidCall(text, open, isInFile);
}

/**
 * Parses the arguments as literals. If that fails, everything up to `)}}` becomes one string argument, as in
 * faker.
 */
function readCallArguments(text: string, start: number): ReturnType<typeof readArguments> {
  const parsed = readArguments(text, start);
  if (parsed !== undefined && text.startsWith('}}', parsed.end)) {
    return parsed;
  }
  callEnd.lastIndex = start;
  const close = callEnd.exec(text);
  return close?.[0] === ')}}'
    ? { values: [text.slice(start, close.index).trim()], end: close.index + 1 }
    : undefined;
}

/**
 * Matches the end of a call or the start of the next template, because a call cannot extend into the next
 * one.
 */
const callEnd = /\{\{|\)\}\}/g;

/**
 * Reports the problems of a `{{` that does not start a valid call. Most template syntax of other tools is
 * ignored.
 */
function explainInvalidCall(text: string, open: number, isInFile: boolean): ReadCallResult {
  const start = open + 2;
  const relativeClose = text.slice(start, start + maxCallLength).indexOf('}}');
  const close = relativeClose === -1 ? -1 : start + relativeClose;
  const startsCall = /[a-z$]/.test(text[start] ?? '');
  // If the JSON string or the line ends before "}}", the template is unclosed. Later braces do not belong to
  // it.
  const unfinishedCall = /^[a-z][\w.]*\}?(?=[",\r\n])/.exec(text.slice(start, start + maxCallLength))?.[0];
  if (close === -1 || unfinishedCall !== undefined) {
    const rest = unfinishedCall ?? text.slice(start, start + maxCallLength);
    const newline = rest.search(/[\r\n]/);
    const span = { start: open, end: start + (newline === -1 ? rest.length : newline) };
    const excerpt = text.slice(start, span.end).trim();
    const template = 'Template "{0}" does not end with }}, so it is published as plain text.';
    const unclosedProblem = isInFile
      ? createProblem('template', 'warning', span, template, excerpt)
      : createProblem('template', 'error', span, 'Template "{0}" must end with }}.', excerpt);
    return { problems: startsCall ? [unclosedProblem] : [], end: start };
  }
  const content = text.slice(start, close);
  const span = { start: open, end: close + 2 };
  const inner = content.indexOf('{{');
  if (inner !== -1) {
    const token = { start: start + inner, end: start + inner + 2 };
    const nestingProblem = createProblem('template', 'error', token, 'Unexpected {{ inside a template.');
    return { problems: startsCall ? [nestingProblem] : [], end: startsCall ? close + 2 : start + inner };
  }
  const end = close + 2;
  if (startsCall && content[0] !== '$') {
    const template = 'Template "{0}" is not a function call. Write it like string.uuid or number.int(10).';
    return { problems: [createProblem('template', 'error', span, template, content)], end };
  }
  const looksLikeTemplate = /^\$?[\w.$\s]*(?:\(.*\))?$/.test(content.trim());
  const template = '"{0}" is not a template, so it is published as plain text.';
  return {
    problems: looksLikeTemplate
      ? [createProblem('template', 'warning', span, template, text.slice(open, end))]
      : [],
    end,
  };
}
