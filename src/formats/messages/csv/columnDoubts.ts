/** Finds the cells that may give a CSV column another meaning than its author intended. */

interface CellAtLine {
  readonly line: number;
  readonly text: string;
}

/**
 * - `thousands`: a number such as 1.200, whose point may separate thousands.
 * - `text`: a cell such as n/a or 3,50, which turns a column of numbers or booleans into text.
 */
export interface CellDoubt extends CellAtLine {
  readonly kind: 'thousands' | 'text';
}

const groupedInteger = /^-?[1-9]\d{0,2}\.\d{3}$/;
/** A number with a decimal comma, or with separators between the thousands. */
const formattedNumber =
  /^-?(?:\d+,\d+|[1-9]\d{0,2}(?:[., '\u00a0\u202f]\d{3}){1,5}(?:,\d+|(?<!\.\d{3})\.\d+)?)$/;
/** Codes such as 007 and long IDs are text on purpose. */
const digitsOnly = /^\d+$/;

/** Observes the cells of one column that are not empty. */
export class ColumnDoubts {
  hasDecimalComma = false;
  #hasDecimalPoint = false;
  #typedCount = 0;
  #textCount = 0;
  #firstGrouped: CellAtLine | undefined;
  #firstText: CellAtLine | undefined;

  /** Adds a plain number or a boolean. */
  addTyped(text: string, line: number, isMarkedAsText: boolean): void {
    if (!isMarkedAsText) this.#typedCount++;
    if (this.#hasDecimalPoint || !text.includes('.')) return;
    if (groupedInteger.test(text)) this.#firstGrouped ??= { line, text };
    else this.#hasDecimalPoint = true;
  }

  addText(text: string, line: number): void {
    if (this.#firstText === undefined && !digitsOnly.test(text)) this.#firstText = { line, text };
    if (formattedNumber.test(text)) {
      this.#typedCount++;
      this.hasDecimalComma ||= /,\d{1,2}$/.test(text);
    } else this.#textCount++;
  }

  /** Returns nothing if another cell, such as 2.5, shows that the column has decimal points. */
  findThousands(): CellDoubt | undefined {
    if (this.#hasDecimalPoint) return undefined;
    return this.#firstGrouped && { kind: 'thousands', ...this.#firstGrouped };
  }

  /** Returns nothing if most cells are text. */
  findText(): CellDoubt | undefined {
    if (this.#textCount > this.#typedCount) return undefined;
    return this.#firstText && { kind: 'text', ...this.#firstText };
  }
}
