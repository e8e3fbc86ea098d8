/** Parses input lines as JSON messages or raw values, and tracks the line numbers. */
import { isUtf8 } from 'node:buffer';
import { isMessageLine, readJsonLine } from '../messages/jsonLine.ts';
import type { MessageToSend } from '../messages/message.ts';
import { toEnglish } from '../naming/sentence.ts';
import { encodeMessageLine, encodeValueLine, type LineEncoders } from './lineEncoders.ts';
import { splitLines } from './lines.ts';

export type LineFormat = 'json' | 'text';

export interface LineError {
  /** The line number, starting at 1. */
  readonly line: number;
  readonly reason: string;
}

export interface LineMessage extends MessageToSend {
  readonly line: number;
}

export interface ParsedLines {
  readonly messages: readonly LineMessage[];
  /** The error in the line after these messages. Later lines were not parsed. */
  readonly lineError?: LineError;
}

export class LineReader {
  readonly #encoders: LineEncoders;
  #format: LineFormat | undefined;
  #lineNumber = 0;

  /** @param format if undefined, the format is detected from the first line */
  constructor(format: LineFormat | undefined, encoders: LineEncoders = new Map()) {
    this.#encoders = encoders;
    this.#format = format;
  }

  read(block: Buffer): ParsedLines {
    return this.#lineNumber === 0 ? this.#readFirst(block) : this.#readNext(block);
  }

  /** Strips the byte order mark that editors and PowerShell may write. */
  #readFirst(block: Buffer): ParsedLines {
    const isUtf16 = utf16Boms.some((bom) => startsWith(block, bom));
    if (isUtf16 && this.#format !== 'text')
      return { messages: [], lineError: { line: 1, reason: utf16Message } };
    return this.#readNext(startsWith(block, utf8Bom) ? block.subarray(utf8Bom.length) : block);
  }

  #readNext(block: Buffer): ParsedLines {
    this.#format ??= isMessageLine(firstLine(block)) ? 'json' : 'text';
    if (this.#format === 'json') return this.#readJson(block);
    return this.#encoders.size === 0 ? { messages: this.#readValues(block) } : this.#encodeValues(block);
  }

  #encodeValues(block: Buffer): ParsedLines {
    const messages: LineMessage[] = [];
    for (const bytes of splitLines(block)) {
      const line = ++this.#lineNumber;
      if (bytes.length === 0) continue;
      const encoded = encodeValueLine(bytes, this.#encoders);
      if ('reason' in encoded) return { messages, lineError: { line, ...encoded } };
      messages.push({ line, ...encoded });
    }
    return { messages };
  }

  #readValues(block: Buffer): readonly LineMessage[] {
    return [...splitLines(block)].map((value) => ({ line: ++this.#lineNumber, value }));
  }

  #readJson(block: Buffer): ParsedLines {
    const messages: LineMessage[] = [];
    for (const text of decodeLines(block)) {
      this.#lineNumber += 1;
      if (text === '') continue;
      const parsed = text === undefined ? invalidUtf8Result : readJsonLine(text);
      if ('parseError' in parsed)
        return { messages, lineError: { line: this.#lineNumber, reason: toEnglish(parsed.parseError) } };
      const encoded = encodeMessageLine(text ?? '', parsed.message, this.#encoders);
      if ('reason' in encoded) return { messages, lineError: { line: this.#lineNumber, ...encoded } };
      messages.push({ line: this.#lineNumber, ...encoded });
    }
    return { messages };
  }
}

const utf8Bom = Buffer.from('\uFEFF');
const utf16Boms: readonly Buffer[] = [Buffer.from([0xff, 0xfe]), Buffer.from([0xfe, 0xff])];
const utf16Message =
  'The input is UTF-16. Save it as UTF-8, or use --format text to send the bytes of each line unchanged.';

function startsWith(block: Buffer, bom: Buffer): boolean {
  return block.subarray(0, bom.length).equals(bom);
}

/**
 * Decodes the lines of a block. A line that is not valid UTF-8 becomes undefined. A valid block is decoded in
 * one call, which is twice as fast as decoding each line.
 */
function decodeLines(block: Buffer): readonly (string | undefined)[] {
  if (!isUtf8(block))
    return [...splitLines(block)].map((line) => (isUtf8(line) ? line.toString() : undefined));
  const texts = block.toString().split(/\r?\n/);
  if (texts.at(-1) === '') texts.pop();
  return texts;
}

function firstLine(block: Buffer): string {
  const [line] = splitLines(block);
  return line === undefined || !isUtf8(line) ? '' : line.toString();
}

/** A JSON line must be UTF-8. Binary data is written as base64. */
const invalidUtf8Result = { parseError: { template: 'This is not valid UTF-8.', values: [] } } as const;
