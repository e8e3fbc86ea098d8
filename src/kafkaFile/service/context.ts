/**
 * What stands at an offset of a `.kafka` file, also while its line is half typed. Completion and hover begin
 * here.
 */
import { readPragma } from '../parse.ts';
import type { KafkaFile, KafkaFileBlock, PlacedBlock, Text } from '../syntax.ts';
import { type Place, pragmas, properties, type Word } from '../vocabulary.ts';

/** Offsets count in the file. */
export interface Context extends Spot {
  readonly file: KafkaFile;
  readonly offset: number;
  readonly line: Text;
  readonly place: Place;
  readonly block: KafkaFileBlock | undefined;
  /** Of the block; outside of blocks, of the next one. */
  readonly index: number;
}

interface Spot {
  /** `name` is of a property, `setting` what follows a property or pragma, `value` that of the message. */
  readonly kind: 'keyword' | 'label' | 'name' | 'pragma' | 'setting' | 'template' | 'value' | 'comment';
  /** All of that part. Of a template, the name in its braces. */
  readonly part: Text;
  /** Whose setting it is: `topic`, `@expect`. */
  readonly owner?: string;
}

export function contextAt(file: KafkaFile, offset: number): Context {
  const next = file.blocks.findIndex(({ end }) => offset <= end);
  const found = file.blocks[next];
  const at = found !== undefined && found.start <= offset ? found : undefined;
  const line = around({ text: file.text, start: 0, end: file.text.length }, offset, /[^\r\n\uFEFF]/);
  const spot = spotAt(file, at, line, offset);
  const takesTemplates = spot.kind === 'value' || spot.kind === 'setting' || spot.kind === 'label';
  return {
    file,
    offset,
    line,
    place: at?.block.kind ?? 'outside',
    block: at?.block,
    index: next === -1 ? file.blocks.length : next,
    ...spot,
    ...(takesTemplates && templateAt(line, offset)),
  };
}

/** The row of the table for `topic` or `@expect`. */
export function wordOf(owner = ''): Word | undefined {
  return properties.find(({ name }) => name === owner) ?? pragmas.find(({ name }) => `@${name}` === owner);
}

/** The run of such characters that the offset touches. */
export function around(outer: Text, offset: number, character: RegExp): Text {
  const fits = (at: number): boolean => character.test(outer.text.charAt(at - outer.start));
  let [start, end] = [offset, offset];
  while (start > outer.start && fits(start - 1)) start -= 1;
  while (end < outer.end && fits(end)) end += 1;
  return sliceOf(outer, start, end);
}

export function sliceOf(outer: Text, start: number, end = outer.end): Text {
  return { text: outer.text.slice(start - outer.start, end - outer.start), start, end };
}

export function textBefore(outer: Text, offset: number): string {
  return outer.text.slice(0, offset - outer.start);
}

function spotAt(file: KafkaFile, at: PlacedBlock | undefined, line: Text, offset: number): Spot {
  if (at?.start === line.start) {
    const end = at.start + at.block.keyword.end;
    return offset <= end
      ? { kind: 'keyword', part: sliceOf(line, line.start, end) }
      : { kind: 'label', part: restOf(line, end, offset) };
  }
  const isWord = /^[a-z-]*$/i.test(line.text);
  if (at?.block.kind === 'producer' && at.block.valueLine !== undefined) {
    const start = at.start + at.block.valueLine;
    // To the parser, a property is the first line of the value until its ":" is typed.
    if (line.start > start || (line.start === start && !isWord)) {
      return { kind: 'value', part: { text: file.text.slice(start, at.end), start, end: at.end } };
    }
  }
  if (line.text.startsWith('--')) return commentSpot(file, line, offset);
  if (at === undefined) return { kind: isWord ? 'name' : 'comment', part: line };
  const colon = line.text.indexOf(':');
  if (colon === -1 || offset <= line.start + colon)
    return { kind: 'name', part: around(line, offset, /[\w-]/) };
  const owner = line.text.slice(0, colon).trim();
  return { kind: 'setting', owner, part: restOf(line, line.start + colon + 1, offset) };
}

function commentSpot({ text }: KafkaFile, line: Text, offset: number): Spot {
  if (/^--\s*@[\w-]*$/.test(textBefore(line, offset))) {
    return { kind: 'pragma', part: around(line, offset, /[\w-]/) };
  }
  const pragma = readPragma(text, line.start, line.end);
  if (pragma === undefined || offset <= pragma.name.end) return { kind: 'comment', part: line };
  const part = restOf(line, Math.min(pragma.value.start, offset), offset);
  return { kind: 'setting', owner: `@${pragma.name.text}`, part };
}

/** Trimmed, but so that the offset stays inside. */
function restOf(line: Text, from: number, offset: number): Text {
  const { text } = sliceOf(line, from);
  const start = Math.min(line.end - text.trimStart().length, offset);
  return sliceOf(line, start, Math.max(from + text.trimEnd().length, offset));
}

function templateAt(line: Text, offset: number): Spot | undefined {
  const part = around(line, offset, /[\p{L}\p{N}_$.-]/u);
  return textBefore(line, part.start).endsWith('{{') ? { kind: 'template', part } : undefined;
}
