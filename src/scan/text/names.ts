/**
 * From a value in a topic's place to the names in it: placeholders give their defaults, lists several names.
 */
import type { NameOccurrence } from '../recogniser.ts';

/** A text and where it stands; its offsets are exact as long as it is written without escapes. */
export interface TextSpan {
  readonly value: string;
  readonly start: number;
}

/** Where some tools look a variable up is said before its name: `${env:TOPIC:-orders}`. */
const variableSource = '(?:env|sys|ctx|opt|self|param|ssm|file|secret):';
/**
 * `${TOPIC:orders}`, `${TOPIC:-orders}`, `${TOPIC-orders}`, `${env:TOPIC, 'orders'}`. What a template fills
 * in, only it knows.
 */
const placeholder = new RegExp(
  `^\\$\\{(?:${variableSource})?(?!${variableSource})[\\w.\\-[\\]]+(?::(?!\\?)[-=]?|, *|(?<=\\{[A-Z][A-Z0-9_]*)-)([^{}]*)\\}$`,
);

/** The names in a value: one, or several with commas, semicolons or pipes between them. */
export function parseNames(span: TextSpan, separator: RegExp = /[,;]/): readonly NameOccurrence[] {
  return splitSpan(withoutBrackets(withDefault(span)), separator).flatMap((item) =>
    toOccurrence(withDefault(item)),
  );
}

/** A text that is a name as it stands. */
export function toOccurrence({ value, start }: TextSpan): readonly NameOccurrence[] {
  return isPlausibleName(value) ? [{ name: value, start, end: start + value.length }] : [];
}

/** Each place once, in the order of the text. */
export function deduplicateNames(names: readonly NameOccurrence[]): readonly NameOccurrence[] {
  const byStart = new Map<number, NameOccurrence>();
  // An occurrence has one role. If a setting is both read and written, the map shows the publisher.
  for (const name of names) {
    const existingRole = byStart.get(name.start)?.role;
    if (existingRole === undefined || name.role === 'writes') byStart.set(name.start, name);
  }
  return [...byStart.values()].sort((a, b) => a.start - b.start);
}

/** The occurrence in a text that begins so much further on. */
export function shiftOccurrence(name: NameOccurrence, offset: number): NameOccurrence {
  return { ...name, start: name.start + offset, end: name.end + offset };
}

/** The items of a JSON array in a variable: `["orders","payments"]`. */
function withoutBrackets(span: TextSpan): TextSpan {
  const { value, start } = span;
  return /^\[\s*["']/.test(value) && value.endsWith(']')
    ? { value: value.slice(1, -1), start: start + 1 }
    : span;
}

/** The outer part of nested placeholders: `${ORDERS_TOPIC:${TOPIC:orders}}`. */
const outerPlaceholder = /^\$\{[\w.-]+:[-=]?(?=\$\{[^}]*\}+\}$)/;
const maxPlaceholderDepth = 4;

function withDefault(span: TextSpan, depth = 1): TextSpan {
  const trimmed = trim(span);
  const outer = depth < maxPlaceholderDepth ? outerPlaceholder.exec(trimmed.value)?.[0] : undefined;
  if (outer !== undefined)
    return withDefault(
      { value: trimmed.value.slice(outer.length, -1), start: trimmed.start + outer.length },
      depth + 1,
    );
  const fallback = placeholder.exec(trimmed.value)?.[1];
  if (fallback === undefined) return trimmed;
  const start = trimmed.start + trimmed.value.length - 1 - fallback.length;
  return trim({ value: fallback, start });
}

export function splitSpan(span: TextSpan, separator: RegExp): readonly TextSpan[] {
  const { value, start } = span;
  if (!separator.test(value)) return [trim(span)];
  const spans: TextSpan[] = [];
  let offset = 0;
  for (const match of value.matchAll(new RegExp(separator, 'g'))) {
    spans.push({ value: value.slice(offset, match.index), start: start + offset });
    offset = match.index + match[0].length;
  }
  spans.push({ value: value.slice(offset), start: start + offset });
  return spans.map(trim);
}

/** Without the blanks and quotes around it. */
function trim({ value, start }: TextSpan): TextSpan {
  const rest = value.replace(/^[\s"']+/, '');
  return { value: rest.replace(/(?<![\s"'])[\s"']+$/, ''), start: start + value.length - rest.length };
}

/**
 * What may be meant as a name, even if Kafka refuses it: no number, switch, path, address, pattern, sentence
 * or word for a name.
 */
export function isPlausibleName(value: string): boolean {
  return (
    value.length > 0 &&
    value.length <= 300 &&
    !/^(?:true|false|null|none|yes|no|on|off|~|[\d.]+(?:ms|s|m|h|d|k|mb|gb)?|-+)$/i.test(value) &&
    !/^(?:trace|debug|info|warn|error|fatal)$/i.test(value) &&
    !/^(?:your[-_])?(?:topics?|name|topic[-_]?name)$/i.test(value) &&
    !/[\s{}()<>[\]*+^$|\\"'`=@!?#%,;&]/.test(value) &&
    !/:\/\/|^\.{0,2}\/|:\d|\/$|^arn:|^projects\/|\.(?:avsc|html?|md|png|proto|sh|svg|txt)$/.test(value)
  );
}
