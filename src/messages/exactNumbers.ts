/**
 * Arithmetic of doubles and whole numbers that keeps all digits: beyond 2^53 a whole number is a bigint.
 * Pure.
 */

export type Numeric = number | bigint;

/** For a double and a whole number: JSON does not tell 5 from 5.0, so that both may be whole. */
export const arithmetic: Readonly<Record<string, (one: Numeric, other: Numeric) => Numeric>> = {
  '+': (one, other) => exact(Number(one) + Number(other), one, other, (a, b) => a + b),
  '-': (one, other) => exact(Number(one) - Number(other), one, other, (a, b) => a - b),
  '*': (one, other) => exact(Number(one) * Number(other), one, other, (a, b) => a * b),
  '%': (one, other) => exact(Number(one) % Number(other), one, other, (a, b) => a % b),
  '/': (one, other) => Number(one) / Number(other),
};

/** What doubles give, unless a whole number is in it that is too long for them. */
function exact(
  result: number,
  one: Numeric,
  other: Numeric,
  work: (one: bigint, other: bigint) => bigint,
): Numeric {
  const isLong = [result, one, other].some((each) => Math.abs(Number(each)) > Number.MAX_SAFE_INTEGER);
  const isWhole = [one, other].every((each) => typeof each === 'bigint' || Number.isInteger(each));
  return isLong && isWhole ? work(BigInt(one), BigInt(other)) : result;
}
