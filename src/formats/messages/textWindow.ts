/** Gives a parser the current part of a text that is too large for one string on the heap. */

/** A text, or its consecutive pieces. They can be iterated repeatedly, and never split a CRLF. */
export type LargeText = string | Iterable<string>;

/** The limit for one cell or value. It is Kafka's default for `socket.request.max.bytes`. */
export const maxItemMb = 100;
export const maxItemLength = maxItemMb * 2 ** 20;
const maxHeapLength = 8 * 2 ** 20;

export class TextWindow {
  readonly #pieces: Iterator<string>;
  /** Initially the first piece. */
  text: string;

  constructor(source: LargeText) {
    this.#pieces = (typeof source === 'string' ? [source] : source)[Symbol.iterator]();
    this.text = this.#pieces.next().value ?? '';
  }

  /**
   * Drops the text before `start`, and appends more. The rest at least doubles, so that parsing it again
   * takes linear time in total. At the end of the source, it returns false and changes nothing.
   */
  extend(start: number): boolean {
    const rest = this.text.slice(start);
    // Node stores a long string outside the heap if it is created from UTF-16 bytes.
    const isLong = rest.length > maxHeapLength;
    const buffers: Buffer[] = [];
    const texts = [rest];
    let length = rest.length;
    do {
      const { done, value } = this.#pieces.next();
      if (done) break;
      if (isLong) buffers.push(Buffer.from(value, 'utf16le'));
      else texts.push(value);
      length += value.length;
    } while (length <= Math.min(2 * rest.length, maxItemLength));
    if (length === rest.length) return false;
    this.text = isLong
      ? Buffer.concat([Buffer.from(rest, 'utf16le'), ...buffers]).toString('utf16le')
      : texts.join('');
    return true;
  }
}
