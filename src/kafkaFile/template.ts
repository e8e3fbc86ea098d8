/**
 * Templates in keys, headers and values: `{{string.uuid}}`, `{{$timestamp}}`. Finds them, tells mistakes
 * from ordinary nested JSON, and fills them in; it does not know the functions themselves.
 */

import { errorMessage } from '../base/errors.ts';
import { readArguments } from './arguments.ts';
import { formerCall, successorOf, withoutSuccessor } from './formerNames.ts';
import { literalAt, lostCall } from './literal.ts';
import { type Problem, problem, type Read, type Span } from './syntax.ts';
import { type Reference, referenceAt } from './variables/reference.ts';
import { clocks } from './vocabulary.ts';

/** The functions templates call, handed in: there are hundreds and they are random. */
export interface TemplateFunctions {
  /** Methods by module; what is not listed is reported. */
  readonly modules: ReadonlyMap<string, ReadonlySet<string>>;
  /** After the same seed the same calls give the same values. */
  seed(seed: number): void;
  /** Throws an Error when the function refuses its arguments. */
  call(module: string, method: string, values: readonly unknown[]): unknown;
}

export type Clock = (typeof clocks)[number]['text'];
const clockNames = clocks.map(({ text }) => text);

/** A `{{…}}` with a meaning; the span includes the braces. */
export type TemplateCall =
  | Reference
  | (Span & { readonly kind: 'clock'; readonly name: Clock })
  /** `{{'{{name}}'}}`: what is sent as it stands. */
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
  /** Mistakes of writing, with offsets in the text; those of severity `error` make it useless. */
  readonly problems: readonly Problem[];
}

/** A function of a template that refused its arguments, or failed on them. */
export class TemplateFailure extends Error {
  readonly call: string;

  constructor(call: string, reason: string) {
    super(reason);
    this.call = call;
  }
}

/** More than anybody reads. With an error nothing is sent, so what follows need not be looked at. */
const mostErrors = 100;
const mostWarnings = 100;

/**
 * @param isInFile the Publish form has no variables, and no warnings: an unfinished template is an error
 * there
 */
export function parseTemplate(text: string, isInFile = false): Template {
  const calls: TemplateCall[] = [];
  const problems: Problem[] = [];
  let errors = 0;
  let at = 0;
  const wantsWarnings = (): boolean => problems.length - errors < mostWarnings;
  // In a file, only warnings can follow the last "}}".
  const lastClose = isInFile ? text.lastIndexOf('}}') : text.length;
  while (at < (wantsWarnings() ? text.length : lastClose) && errors < mostErrors) {
    const open = opening(text, at);
    const stray = strayEnds(text, at, open);
    problems.push(...stray);
    errors += stray.length;
    if (open === text.length) {
      break;
    }
    const reference = isInFile ? referenceAt(text, open) : undefined;
    const found = reference === undefined ? readCall(text, open, isInFile) : { call: reference };
    if ('call' in found) {
      calls.push(found.call);
      at = found.call.end;
    } else {
      const grave = found.problems.filter(({ severity }) => severity === 'error');
      problems.push(...(wantsWarnings() ? found.problems : grave));
      errors += grave.length;
      at = found.end;
    }
  }
  return { text, calls, problems };
}

/** Problems of calls that are well written but call nothing there is. */
export function unknownCalls(
  template: Template,
  functions: Pick<TemplateFunctions, 'modules'>,
): readonly Problem[] {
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
    const successor = successorOf(call, functions);
    if (successor !== undefined) return [formerCall(call, successor, template.text)];
    const former = `${call.module}.${call.method}`;
    const advice = withoutSuccessor.get(former);
    if (advice !== undefined) return [problem('template', 'error', span, advice, former)];
    return [
      methods === undefined
        ? problem('template', 'error', span, 'Unknown template module "{0}".', name)
        : problem('template', 'error', span, 'Template module "{0}" has no method "{1}".', call.module, name),
    ];
  });
}

/**
 * The text with its calls replaced. `now` is in milliseconds since the epoch. Functions may be left out
 * when no call needs them; one that refuses its arguments ends it with a `TemplateFailure`.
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
    rendered += template.text.slice(at, call.start) + textOf(call, now, functions);
    onCall?.(call, { start, end: rendered.length });
    at = call.end;
  }
  return rendered + template.text.slice(at);
}

/** What is rendered, or a `TemplateFailure` as a problem. */
export function tryRendering(render: () => string): Read<string> {
  try {
    return { value: render() };
  } catch (error) {
    if (!(error instanceof TemplateFailure)) throw error;
    const nowhere = { start: 0, end: 0 };
    return {
      problem: problem('template', 'error', nowhere, 'Template "{0}" failed: {1}', error.call, error.message),
    };
  }
}

function textOf(call: TemplateCall, now: number, functions: TemplateFunctions | undefined): string {
  if (call.kind === 'clock') return clockText(call.name, now);
  if (call.kind === 'literal') return call.text;
  if (call.kind === 'reference') return `{{${call.written}}}`;
  const value = resultOf(call, functions);
  const isPlain =
    value !== null && typeof value === 'object' && Object.getPrototypeOf(value) === Object.prototype;
  return isPlain ? JSON.stringify(value) : String(value);
}

function resultOf(
  { module, method, values }: TemplateCall & { readonly kind: 'function' },
  functions: TemplateFunctions | undefined,
): unknown {
  try {
    const now = functions && successorOf({ module, method, values }, functions);
    return now?.fits
      ? functions?.call(now.module, now.method, [...values, ...now.defaults])
      : functions?.call(module, method, values);
  } catch (error) {
    throw new TemplateFailure(`${module}.${method}`, errorMessage(error));
  }
}

function clockText(name: Clock, now: number): string {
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
 * Where the next `{{` opens: of three or more braces the last two do. The text's length when there is none.
 */
function opening(text: string, from: number): number {
  let open = text.indexOf('{{', from);
  if (open === -1) {
    return text.length;
  }
  while (text[open + 2] === '{') {
    open += 1;
  }
  return open;
}

/** Enough for any call a person writes; a bound for values of megabytes on one line. */
const longestCall = 500;
/**
 * `}}` without its `{{`: in JSON the usual end of nested objects, a mistake only after what looks like a
 * call.
 */
function strayEnds(text: string, from: number, to: number): readonly Problem[] {
  const stretch = text.slice(from, to);
  if (!stretch.includes('}}')) return [];
  const problems: Problem[] = [];
  for (const { index, 1: call = '' } of stretch.matchAll(lostCall)) {
    const span = { start: from + index - call.length, end: from + index + 2 };
    problems.push(problem('template', 'error', span, 'Template "{0}" must start with {{.', call));
  }
  return problems;
}

type Found =
  | { readonly call: TemplateCall }
  | { readonly problems: readonly Problem[]; readonly end: number };

const functionName = /([a-z]\w*)\.([a-zA-Z]\w*)/y;

function readCall(text: string, open: number, isInFile: boolean): Found {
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
    const read = text[after] === '(' ? parenthesised(text, after + 1) : { values: [], end: after };
    if (read !== undefined && text.startsWith('}}', read.end)) {
      return {
        call: { kind: 'function', module, method, values: read.values, start: open, end: read.end + 2 },
      };
    }
  }
  return mistake(text, open, isInFile);
}

/** Arguments as values, else everything up to `)}}` as one text, as faker itself takes it. */
function parenthesised(text: string, start: number): ReturnType<typeof readArguments> {
  const read = readArguments(text, start);
  if (read !== undefined && text.startsWith('}}', read.end)) {
    return read;
  }
  callEnd.lastIndex = start;
  const close = callEnd.exec(text);
  return close?.[0] === ')}}'
    ? { values: [text.slice(start, close.index).trim()], end: close.index + 1 }
    : undefined;
}

/** Whichever comes first: the next template begins no later than this one has ended. */
const callEnd = /\{\{|\)\}\}/g;

/** What is wrong with a `{{` that begins no call; most other tools' braces are none of our business. */
function mistake(text: string, open: number, isInFile: boolean): Found {
  const start = open + 2;
  const near = text.slice(start, start + longestCall).indexOf('}}');
  const close = near === -1 ? -1 : start + near;
  const startsCall = /[a-z$]/.test(text[start] ?? '');
  // Braces behind the end of its string or its line close something else.
  const unfinished = /^[a-z][\w.]*\}?(?=[",\r\n])/.exec(text.slice(start, start + longestCall))?.[0];
  if (close === -1 || unfinished !== undefined) {
    const rest = unfinished ?? text.slice(start, start + longestCall);
    const newline = rest.search(/[\r\n]/);
    const span = { start: open, end: start + (newline === -1 ? rest.length : newline) };
    const shown = text.slice(start, span.end).trim();
    const template = 'Template "{0}" does not end with }}, so it is published as plain text.';
    const found = isInFile
      ? problem('template', 'warning', span, template, shown)
      : problem('template', 'error', span, 'Template "{0}" must end with }}.', shown);
    return { problems: startsCall ? [found] : [], end: start };
  }
  const content = text.slice(start, close);
  const span = { start: open, end: close + 2 };
  const inner = content.indexOf('{{');
  if (inner !== -1) {
    const token = { start: start + inner, end: start + inner + 2 };
    const found = problem('template', 'error', token, 'Unexpected {{ inside a template.');
    return { problems: startsCall ? [found] : [], end: startsCall ? close + 2 : start + inner };
  }
  const end = close + 2;
  if (startsCall && content[0] !== '$') {
    const template = 'Template "{0}" is not a function call. Write it like string.uuid or number.int(10).';
    return { problems: [problem('template', 'error', span, template, content)], end };
  }
  const looksMeant = /^\$?[\w.$\s]*(?:\(.*\))?$/.test(content.trim());
  const template = '"{0}" is not a template, so it is published as plain text.';
  return {
    problems: looksMeant ? [problem('template', 'warning', span, template, text.slice(open, end))] : [],
    end,
  };
}
