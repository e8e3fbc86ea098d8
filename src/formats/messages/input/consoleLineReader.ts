/**
 * Splits the lines of Kafka's console tools. The producer reads headers, key and value. The consumer can
 * print the timestamp, the partition and the offset before them.
 */
import { checkFirstValue } from '../json/jsonDocument.ts';
import { LineError } from '../lineError.ts';
import type { MessageToSend, RecordHeader } from '../message.ts';
import type { Remedy } from '../remedy.ts';
import type { MessageOverrides } from './messageOverrides.ts';

type WarningListener = (template: string, line: number, remedies: readonly Remedy[]) => void;

/** In the order of the console consumer. */
const metadataPatterns = Object.entries({
  timestamp: /^(?:(?:CreateTime|LogAppendTime):(-1|\d{1,15})|NO_TIMESTAMP)/,
  partition: /^Partition:(\d{1,9})/,
  offset: /^Offset:\d+/,
  delivery: /^Delivery:(?:\d+|NOT_PRESENT)/,
  epoch: /^Epoch:(?:\d+|NOT_PRESENT)/,
});
const noHeaders = 'NO_HEADERS';

/** Returns true if a line starts with a column that only the console consumer prints. */
export function isConsumerOutput(line: string): boolean {
  return /^(?:(?:CreateTime|LogAppendTime|Partition|Offset):\d+|NO_TIMESTAMP|NO_HEADERS)\t/.test(line);
}

/** The private methods work on Latin-1 strings, which have one character per byte and keep binary data. */
export class ConsoleLineReader {
  readonly #overrides: MessageOverrides;
  readonly #separator: string;
  readonly #nullMarker: string | undefined;
  readonly #onWarning: WarningListener;
  readonly #warnings = new Set<string>();
  #headersDelimiter: string | undefined;
  /** Set by the first line with metadata, because the consumer prints the same columns in every line. */
  #hasKeyColumn: boolean | undefined;

  /** @param onWarning called once for each English template, whose placeholder is the line */
  constructor(overrides: MessageOverrides, onWarning: WarningListener) {
    const { keySeparator = '\t', nullMarker } = overrides;
    this.#overrides = overrides;
    this.#separator = Buffer.from(keySeparator.replaceAll('\\t', '\t')).toString('latin1');
    this.#nullMarker = nullMarker && Buffer.from(nullMarker).toString('latin1');
    this.#onWarning = onWarning;
  }

  /** @throws {LineError} if a separator is missing */
  read(bytes: Buffer, line: number): MessageToSend {
    const { keySeparator, parsesHeaders } = this.#overrides;
    let { rest, timestamp, partition } = this.#readMetadata(bytes.toString('latin1'), line);
    const hasMetadata = rest.length < bytes.length;
    let headers: readonly RecordHeader[] = [];
    if (parsesHeaders) [headers, rest] = this.#readHeaders(rest, line);
    else if (rest.startsWith(noHeaders) || this.#seemsToHaveHeaders(rest))
      this.#warn('Line {0} seems to start with headers.', line, {
        option: 'parse-headers',
        goal: 'To read them, {0}.',
      });
    if (keySeparator === undefined || (hasMetadata && !this.#detectKeyColumn(rest, line)))
      return { timestamp, partition, headers, value: this.#toBytes(rest, line) };
    const parts = splitOnce(rest, this.#separator);
    if (parts === undefined)
      throw new LineError(line, 'The key separator "{0}" is missing. Add it after the key.', keySeparator);
    if (checkFirstValue(parts[0]) === 'open' && checkFirstValue(rest) === 'complete')
      this.#warn('The key separator cuts the JSON in line {0} in two.', line, {
        option: 'key-separator',
        goal: 'If the keys contain it, separate them with another character, and {0}.',
      });
    const key = this.#toBytes(parts[0], line) ?? undefined;
    return { timestamp, partition, headers, key, value: this.#toBytes(parts[1], line) };
  }

  #detectKeyColumn(text: string, line: number): boolean {
    this.#hasKeyColumn ??= text.includes(this.#separator);
    if (!this.#hasKeyColumn)
      this.#warn(
        'Line {0} has no key after its metadata, so all lines with metadata are read without a key.',
        line,
      );
    return this.#hasKeyColumn;
  }

  #readMetadata(
    text: string,
    line: number,
  ): Pick<MessageToSend, 'timestamp' | 'partition'> & { readonly rest: string } {
    const numbers = new Map<string, number>();
    let rest = text;
    for (const [name, pattern] of metadataPatterns) {
      const match = pattern.exec(rest);
      if (match === null || !rest.startsWith(this.#separator, match[0].length)) continue;
      numbers.set(name, Number(match[1] ?? -1));
      rest = rest.slice(match[0].length + this.#separator.length);
    }
    // A single column such as "Partition:3" can also be the key or a header.
    if (numbers.size === 1 && !numbers.has('timestamp') && this.#lacksColumn(rest)) {
      this.#warn('The first column of line {0} may be metadata, but is read as a key or header.', line, {
        option: 'null-marker',
        value: 'null',
        goal: 'If the lines have neither, remove the other options and {0}.',
      });
      return { rest: text };
    }
    return { rest, timestamp: numbers.get('timestamp'), partition: numbers.get('partition') };
  }

  #lacksColumn(text: string): boolean {
    const { keySeparator, parsesHeaders = false } = this.#overrides;
    const columnCount = 1 + Number(parsesHeaders) + Number(keySeparator !== undefined);
    return text.split(this.#separator, columnCount).length < columnCount;
  }

  #readHeaders(text: string, line: number): readonly [readonly RecordHeader[], string] {
    this.#headersDelimiter ??= this.#detectHeadersDelimiter(text);
    const parts = splitOnce(text, this.#headersDelimiter);
    if (parts === undefined) throw invalidHeadersError(line);
    const [list, rest] = parts;
    if (list === '' || list === noHeaders || list === this.#nullMarker) return [[], rest];
    const headers = list.split(',').map((header) => {
      const pair = splitOnce(header, ':');
      if (pair === undefined) throw invalidHeadersError(line);
      return { key: Buffer.from(pair[0], 'latin1').toString(), value: this.#toBytes(pair[1], line) };
    });
    if (headers.some(({ key }) => key.includes('"')))
      this.#warn('A header in line {0} seems to contain JSON, but each comma starts a new header.', line);
    return [headers, rest];
  }

  /** The producer expects a tab after the headers. The consumer prints the key separator. */
  #detectHeadersDelimiter(text: string): string {
    const isPartOfHeaders = this.#separator === ':' || this.#separator === ',';
    return isPartOfHeaders || this.#hasKeyAfterTab(text) ? '\t' : this.#separator;
  }

  #seemsToHaveHeaders(text: string): boolean {
    return /^[\w.-]+:[^\t{]*\t/.test(text) && this.#hasKeyAfterTab(text);
  }

  #hasKeyAfterTab(text: string): boolean {
    return splitOnce(text, '\t')?.[1].includes(this.#separator) === true;
  }

  #toBytes(text: string, line: number): Buffer | null {
    if (text === this.#nullMarker) return null;
    if (text === 'null' && this.#nullMarker === undefined)
      this.#warn('"null" in line {0} is sent as text.', line, {
        option: 'null-marker',
        value: 'null',
        goal: 'To send null, {0}.',
      });
    return Buffer.from(text, 'latin1');
  }

  #warn(template: string, line: number, ...remedies: readonly Remedy[]): void {
    if (!this.#warnings.has(template)) this.#onWarning(template, line, remedies);
    this.#warnings.add(template);
  }
}

function splitOnce(text: string, separator: string): readonly [string, string] | undefined {
  const index = text.indexOf(separator);
  return index < 0 ? undefined : [text.slice(0, index), text.slice(index + separator.length)];
}

function invalidHeadersError(line: number): LineError {
  return new LineError(
    line,
    'The line must start with headers and a tab. Write name:value,name:value or NO_HEADERS. A header cannot contain a comma.',
  );
}
