/** Converts offsets in a text to lines and columns. */
import { partitionPoint } from '../collections/partitionPoint.ts';

/**
 * Lines and columns start at 0. Columns count UTF-16 code units. The text is scanned once, and only up to the
 * highest offset that was requested.
 */
export class LineIndex {
  readonly #text: string;
  readonly #starts = [0];
  #nextBreak: number;

  /** @param text a line ends at each LF */
  constructor(text: string) {
    this.#text = text;
    this.#nextBreak = text.indexOf('\n');
  }

  /** Returns an index in which a single CR also ends a line, as it does in an editor. */
  static forEditor(text: string): LineIndex {
    return new LineIndex(text.replace(/\r(?!\n)/g, '\n'));
  }

  lineAt(offset: number): number {
    const starts = this.#starts;
    while (this.#nextBreak !== -1 && this.#nextBreak < offset) {
      starts.push(this.#nextBreak + 1);
      this.#nextBreak = this.#text.indexOf('\n', this.#nextBreak + 1);
    }
    // Most callers pass increasing offsets, which need no search.
    if (offset >= (starts[starts.length - 1] as number)) return starts.length - 1;
    return Math.max(0, partitionPoint(starts, (start) => start <= offset) - 1);
  }

  positionAt(offset: number): { readonly line: number; readonly column: number } {
    const line = this.lineAt(offset);
    return { line, column: offset - (this.#starts[line] as number) };
  }
}

/**
 * Returns the line number of one offset, starting at 1 as in error messages. For many offsets, use a
 * `LineIndex`.
 */
export function lineNumberAt(text: string, offset: number): number {
  return new LineIndex(text).lineAt(offset) + 1;
}
