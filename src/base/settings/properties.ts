/**
 * Parses `.properties` files and records the source positions. Pure. It differs from `java.util.Properties`
 * in three ways:
 * - A malformed `\u` escape is not an error.
 * - A last line that contains only a backslash is ignored.
 * - A no-break space (common in copied text) counts as whitespace.
 */

export interface Property {
  readonly key: string;
  readonly value: string;
  readonly keyStart: number;
  readonly valueStart: number;
  readonly valueEnd: number;
  /**
   * Maps offsets in the value to offsets in the source text. There is one entry for the start of the value
   * and one after each escape sequence. Undefined if the value has no escape sequences.
   */
  readonly offsets: readonly { readonly from: number; readonly source: number }[] | undefined;
  /**
   * The index of the document that contains the property. Spring allows several documents in one file,
   * separated by `#---` or `!---`.
   */
  readonly document: number;
}

const blank = String.raw` \t\f\u00a0`;
const continuation = String.raw`\\(?:\r\n?|\n|$)[${blank}]*`;
const gap = `(?:[${blank}]+|${continuation})*`;
const textWithout = (stops: string): string => String.raw`(?:[^\\\r\n${stops}]+|\\[^\r\n]|${continuation})*`;
/**
 * Matches one line, including its continuation lines. The pattern succeeds at every position, so it never
 * backtracks.
 */
const logicalLine = new RegExp(
  String.raw`(${gap})(?:([#!][^\r\n]*)|(${textWithout(`=:${blank}`)})${gap}([=:]?)${gap}(${textWithout('')}))`,
  'g',
);
const escapeSequence = new RegExp(
  String.raw`${continuation}|\\u((?:(?:${continuation})*[\da-fA-F]){4})|\\(.)`,
  'gs',
);
const controls: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f' };

/** Returns the properties in source order, including duplicate keys. */
export function parseProperties(text: string): readonly Property[] {
  const properties: Property[] = [];
  let document = 0;
  for (const match of text.matchAll(logicalLine)) {
    const [, indent = '', comment, rawKey = '', separator = '', rawValue = ''] = match;
    if (comment !== undefined && /^.---\s*$/.test(comment)) document += 1;
    if (rawKey === '' && separator === '') continue;
    const valueEnd = match.index + match[0].length;
    const valueStart = valueEnd - rawValue.length;
    const { value, offsets } = decode(rawValue, valueStart);
    const keyStart = match.index + indent.length;
    properties.push({
      key: decode(rawKey, keyStart).value,
      value,
      keyStart,
      valueStart,
      valueEnd,
      offsets,
      document,
    });
  }
  return properties;
}

function decode(raw: string, start: number): Pick<Property, 'value' | 'offsets'> {
  if (!raw.includes('\\')) return { value: raw, offsets: undefined };
  const offsets = [{ from: 0, source: start }];
  let value = '';
  let end = 0;
  for (const { 0: sequence, 1: code, 2: letter = '', index } of raw.matchAll(escapeSequence)) {
    value += raw.slice(end, index);
    value +=
      code === undefined
        ? (controls[letter] ?? letter)
        : String.fromCharCode(Number.parseInt(code.replace(/\W/g, ''), 16));
    end = index + sequence.length;
    offsets.push({ from: value.length, source: start + end });
  }
  return { value: value + raw.slice(end), offsets };
}
