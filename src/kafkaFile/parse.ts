/**
 * Reads a `.kafka` file into blocks, agreeing with "Tools for Apache Kafka" on what is a block, a property
 * and a value. It reports nothing: whatever the text is, it has a parse; see `diagnose.ts`.
 */
import { unchangedPart } from './reparse.ts';
import type {
  ConsumerBlock,
  Examined,
  KafkaFile,
  KafkaFileBlock,
  PlacedBlock,
  Pragma,
  ProducerBlock,
  Property,
  Span,
  Text,
} from './syntax.ts';
import { producerProperties } from './vocabulary.ts';

/** With the parse of an earlier text, blocks that an edit has not touched are the same objects again. */
export function parseKafkaFile(text: string, before?: KafkaFile): KafkaFile {
  const known = before === undefined ? undefined : unchangedPart(before, text);
  const blocks: PlacedBlock[] = [...(known?.above ?? [])];
  let at = blocks.at(-1)?.end ?? 0;
  for (;;) {
    const start = nextLine(blockStart, text, at);
    const below = start === -1 ? [] : known?.below(start);
    if (below !== undefined) {
      return { text, blocks: blocks.concat(below) };
    }
    const block = readBlock(text, start);
    blocks.push(block);
    at = block.end;
  }
}

const keywordLength = 'PRODUCER'.length;
const blockStart = /PRODUCER|CONSUMER/g;
/** Only a separator ends a producer: its value may hold anything else. */
const producerEnd = /###/g;
const consumerEnd = /###|PRODUCER|CONSUMER/g;

/**
 * Where the next line begins that starts with the pattern, -1 without one. VS Code ends lines at `\r\n`, `\n`
 * and `\r`.
 */
function nextLine(pattern: RegExp, text: string, from: number): number {
  pattern.lastIndex = from;
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    if (isLineStart(text, match.index)) {
      return match.index;
    }
  }
  return -1;
}

const byteOrderMark = '\uFEFF';

function isLineStart(text: string, at: number): boolean {
  const before = text[at - 1];
  return at === 0 || before === '\n' || before === '\r' || (at === 1 && before === byteOrderMark);
}

function readBlock(text: string, start: number): PlacedBlock {
  const isProducer = text.startsWith('PRODUCER', start);
  const next = nextLine(isProducer ? producerEnd : consumerEnd, text, start + keywordLength);
  const end = next === -1 ? text.length : next - (text.startsWith('\r\n', next - 2) ? 2 : 1);
  const whole = text.slice(start, end);
  const source = copyOf(isProducer ? whole : withoutLeadIn(whole, next !== -1 && text[next] !== '#'));
  return {
    start,
    end: start + source.length,
    block: isProducer ? new Producer(source) : new Consumer(source),
  };
}

/**
 * A consumer ends above the steps below it, and above the variables that stand directly on the next header.
 */
function withoutLeadIn(source: string, isBeforeHeader: boolean): string {
  if (!/@(?:do|var)/.test(source)) return source;
  let end = source.length;
  let isOnHeader = isBeforeHeader;
  for (const { index, 1: line = '' } of [...source.matchAll(/(?:\r\n|\n|\r)([^\r\n]*)/g)].reverse()) {
    const name = readPragma(line, 0, line.length)?.name.text;
    if (name === 'do' || (name === 'var' && isOnHeader)) end = index;
    else if (line.trim() === '') isOnHeader = false;
    else if (name !== undefined || !line.startsWith('--')) break;
  }
  return source.slice(0, end);
}

/**
 * Blocks outlive the text they were read from. A plain slice would keep all of it in memory, for every edit
 * anew.
 */
function copyOf(slice: string): string {
  return ` ${slice}`.slice(1);
}

/**
 * A block is read when somebody asks for a part of it, and keeps its parts until another one is asked: a
 * large file has tens of thousands of blocks, and what is read of all of them at once is slow to make and to
 * keep.
 */
abstract class LazyBlock<Parts extends KafkaFileBlock> {
  static #lastRead: LazyBlock<KafkaFileBlock> | undefined;
  readonly source: string;
  declare examined?: Examined;
  #parts: Parts | undefined;

  constructor(source: string) {
    this.source = source;
  }

  protected abstract read(): Parts;

  protected get parts(): Parts {
    if (this.#parts === undefined) {
      if (LazyBlock.#lastRead !== undefined) LazyBlock.#lastRead.#parts = undefined;
      LazyBlock.#lastRead = this;
      this.#parts = this.read();
    }
    return this.#parts;
  }

  get keyword(): Span {
    return keyword;
  }

  get label(): Text {
    return this.parts.label;
  }

  get properties(): readonly Property[] {
    return this.parts.properties;
  }

  get pragmas(): readonly Pragma[] {
    return this.parts.pragmas;
  }
}

class Producer extends LazyBlock<ProducerBlock> implements ProducerBlock {
  readonly kind = 'producer';

  protected read(): ProducerBlock {
    return producer(this.source);
  }

  get value(): Text | undefined {
    return this.parts.value;
  }

  get valueLine(): number | undefined {
    return this.parts.valueLine;
  }

  get isSetOff(): boolean {
    return this.parts.isSetOff;
  }
}

class Consumer extends LazyBlock<ConsumerBlock> implements ConsumerBlock {
  readonly kind = 'consumer';

  protected read(): ConsumerBlock {
    return consumer(this.source);
  }
}

/** Lines that say nothing before the value. */
const ignored = /--|[^\S\r\n]*(?![^\r\n])/y;
/** What stands before the first ":" is exactly the name. */
const producerProperty = new RegExp(`(?:${producerProperties.join('|')}):`, 'y');

export function isProducerProperty(line: string): boolean {
  return startsWith(producerProperty, line, 0);
}

function producer(source: string): ProducerBlock {
  const properties: Property[] = [];
  const pragmas: Pragma[] = [];
  const headerEnd = lineEnd(source, 0);
  let at = afterLine(source, headerEnd);
  let isSetOff = false;
  while (at < source.length) {
    const isProperty = startsWith(producerProperty, source, at);
    if (!isProperty && !startsWith(ignored, source, at)) {
      break;
    }
    const end = lineEnd(source, at);
    if (isProperty) {
      properties.push(property(source, at, end));
    } else {
      addPragma(pragmas, source, at, end);
    }
    isSetOff = !isProperty && !source.startsWith('--', at);
    at = afterLine(source, end);
  }
  const hasValue = at < source.length;
  return {
    kind: 'producer',
    keyword,
    label: trimmed(source, keywordLength, headerEnd),
    properties,
    pragmas,
    value: hasValue ? trimmed(source, at, source.length) : undefined,
    valueLine: hasValue ? at : undefined,
    isSetOff,
  };
}

function consumer(source: string): ConsumerBlock {
  const properties: Property[] = [];
  const pragmas: Pragma[] = [];
  const headerEnd = lineEnd(source, 0);
  for (let at = afterLine(source, headerEnd); at < source.length; ) {
    const end = lineEnd(source, at);
    if (startsWith(ignored, source, at)) {
      addPragma(pragmas, source, at, end);
    } else {
      properties.push(property(source, at, end));
    }
    at = afterLine(source, end);
  }
  return {
    kind: 'consumer',
    keyword,
    label: trimmed(source, keywordLength, headerEnd),
    properties,
    pragmas,
  };
}

/** Where the keyword stands in every block. */
const keyword: Span = { start: 0, end: keywordLength };

function startsWith(pattern: RegExp, text: string, at: number): boolean {
  pattern.lastIndex = at;
  return pattern.test(text);
}

/**
 * Where the line ends that an offset is in. Lines are short and many: a regular expression would make an
 * object for each.
 */
function lineEnd(source: string, from: number): number {
  let end = from;
  while (end < source.length && source.charCodeAt(end) !== 10 && source.charCodeAt(end) !== 13) end += 1;
  return end;
}

function afterLine(source: string, end: number): number {
  return end + (source.startsWith('\r\n', end) ? 2 : 1);
}

function property(source: string, start: number, end: number): Property {
  const at = source.slice(start, end).indexOf(':');
  if (at === -1) {
    return {
      start,
      end,
      name: trimmed(source, start, end),
      colon: undefined,
      value: trimmed(source, end, end),
    };
  }
  const colon = start + at;
  const name = trimmed(source, start, colon);
  return { start, end, name, colon, value: trimmed(source, colon + 1, end) };
}

function addPragma(pragmas: Pragma[], source: string, start: number, end: number): void {
  const pragma = readPragma(source, start, end);
  if (pragma !== undefined) pragmas.push(pragma);
}

/** The pragma that the line from `start` to `end` is, if it is one. */
export function readPragma(source: string, start: number, end: number): Pragma | undefined {
  if (!source.startsWith('--', start)) return undefined;
  const match = /^--\s*@([A-Za-z][\w-]*)[ \t]*:?/.exec(source.slice(start, end));
  const name = match?.[1];
  if (match === null || name === undefined) return undefined;
  const nameStart = start + match[0].indexOf('@') + 1;
  return {
    start,
    end,
    name: { text: name, start: nameStart, end: nameStart + name.length },
    value: trimmed(source, start + match[0].length, end),
  };
}

function trimmed(source: string, from: number, to: number): Text {
  const whole = source.slice(from, to);
  const text = whole.trim();
  const blanks = text === '' || text.length === whole.length ? 0 : whole.length - whole.trimStart().length;
  const start = from + blanks;
  return { text, start, end: start + text.length };
}
