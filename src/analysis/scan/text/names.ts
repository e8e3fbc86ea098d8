/**
 * Extracts topic names from a configuration value. For a placeholder such as `${TOPIC:orders}`, the default
 * value is the name. A list contains several names.
 */
import type { NameOccurrence } from '../recogniserResult.ts';

/** A string and its source offset. Offsets within it are exact only if the source has no escape sequences. */
export interface TextSpan {
  readonly value: string;
  readonly start: number;
}

/** The prefixes with which some tools select the source of a variable: `${env:TOPIC:-orders}`. */
const variableSource = '(?:env|sys|ctx|opt|self|param|ssm|file|secret):';
/**
 * Matches `${TOPIC:orders}`, `${TOPIC:-orders}`, `${TOPIC-orders}` and `${env:TOPIC, 'orders'}`. It does not
 * match if the default value is itself a template.
 */
const placeholder = new RegExp(
  `^\\$\\{(?:${variableSource})?(?!${variableSource})[\\w.\\-[\\]]+(?::(?!\\?)[-=]?|, *|(?<=\\{[A-Z][A-Z0-9_]*)-)([^{}]*)\\}$`,
);

/** Returns the names in a value. By default, they are separated by commas or semicolons. */
export function parseNames(span: TextSpan, separator: RegExp = /[,;]/): readonly NameOccurrence[] {
  return splitSpan(withoutBrackets(resolveToDefault(span)), separator).flatMap((item) =>
    toOccurrence(resolveToDefault(item)),
  );
}

/** Returns the span as an occurrence, or none if it cannot be a name. */
export function toOccurrence({ value, start }: TextSpan): readonly NameOccurrence[] {
  return isPlausibleName(value) ? [{ name: value, start, end: start + value.length }] : [];
}

/** Keeps one occurrence per offset, in source order. */
export function deduplicateNames(names: readonly NameOccurrence[]): readonly NameOccurrence[] {
  const byStart = new Map<number, NameOccurrence>();
  // An occurrence has only one role. If a setting is both read and written, `writes` wins, so that the topic
  // map shows the producer.
  for (const name of names) {
    const existingRole = byStart.get(name.start)?.role;
    if (existingRole === undefined || name.role === 'writes') byStart.set(name.start, name);
  }
  return [...byStart.values()].sort((a, b) => a.start - b.start);
}

/** Returns the occurrence with `offset` added to its range. */
export function shiftOccurrence(name: NameOccurrence, offset: number): NameOccurrence {
  return { ...name, start: name.start + offset, end: name.end + offset };
}

/** Removes the brackets of a JSON array in a variable: `["orders","payments"]`. */
function withoutBrackets(span: TextSpan): TextSpan {
  const { value, start } = span;
  return /^\[\s*["']/.test(value) && value.endsWith(']')
    ? { value: value.slice(1, -1), start: start + 1 }
    : span;
}

/** The outer part of nested placeholders: `${ORDERS_TOPIC:${TOPIC:orders}}`. */
const outerPlaceholder = /^\$\{[\w.-]+:[-=]?(?=\$\{[^}]*\}+\}$)/;
const maxPlaceholderDepth = 4;

function resolveToDefault(span: TextSpan, depth = 1): TextSpan {
  const trimmed = trim(span);
  const outer = depth < maxPlaceholderDepth ? outerPlaceholder.exec(trimmed.value)?.[0] : undefined;
  if (outer !== undefined)
    return resolveToDefault(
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

/** Removes the surrounding whitespace and quotes. */
function trim({ value, start }: TextSpan): TextSpan {
  const rest = value.replace(/^[\s"']+/, '');
  return { value: rest.replace(/(?<![\s"'])[\s"']+$/, ''), start: start + value.length - rest.length };
}

/**
 * Returns true if the value may be intended as a name, even if Kafka would reject it. Numbers, booleans,
 * paths, addresses, patterns, sentences and dummy names are excluded.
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

/** Returns true for a name of several words. A single word often has other meanings too. */
export function isCompound(value: string): boolean {
  return /\w[._-]\w|[a-z][A-Z]/.test(value);
}
