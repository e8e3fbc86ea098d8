/** Recognises and formats floating-point numbers. */

/**
 * Returns true if a float or double has an everyday magnitude. The bits of an integer that is read as a float
 * almost always give a tiny or huge number.
 */
export function isLikelyFraction(value: number): boolean {
  return Math.abs(value) > 1e-7 && Math.abs(value) < 1e13;
}

/** Returns the shortest text for a 4-byte float, such as 0.1 instead of 0.10000000149011612. */
export function formatFloat(value: number): string {
  for (let digits = 1; digits < 9; digits++) {
    const rounded = Number(value.toPrecision(digits));
    if (Math.fround(rounded) === value) return String(rounded);
  }
  return String(Number(value.toPrecision(9)));
}
