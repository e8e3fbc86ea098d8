/** Reads a member or an item of a mapping, list or string. */

import { anyElement, type Expression } from '../program.ts';
import { getMappingValues } from './mappings.ts';

/** Members of a string or list whose value is neither the string nor the first item. */
const computedMember = /^(?:-\d+|length|size|count|last|lastIndex|tail|to(?:Upper|Lower)Case)$/i;

/** Returns the possible unresolved values, or none if the member is unknown. */
export function readLiteralMember(literal: Expression, name: string): readonly Expression[] {
  if (literal.kind === 'mapping') return getMappingValues(literal, name);
  if (computedMember.test(name)) return [];
  const isIndex = /^\d+$/.test(name);
  const index = isIndex ? Number(name) : 0;
  if (literal.kind === 'sequence')
    return name === anyElement ? literal.items : literal.items.slice(index, index + 1);
  if (literal.kind !== 'text') return [];
  // `Topics.ORDERS.value`, where the enum entry has already resolved to its string.
  if (!isIndex) return [literal];
  // A string that was not split is treated as a list with one item. A variadic argument is an example.
  return index === (literal.pieceIndex ?? 0) ? [literal] : [];
}
