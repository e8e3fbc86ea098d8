/** Detects and converts the numbers of a CSV table that write 1200.5 as 1.200,5. */

const commaNumber =
  /^-?(?:0|[1-9]\d{0,14}|[1-9]\d{0,2}(?:\.\d{3}){1,4})(?:,\d+)?(?:(?<=,\d+)e[+-]?\d{1,2}|e[+-]\d\d)?$/i;
/** A comma before three digits can also separate thousands. */
const certainComma = /,(?:\d{1,2}|\d{4,}|\d+e.*)$/i;
const pointNumber = /^-?\d*\.\d+$/;

/** Observes the cells of one column that are not empty. */
export class NumberNotation {
  hasOnlyCommaNumbers = true;
  hasSeparator = false;
  hasDecimalComma = false;
  hasDecimalPoint = false;

  add(text: string): void {
    if (!commaNumber.test(text)) {
      this.hasOnlyCommaNumbers = false;
      this.hasDecimalPoint ||= pointNumber.test(text);
      return;
    }
    this.hasSeparator ||= /[.,]/.test(text);
    this.hasDecimalComma ||= certainComma.test(text);
  }
}

/**
 * Returns the indexes of the columns to convert. A number such as 2.5 in any column prevents the conversion.
 * @param notations undefined for a column that is marked as text
 */
export function findCommaColumns(notations: readonly (NumberNotation | undefined)[]): ReadonlySet<number> {
  const columns = new Set<number>();
  if (notations.some((notation) => notation?.hasDecimalPoint)) return columns;
  if (!notations.some((notation) => notation?.hasOnlyCommaNumbers && notation.hasDecimalComma))
    return columns;
  for (const [column, notation] of notations.entries())
    if (notation?.hasOnlyCommaNumbers && notation.hasSeparator) columns.add(column);
  return columns;
}

export function toPointNotation(text: string): string {
  return text.replaceAll('.', '').replace(',', '.');
}

/** Returns true for a number such as 12,000, whose comma can also separate thousands. */
export function isAmbiguousNumber(text: string): boolean {
  return /^-?[1-9]\d{0,2},\d{3}$/.test(text);
}

export function hasComma(text: string): boolean {
  return text.includes(',') && commaNumber.test(text);
}
