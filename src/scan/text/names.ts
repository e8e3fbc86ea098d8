/**
 * From a value in a topic's place to the names in it: placeholders give their defaults, lists several names.
 */
import type { NameOccurrence } from '../recogniser.ts';

/** A text and where it stands; its offsets are exact as long as it is written without escapes. */
export interface Piece {
  readonly value: string;
  readonly start: number;
}

/** Where some tools look a variable up is said before its name: `${env:TOPIC:-orders}`. */
const source = '(?:env|sys|ctx|opt|self|param|ssm|file|secret):';
/**
 * `${TOPIC:orders}`, `${TOPIC:-orders}`, `${TOPIC-orders}`, `${env:TOPIC, 'orders'}`. What a template fills
 * in, only it knows.
 */
const placeholder = new RegExp(
  `^\\$\\{(?:${source})?(?!${source})[\\w.\\-[\\]]+(?::(?!\\?)[-=]?|, *|(?<=\\{[A-Z][A-Z0-9_]*)-)([^{}]*)\\}$`,
);

/** The names in a value: one, or several with commas, semicolons or pipes between them. */
export function namesIn(piece: Piece, separator: RegExp = /[,;]/): readonly NameOccurrence[] {
  return split(withoutBrackets(withDefault(piece)), separator).flatMap((one) => nameAt(withDefault(one)));
}

/** A text that is a name as it stands. */
export function nameAt({ value, start }: Piece): readonly NameOccurrence[] {
  return isName(value) ? [{ name: value, start, end: start + value.length }] : [];
}

/** Each place once, in the order of the text. */
export function distinct(names: readonly NameOccurrence[]): readonly NameOccurrence[] {
  const byStart = new Map<number, NameOccurrence>();
  // An occurrence has one role. If a setting is both read and written, the map shows the publisher.
  for (const name of names) {
    const known = byStart.get(name.start)?.role;
    if (known === undefined || name.role === 'writes') byStart.set(name.start, name);
  }
  return [...byStart.values()].sort((a, b) => a.start - b.start);
}

/** The occurrence in a text that begins so much further on. */
export function moved(name: NameOccurrence, by: number): NameOccurrence {
  return { ...name, start: name.start + by, end: name.end + by };
}

/** The items of a JSON array in a variable: `["orders","payments"]`. */
function withoutBrackets(piece: Piece): Piece {
  const { value, start } = piece;
  return /^\[\s*["']/.test(value) && value.endsWith(']')
    ? { value: value.slice(1, -1), start: start + 1 }
    : piece;
}

/** The outer part of nested placeholders: `${ORDERS_TOPIC:${TOPIC:orders}}`. */
const outerPlaceholder = /^\$\{[\w.-]+:[-=]?(?=\$\{[^}]*\}+\}$)/;
const maxPlaceholderDepth = 4;

function withDefault(piece: Piece, depth = 1): Piece {
  const trimmed = trim(piece);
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

export function split(piece: Piece, separator: RegExp): readonly Piece[] {
  const { value, start } = piece;
  if (!separator.test(value)) return [trim(piece)];
  const pieces: Piece[] = [];
  let at = 0;
  for (const match of value.matchAll(new RegExp(separator, 'g'))) {
    pieces.push({ value: value.slice(at, match.index), start: start + at });
    at = match.index + match[0].length;
  }
  pieces.push({ value: value.slice(at), start: start + at });
  return pieces.map(trim);
}

/** Without the blanks and quotes around it. */
function trim({ value, start }: Piece): Piece {
  const rest = value.replace(/^[\s"']+/, '');
  return { value: rest.replace(/(?<![\s"'])[\s"']+$/, ''), start: start + value.length - rest.length };
}

/**
 * What may be meant as a name, even if Kafka refuses it: no number, switch, path, address, pattern, sentence
 * or word for a name.
 */
export function isName(value: string): boolean {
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
