/** Arithmetic on doubles and integers without loss of digits. Integers beyond 2^53 are bigints. */

export type Numeric = number | bigint;

/**
 * The operators for one CEL double and one CEL int. The double may be a whole number too, because JSON does
 * not distinguish 5 from 5.0.
 */
export const arithmetic: Readonly<Record<string, (left: Numeric, right: Numeric) => Numeric>> = {
  '+': (left, right) => withPrecision(Number(left) + Number(right), left, right, (a, b) => a + b),
  '-': (left, right) => withPrecision(Number(left) - Number(right), left, right, (a, b) => a - b),
  '*': (left, right) => withPrecision(Number(left) * Number(right), left, right, (a, b) => a * b),
  '%': (left, right) => withPrecision(Number(left) % Number(right), left, right, (a, b) => a % b),
  '/': (left, right) => Number(left) / Number(right),
};

/**
 * Returns `result`, which was computed with doubles. If both operands are integers and a double could lose
 * digits, it computes the result with bigints instead.
 */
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
