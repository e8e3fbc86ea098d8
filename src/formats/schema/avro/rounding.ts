/** Determines whether a floating-point type rounds a number, so that a union can use a better branch. */
import type { JsonNode } from '../exactJson.ts';
import { isSameNumber } from './decimals.ts';
import type { AvroType } from './types.ts';

/**
 * Returns 0 if the type holds the number, 1 if a double rounds it, and 2 if a float rounds it. An integer
 * must be stored exactly. Most fractions have no exact binary form, so they only have to be read back with
 * the same digits.
 */
export function roundingLoss({ type }: AvroType, node: JsonNode): number {
  if (node.type !== 'number' || (type !== 'float' && type !== 'double')) return 0;
  const stored = type === 'float' ? Math.fround(Number(node.value)) : Number(node.value);
  const isInteger = Number.isInteger(stored) && /^-?\d+(?:\.0+)?$/.test(node.text);
  const readBack = isInteger ? BigInt(stored) : type === 'float' ? shortestFloat(stored) : stored;
  if (isSameNumber(node.text, String(readBack))) return 0;
  return type === 'float' ? 2 : 1;
}

/** Returns the shortest decimal that yields the same float, such as 0.1 instead of 0.10000000149011612. */
export function shortestFloat(value: number): number {
  for (let digits = 6; digits < 9; digits++) {
    const rounded = Number(value.toPrecision(digits));
    if (Object.is(Math.fround(rounded), value)) return rounded;
  }
  return value;
}
