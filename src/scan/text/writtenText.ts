/**
 * Texts that are not written as they read, with escapes or over several lines; and from what is found in them
 * back to the source.
 */
import { partitionPoint } from '../../base/partitionPoint.ts';
import type { NameOccurrence } from '../recogniser.ts';
import type { ConfigText, Line } from './configTree.ts';
import { namesIn } from './names.ts';

export type TextStyle = 'double' | 'single' | 'plain';

/** One line break, with the blanks around it, is a blank; each further one is a line break. */
const fold = '[ \\t]*(?:\\r?\\n[ \\t]*)+';
const marks: Readonly<Record<TextStyle, RegExp>> = {
  double: new RegExp(
    `\\\\(?:\\r?\\n[ \\t]*|x[\\da-f]{2}|u[\\da-f]{4}|U[\\da-f]{8}|[\\s\\S])|(?<![ \\t])${fold}`,
    'gi',
  ),
  single: new RegExp(`''|(?<![ \\t])${fold}`, 'g'),
  plain: new RegExp(`(?<![ \\t])${fold}`, 'g'),
};
const controls: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', f: '\f', 0: '\0' };

/** What stands between quotes in JSON or YAML, or without them in YAML; `start` = where it begins. */
export function writtenText(raw: string, start: number, style: TextStyle): ConfigText {
  if (!/[\\\n]|''/.test(raw)) return { kind: 'text', value: raw, start };
  const lines: Line[] = [{ from: 0, source: start }];
  let value = '';
  let at = 0;
  for (const { 0: mark, index } of raw.matchAll(marks[style])) {
    value += raw.slice(at, index) + readMark(mark);
    at = index + mark.length;
    lines.push({ from: value.length, source: start + at });
  }
  return { kind: 'text', value: value + raw.slice(at), start, ...(at === 0 ? {} : { lines }) };
}

function readMark(mark: string): string {
  if (mark === "''") return "'";
  if (!mark.startsWith('\\')) return '\n'.repeat(mark.split('\n').length - 2) || ' ';
  if (/\n/.test(mark)) return '';
  const code = /^\\[xu]([\da-f]{2,8})$/i.exec(mark)?.[1];
  const point = code === undefined ? undefined : Number.parseInt(code, 16);
  if (point !== undefined) return point > 0x10ffff ? '\ufffd' : String.fromCodePoint(point);
  return controls[mark.slice(1)] ?? mark.slice(1);
}

/** The names in a text that stands in a topic's place. */
export function namesInText(text: ConfigText, separator?: RegExp): readonly NameOccurrence[] {
  return inSource(text, namesIn({ value: text.value, start: 0 }, separator));
}

/** The occurrences within a text's value, by the offsets of the source. */
export function inSource(text: ConfigText, names: readonly NameOccurrence[]): readonly NameOccurrence[] {
  return names.map((name) => ({
    ...name,
    start: sourceOffset(text, name.start),
    end: sourceOffset(text, name.end - 1) + 1,
  }));
}

/** The offset in the source at which the value ends. Escapes and line breaks make it longer there. */
export function sourceEnd(text: ConfigText): number {
  return sourceOffset(text, text.value.length - 1) + 1;
}

function sourceOffset({ lines = [], start }: ConfigText, offset: number): number {
  const line = lines[partitionPoint(lines, ({ from }) => from <= offset) - 1] ?? lines[0];
  return offset + (line === undefined ? start : line.source - line.from);
}
