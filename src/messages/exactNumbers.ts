/**
 * Arithmetic of doubles and whole numbers that keeps all digits: beyond 2^53 a whole number is a bigint.
 * Pure.
 */

export type Numeric = number | bigint;

/** For a double and a whole number: JSON does not tell 5 from 5.0, so that both may be whole. */
export const arithmetic: Readonly<Record<string, (left: Numeric, right: Numeric) => Numeric>> = {
  '+': (left, right) => withPrecision(Number(left) + Number(right), left, right, (a, b) => a + b),
  '-': (left, right) => withPrecision(Number(left) - Number(right), left, right, (a, b) => a - b),
  '*': (left, right) => withPrecision(Number(left) * Number(right), left, right, (a, b) => a * b),
  '%': (left, right) => withPrecision(Number(left) % Number(right), left, right, (a, b) => a % b),
  '/': (left, right) => Number(left) / Number(right),
};

/** What doubles give, unless a whole number is in it that is too long for them. */
function withPrecision(
  result: number,
  left: Numeric,
  right: Numeric,
  bigintOperation: (left: bigint, right: bigint) => bigint,
): Numeric {
  const isUnsafe = [result, left, right].some(
    (operand) => Math.abs(Number(operand)) > Number.MAX_SAFE_INTEGER,
  );
  const areIntegers = [left, right].every(
    (operand) => typeof operand === 'bigint' || Number.isInteger(operand),
  );
  return isUnsafe && areIntegers ? bigintOperation(BigInt(left), BigInt(right)) : result;
}
