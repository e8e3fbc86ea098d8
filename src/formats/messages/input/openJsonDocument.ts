/** Splits a JSON document into the items of an array, or the values that `jq` prints, one at a time. */
import { lineNumberAt } from '../../../base/text/lineIndex.ts';
import { findJsonError, type JsonItem, locateJsonError } from '../json/jsonDocument.ts';
import { isJsonBytes } from '../json/jsonScanner.ts';
import { FileSyntaxError, LineError } from '../lineError.ts';
import { type LargeText, maxItemLength, maxItemMb, TextWindow } from '../textWindow.ts';
import { detectTool } from './tools/toolLayouts.ts';

const itemsPerStep = 5000;

/**
 * Returns the items, which can be iterated repeatedly. An array is validated first. Meanwhile, the function
 * yields empty batches, so that the caller can pause or stop.
 * @param onStatusLine if set, the status lines between the objects of kcat are skipped
 * @throws {LineError}
 */
export function* openJsonDocument(
  text: LargeText,
  onStatusLine?: (line: number) => void,
): Generator<readonly never[], Iterable<JsonItem>> {
  const cursor = new JsonCursor(text);
  if (cursor.peek() === '[') {
    let count = 0;
    for (const item of cursor.readArray()) {
      checkItem(item);
      if (++count % itemsPerStep === 0) yield [];
    }
    if (cursor.peek() === undefined) return { [Symbol.iterator]: () => new JsonCursor(text).readArray() };
  }
  return { [Symbol.iterator]: () => new JsonCursor(text).readSequence(onStatusLine) };
}

/** Returns the first item of an array if it is a valid object. The array can be incomplete. */
export function readFirstObject(array: string): string | undefined {
  const start = /^\[\s*(?=\{)/.exec(array)?.[0].length;
  const json = start === undefined ? '' : array.slice(start, Math.max(findValueEnd(array, start), 0));
  return isJsonBytes(Buffer.from(json)) ? json : undefined;
}

function checkItem({ line, json }: JsonItem): void {
  if (isJsonBytes(Buffer.from(json))) return;
  const { offset, reason } = locateJsonError(json, findJsonError(json) ?? '');
  throw new FileSyntaxError(line + lineNumberAt(json, offset) - 1, 'This is not valid JSON: {0}', reason);
}

class JsonCursor {
  readonly #window: TextWindow;
  #line = 1;
  /** The index in the current window. */
  position = 0;

  constructor(text: LargeText) {
    this.#window = new TextWindow(text);
  }

  /** Skips white space, and returns the next character. */
  peek(): string | undefined {
    for (; ; this.position++) {
      if (this.position === this.#window.text.length && !this.#extend()) return undefined;
      const character = this.#window.text[this.position];
      if (character === '\n') this.#line++;
      else if (character !== ' ' && character !== '\t' && character !== '\r') return character;
    }
  }

  /** The items are not validated. */
  *readArray(): Generator<JsonItem> {
    this.#expect('[');
    for (let isFirst = true; this.peek() !== ']'; isFirst = false) {
      if (!isFirst) this.#expect(',');
      yield this.#read(findValueEnd);
    }
    this.position++;
  }

  *readSequence(onStatusLine: ((line: number) => void) | undefined): Generator<JsonItem> {
    let first: JsonItem | undefined;
    while (this.peek() !== undefined) {
      if (onStatusLine !== undefined && this.peek() === '%' && detectTool(first?.json ?? '') === 'kcat') {
        onStatusLine(this.#read((text, start) => text.indexOf('\n', start)).line);
        continue;
      }
      const item = this.#read(findValueEnd);
      checkItem(item);
      first ??= item;
      yield item;
    }
  }

  #expect(character: string): void {
    if (this.peek() !== character)
      throw new FileSyntaxError(this.#line, 'This is not valid JSON: {0}', 'expected "," or "]".');
    this.position++;
  }

  /** @param findEnd returns -1 if the text ends first */
  #read(findEnd: (text: string, start: number) => number): JsonItem {
    this.peek();
    const [window, line] = [this.#window, this.#line];
    let end = findEnd(window.text, this.position);
    while (end < 0) {
      if (window.text.length - this.position > maxItemLength)
        throw new LineError(
          line,
          'This value is larger than {0} MiB. Shorten it, or check its brackets.',
          maxItemMb,
        );
      end = this.#extend() ? findEnd(window.text, 0) : window.text.length;
    }
    const json = window.text.slice(this.position, end);
    this.position = end;
    let hasCrlf = false;
    for (let index = json.indexOf('\n'); index >= 0; index = json.indexOf('\n', index + 1)) {
      this.#line++;
      hasCrlf ||= json[index - 1] === '\r';
    }
    return { line, json: hasCrlf ? json.replaceAll('\r\n', '\n') : json };
  }

  #extend(): boolean {
    if (!this.#window.extend(this.position)) return false;
    this.position = 0;
    return true;
  }
}

const quoteCode = 0x22;
const backslashCode = 0x5c;
const scalarEnd = /[\s,"[\]{}]/g;

/** Follows only quotes and brackets. Returns -1 if the text ends first. */
function findValueEnd(text: string, start: number): number {
  if (!'"[{'.includes(text.charAt(start))) {
    scalarEnd.lastIndex = start + 1;
    return scalarEnd.exec(text)?.index ?? -1;
  }
  let depth = 0;
  for (let index = start; index < text.length; index++) {
    const character = text[index];
    if (character === '\\') index++;
    else if (character === '"') index = findClosingQuote(text, index);
    else if (character === '{' || character === '[') depth++;
    else if (character === '}' || character === ']') depth--;
    if (index < 0) break;
    if (depth === 0) return index + 1;
  }
  return -1;
}

/** Returns -1 if the text ends first. */
function findClosingQuote(text: string, openingQuoteIndex: number): number {
  for (let index = openingQuoteIndex + 1; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code === quoteCode) return index;
    if (code === backslashCode) index++;
  }
  return -1;
}
