/** Resolves a string variable that one `+=` extends after the reference, or only under a condition. */
import { type Declaration, type Expression, type Reference, unknownValue, updatedValue } from '../program.ts';
import type { ResolvedValues } from './resolvedValues.ts';

interface StringResolver {
  resolve(expression: Expression): ResolvedValues;
  join(parts: readonly Expression[]): ResolvedValues;
}

/** Returns undefined unless all values are known, because a partial result would hide an unknown topic. */
export function resolveExtendedName(
  { offset }: Reference,
  declarations: readonly Declaration[],
  values: StringResolver,
): ResolvedValues | undefined {
  // Some languages also record the right side of `+=` as an assignment.
  if (declarations.length < 2 || declarations.length > 3) return undefined;
  const update = declarations.find(({ value }) => value === updatedValue);
  if (update?.appended === undefined || update.appendFlow === undefined) return undefined;
  const { appended, appendFlow: flow } = update;
  const [variable, ...others] = declarations.filter((other) => other !== update && other.value !== appended);
  if (variable === undefined || others.length > 0 || variable.parameter !== undefined) return undefined;
  const { value = unknownValue, end = 0 } = variable;
  // In an inner block, the update may run several times.
  if (end <= flow.blockStart || end > flow.start) return undefined;
  const initial = values.resolve(value);
  if (initial.length === 0 || initial.some(({ kind }) => kind !== 'text')) return undefined;
  if (offset >= Math.max(end, flow.unchangedFrom) && offset < flow.start) return initial;
  // The reference of an import is at the start of the scope, and reads the final value.
  if (flow.optionalFrom === undefined || (offset >= end && offset < flow.optionalFrom)) return undefined;
  // A split text or a setting may be a list, to which `+=` adds an item.
  if (value.kind === 'call' || initial.length > 1 || initial.some(isSetting)) return undefined;
  const extended = values.join([{ kind: 'choice', options: initial }, appended]);
  return extended.length === 0 ? undefined : [...initial, ...extended];
}

function isSetting(value: Expression): boolean {
  return value.kind === 'text' && (value.setting !== undefined || value.value.includes('${'));
}
