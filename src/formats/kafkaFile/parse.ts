/**
 * Parses a `.kafka` file into blocks, properties and values in the same way as "Tools for Apache Kafka".
 * Parsing never fails. `findProblems.ts` reports the problems.
 */
import { findUnchangedBlocks } from './reparse.ts';
import type {
  BlockDiagnostics,
  BlockProperty,
  ConsumerBlock,
  KafkaFile,
  KafkaFileBlock,
  PositionedBlock,
  Pragma,
  ProducerBlock,
  Span,
  TextSpan,
} from './syntax.ts';
import { producerProperties } from './vocabulary.ts';

/** Parses a file. If `previous` is passed, the block objects that the edit did not touch are reused. */
export function parseKafkaFile(text: string, previous?: KafkaFile): KafkaFile {
  const unchanged = previous === undefined ? undefined : findUnchangedBlocks(previous, text);
  const blocks: PositionedBlock[] = [...(unchanged?.above ?? [])];
  let at = blocks.at(-1)?.end ?? 0;
  for (;;) {
    const start = findLineStartingWith(blockStart, text, at);
    const below = start === -1 ? [] : unchanged?.below(start);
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
/** Only a `###` line ends a PRODUCER block, because the message value can contain any other text. */
const producerEnd = /###/g;
const consumerEnd = /###|PRODUCER|CONSUMER/g;

/**
 * Returns the offset of the next line that starts with the pattern, or -1. As in VS Code, lines end with
 * `\r\n`, `\n` or `\r`.
 */
function findLineStartingWith(pattern: RegExp, text: string, from: number): number {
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

function readBlock(text: string, start: number): PositionedBlock {
  const isProducer = text.startsWith('PRODUCER', start);
  const next = findLineStartingWith(isProducer ? producerEnd : consumerEnd, text, start + keywordLength);
  const end = next === -1 ? text.length : next - (text.startsWith('\r\n', next - 2) ? 2 : 1);
  const untrimmed = text.slice(start, end);
  const source = detachString(
    isProducer ? untrimmed : trimTrailingPragmas(untrimmed, next !== -1 && text[next] !== '#'),
  );
  return {
    start,
    end: start + source.length,
    block: isProducer ? new LazyProducerBlock(source) : new LazyConsumerBlock(source),
  };
}

/**
 * Removes the trailing lines that do not belong to a consumer: `@do` steps, and `@var` lines directly above
 * the next header.
 */
function trimTrailingPragmas(source: string, isBeforeHeader: boolean): string {
  if (!/@(?:do|var)/.test(source)) return source;
  let end = source.length;
  let isAdjacentToHeader = isBeforeHeader;
  for (const { index, 1: line = '' } of [...source.matchAll(/(?:\r\n|\n|\r)([^\r\n]*)/g)].reverse()) {
    const name = readPragma(line, 0, line.length)?.name.text;
    if (name === 'do' || (name === 'var' && isAdjacentToHeader)) end = index;
    else if (line.trim() === '') isAdjacentToHeader = false;
    else if (name !== undefined || !line.startsWith('--')) break;
  }
  return source.slice(0, end);
}

/**
 * Copies a string. In V8, a slice keeps its whole source string in memory. Blocks are reused after edits, so
 * slices would keep every old version of the file in memory.
 */
function detachString(slice: string): string {
  return ` ${slice}`.slice(1);
}

/**
 * A block that is parsed on first access. Only the most recently parsed block caches its parsed parts. A
 * large file has tens of thousands of blocks, and keeping the parts of all of them in memory is slow.
 */
abstract class LazyBlock<Parts extends KafkaFileBlock> {
  static #lastParsed: LazyBlock<KafkaFileBlock> | undefined;
  readonly source: string;
  declare diagnostics?: BlockDiagnostics;
  #parts: Parts | undefined;

  constructor(source: string) {
    this.source = source;
  }

  protected abstract read(): Parts;

  protected get parts(): Parts {
    if (this.#parts === undefined) {
      if (LazyBlock.#lastParsed !== undefined) LazyBlock.#lastParsed.#parts = undefined;
      LazyBlock.#lastParsed = this;
      this.#parts = this.read();
    }
    return this.#parts;
  }

  get keyword(): Span {
    return keyword;
  }

  get label(): TextSpan {
    return this.parts.label;
  }

  get properties(): readonly BlockProperty[] {
    return this.parts.properties;
  }

  get pragmas(): readonly Pragma[] {
    return this.parts.pragmas;
  }
}

class LazyProducerBlock extends LazyBlock<ProducerBlock> implements ProducerBlock {
  readonly kind = 'producer';

  protected read(): ProducerBlock {
    return parseProducer(this.source);
  }

  get value(): TextSpan | undefined {
    return this.parts.value;
  }

  get valueLineStart(): number | undefined {
    return this.parts.valueLineStart;
  }

  get hasBlankLineAboveValue(): boolean {
    return this.parts.hasBlankLineAboveValue;
  }
}

class LazyConsumerBlock extends LazyBlock<ConsumerBlock> implements ConsumerBlock {
  readonly kind = 'consumer';

  protected read(): ConsumerBlock {
    return parseConsumer(this.source);
  }
}

/** Matches the comments and blank lines that are skipped before the value. */
const commentOrBlankLine = /--|[^\S\r\n]*(?![^\r\n])/y;
/** Matches a producer property. The name must be followed directly by ":". */
const producerProperty = new RegExp(`(?:${producerProperties.join('|')}):`, 'y');

export function isProducerProperty(line: string): boolean {
  return startsWith(producerProperty, line, 0);
}

function parseProducer(source: string): ProducerBlock {
  const properties: BlockProperty[] = [];
  const pragmas: Pragma[] = [];
  const headerEnd = lineEnd(source, 0);
  let at = afterLine(source, headerEnd);
  let hasBlankLineAboveValue = false;
  while (at < source.length) {
    const isProperty = startsWith(producerProperty, source, at);
    if (!isProperty && !startsWith(commentOrBlankLine, source, at)) {
      break;
    }
    const end = lineEnd(source, at);
    if (isProperty) {
      properties.push(parseProperty(source, at, end));
    } else {
      addPragma(pragmas, source, at, end);
    }
    hasBlankLineAboveValue = !isProperty && !source.startsWith('--', at);
    at = afterLine(source, end);
  }
  const hasValue = at < source.length;
  return {
    kind: 'producer',
    keyword,
    label: trimmedSpan(source, keywordLength, headerEnd),
    properties,
    pragmas,
    value: hasValue ? trimmedSpan(source, at, source.length) : undefined,
    valueLineStart: hasValue ? at : undefined,
    hasBlankLineAboveValue,
  };
}

function parseConsumer(source: string): ConsumerBlock {
  const properties: BlockProperty[] = [];
  const pragmas: Pragma[] = [];
  const headerEnd = lineEnd(source, 0);
  for (let at = afterLine(source, headerEnd); at < source.length;) {
    const end = lineEnd(source, at);
    if (startsWith(commentOrBlankLine, source, at)) {
      addPragma(pragmas, source, at, end);
    } else {
      properties.push(parseProperty(source, at, end));
    }
    at = afterLine(source, end);
  }
  return {
    kind: 'consumer',
    keyword,
    label: trimmedSpan(source, keywordLength, headerEnd),
    properties,
    pragmas,
  };
}

/** The span of the keyword, which is the same in every block. */
const keyword: Span = { start: 0, end: keywordLength };

function startsWith(pattern: RegExp, text: string, at: number): boolean {
  pattern.lastIndex = at;
  return pattern.test(text);
}

/**
 * Returns the end of the line that contains an offset. It uses a loop, because a regular expression would
 * allocate a match object for every line.
 */
function lineEnd(source: string, from: number): number {
  let end = from;
  while (end < source.length && source.charCodeAt(end) !== 10 && source.charCodeAt(end) !== 13) end += 1;
  return end;
}

function afterLine(source: string, end: number): number {
  return end + (source.startsWith('\r\n', end) ? 2 : 1);
}

function parseProperty(source: string, start: number, end: number): BlockProperty {
  const at = source.slice(start, end).indexOf(':');
  if (at === -1) {
    return {
      start,
      end,
      name: trimmedSpan(source, start, end),
      colon: undefined,
      value: trimmedSpan(source, end, end),
    };
  }
  const colon = start + at;
  const name = trimmedSpan(source, start, colon);
  return { start, end, name, colon, value: trimmedSpan(source, colon + 1, end) };
}

function addPragma(pragmas: Pragma[], source: string, start: number, end: number): void {
  const pragma = readPragma(source, start, end);
  if (pragma !== undefined) pragmas.push(pragma);
}

/** Parses the line from `start` to `end` as a pragma. Returns undefined if it is not one. */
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
    value: trimmedSpan(source, start + match[0].length, end),
  };
}

function trimmedSpan(source: string, from: number, to: number): TextSpan {
  const untrimmed = source.slice(from, to);
  const text = untrimmed.trim();
  const leadingSpaces =
    text === '' || text.length === untrimmed.length ? 0 : untrimmed.length - untrimmed.trimStart().length;
  const start = from + leadingSpaces;
  return { text, start, end: start + text.length };
}
