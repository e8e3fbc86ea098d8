/**
 * Lines that are sent with the message although they look like a property or a comment. Messages hold such
 * lines honestly, too: below an empty line everything is the message, and nothing is said of it.
 */
import { isProducerProperty } from './parse.ts';
import {
  changeTo,
  type Fix,
  type Problem,
  type ProducerBlock,
  problem,
  propertyOf,
  shortened,
  type Text,
} from './syntax.ts';
import { meantName, type NamedLine, plain, readNamedLine } from './typed.ts';
import { readAcks, readPartition, readTimestamp } from './values.ts';
import { producerProperties } from './vocabulary.ts';

/** What a line was meant to be. */
interface Stray {
  readonly problem: Problem;
  /** False where it may as well be part of a message that consists of such lines. */
  readonly isCertain: boolean;
}

/** Nobody writes more properties; a bound for values of megabytes. */
const mostLines = 50;

/** In the order of the text; also shown above the block, so that they are seen before it is run. */
export function strayLines(block: ProducerBlock): readonly Problem[] {
  const { value, valueLine } = block;
  const hasTopic = propertyOf(block, 'topic') !== undefined;
  if (value === undefined || valueLine === undefined || (block.isSetOff && hasTopic)) {
    return [];
  }
  if (/^[{[<\d]/.test(value.text)) {
    return [];
  }
  const strays: Stray[] = [];
  const lines = firstLines(value);
  let next = 0;
  for (; next < lines.length; next += 1) {
    const line = lines[next];
    const start = next === 0 ? valueLine : (line?.start ?? 0);
    const isLanguage =
      next > 0 && line !== undefined && (isProducerProperty(line.text) || line.text.startsWith('--'));
    const stray = line === undefined || isLanguage ? undefined : strayAt(line, start, lines.slice(next + 1));
    if (stray === undefined && !isLanguage) break;
    if (stray !== undefined) strays.push(stray);
  }
  // YAML and the like: a message of names and values.
  const isOfNames = /^\s*(?:- |["\w.-]+\s*:(?:\s|$))/.test(lines[next]?.text ?? '');
  return strays
    .filter(({ isCertain }) => isCertain || !isOfNames)
    .map((stray) => (block.isSetOff ? stray.problem : { ...stray.problem, keep: keptAt(stray.problem.fix) }));
}

function firstLines({ text, start }: Text): readonly Text[] {
  const lines: Text[] = [];
  const lineEnd = /\r\n|\n|\r|$/g;
  let at = 0;
  while (lines.length < mostLines && at < text.length) {
    lineEnd.lastIndex = at;
    const end = lineEnd.exec(text);
    if (end === null) break;
    lines.push({ text: text.slice(at, end.index), start: start + at, end: start + end.index });
    at = end.index + end[0].length;
  }
  return lines;
}

/** @param start where the line begins, with its blanks */
function strayAt(line: Text, start: number, below: readonly Text[]): Stray | undefined {
  return (
    strayProperty(line, start, readNamedLine(line.text) ?? withoutColon(line, below)) ??
    strayComment(line, start, below)
  );
}

/** `topic orders` above JSON or a property. Anywhere else it may be prose. */
function withoutColon({ text }: Text, below: readonly Text[]): NamedLine | undefined {
  const name = producerProperties.find((one) => text.startsWith(`${one} `));
  return name !== undefined && beginsWithCode(below)
    ? { name, value: text.slice(name.length).trim(), end: name.length }
    : undefined;
}

function beginsWithCode(lines: readonly Text[]): boolean {
  const first = lines.find(({ text }) => text.trim() !== '');
  return first !== undefined && (/^\s*[{[]/.test(first.text) || isProducerProperty(first.text));
}

function strayProperty(line: Text, start: number, named: NamedLine | undefined): Stray | undefined {
  if (named === undefined) return undefined;
  const written = { start: line.start, end: line.start + named.end };
  const text = line.text.slice(0, named.end);
  if (named.name.toLowerCase() === 'value') {
    const template =
      'The message includes "{0}": the value needs no name. If it belongs to the message, leave an empty line above it.';
    const end = line.end - named.value.length;
    const fix = { start, end, newText: '', title: 'Remove "{0}"', values: [text] };
    return {
      problem: { ...problem('property-misplaced', 'warning', written, template, text), fix },
      isCertain: false,
    };
  }
  const property = meantName(named.name, producerProperties);
  const meant = property === undefined ? pragmaMeant(named.name, named.value) : `${property.name}:`;
  if (meant === undefined) return undefined;
  const template =
    'The message includes "{0}": to set it, write "{1}" at the start of the line. If it belongs to the message, leave an empty line above it.';
  const fix = changeTo({ start, end: written.end }, meant);
  return {
    problem: { ...problem('property-misplaced', 'warning', written, template, text, meant), fix },
    isCertain: property?.isCertain === true,
  };
}

/** What other tools have as a property is an instruction in a comment here. */
function pragmaMeant(name: string, value: string): string | undefined {
  const readers = { partition: readPartition, timestamp: readTimestamp, acks: readAcks };
  const pragma = meantName(name, ['partition', 'timestamp', 'acks'])?.name;
  return pragma !== undefined && 'value' in readers[pragma](value) ? `-- @${pragma}:` : undefined;
}

const otherComment = /^\s*(?:#+|\/\/+|--?)(?=\s)/;

/**
 * `# comment`, as most languages have it, and as Markdown begins a heading, which has an empty line below it.
 */
function strayComment(line: Text, start: number, below: readonly Text[]): Stray | undefined {
  const marker = otherComment.exec(plain(line.text.slice(0, 100)))?.[0];
  const isPlainDash = marker?.trim() === '-' && /^\s*-/.test(line.text);
  const isBeforeCode = beginsWithCode(below);
  const isHeading = below[0]?.text.trim() === '' && !isBeforeCode;
  if (marker === undefined || isPlainDash || isHeading) return undefined;
  const span = { start: line.start, end: line.end };
  const template =
    'The message includes "{0}": a comment starts with "--". If it belongs to the message, leave an empty line above it.';
  const fix = changeTo({ start, end: line.start + marker.length }, '--');
  return {
    problem: { ...problem('comment-misplaced', 'warning', span, template, shortened(line.text.trim())), fix },
    isCertain: isBeforeCode,
  };
}

/** Says that the line is meant as it is. */
function keptAt(fix: Fix | undefined): Fix {
  const start = fix?.start ?? 0;
  return {
    start,
    end: start,
    newText: '\n',
    title: 'Keep in the message: insert an empty line above',
    values: [],
  };
}
