/**
 * Decodes scalars that have escape sequences or span several lines, and maps offsets in the decoded value
 * back to the source.
 */
import { partitionPoint } from '../../../base/collections/partitionPoint.ts';
import type { NameOccurrence } from '../recogniserResult.ts';
import type { ConfigText, OffsetMapping } from './configTree.ts';
import { parseNames } from './names.ts';

export type QuoteStyle = 'double' | 'single' | 'plain';

/**
 * Matches line breaks with their surrounding whitespace. YAML folds a single line break into a space. If
 * there are several, it drops the first and preserves the others.
 */
const fold = '[ \\t]*(?:\\r?\\n[ \\t]*)+';
const specialSequences: Readonly<Record<QuoteStyle, RegExp>> = {
  double: new RegExp(
    `\\\\(?:\\r?\\n[ \\t]*|x[\\da-f]{2}|u[\\da-f]{4}|U[\\da-f]{8}|[\\s\\S])|(?<![ \\t])${fold}`,
    'gi',
  ),
  single: new RegExp(`''|(?<![ \\t])${fold}`, 'g'),
  plain: new RegExp(`(?<![ \\t])${fold}`, 'g'),
};
const controlCharacters: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  f: '\f',
  0: '\0',
};

/** Decodes the content of a JSON or YAML scalar. `start` is the source offset of `raw`. */
export function decodeScalar(raw: string, start: number, style: QuoteStyle): ConfigText {
  if (!/[\\\n]|''/.test(raw)) return { kind: 'text', value: raw, start };
  const offsetMappings: OffsetMapping[] = [{ from: 0, source: start }];
  let value = '';
  let offset = 0;
  for (const { 0: sequence, index } of raw.matchAll(specialSequences[style])) {
    value += raw.slice(offset, index) + decodeSequence(sequence);
    offset = index + sequence.length;
    offsetMappings.push({ from: value.length, source: start + offset });
  }
  return {
    kind: 'text',
    value: value + raw.slice(offset),
    start,
    ...(offset === 0 ? {} : { offsetMappings }),
  };
}

function decodeSequence(sequence: string): string {
  if (sequence === "''") return "'";
  if (!sequence.startsWith('\\')) return '\n'.repeat(sequence.split('\n').length - 2) || ' ';
  if (/\n/.test(sequence)) return '';
  const code = /^\\[xu]([\da-f]{2,8})$/i.exec(sequence)?.[1];
  const codePoint = code === undefined ? undefined : Number.parseInt(code, 16);
  if (codePoint !== undefined) return codePoint > 0x10ffff ? '\ufffd' : String.fromCodePoint(codePoint);
  return controlCharacters[sequence.slice(1)] ?? sequence.slice(1);
}

/** Returns the names in a scalar that is known to hold topics. */
export function findNamesInScalar(text: ConfigText, separator?: RegExp): readonly NameOccurrence[] {
  return mapToSource(text, parseNames({ value: text.value, start: 0 }, separator));
}

/** Converts the offsets of occurrences from the decoded value to the source. */
export function mapToSource(text: ConfigText, names: readonly NameOccurrence[]): readonly NameOccurrence[] {
  return names.map((name) => ({
    ...name,
    start: toSourceOffset(text, name.start),
    end: toSourceOffset(text, name.end - 1) + 1,
  }));
}

/**
 * Returns the source offset at which the value ends. Escapes and line breaks make it longer in the source.
 */
export function getSourceEnd(text: ConfigText): number {
  return toSourceOffset(text, text.value.length - 1) + 1;
}

function toSourceOffset({ offsetMappings = [], start }: ConfigText, offset: number): number {
  const mapping =
    offsetMappings[partitionPoint(offsetMappings, ({ from }) => from <= offset) - 1] ?? offsetMappings[0];
  return offset + (mapping === undefined ? start : mapping.source - mapping.from);
}
