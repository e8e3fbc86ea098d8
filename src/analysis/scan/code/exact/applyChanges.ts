/** Applies the insertions and assignments of a file to the initial value of a list or map. */
import {
  anyElement,
  type Call,
  type Declaration,
  type Expression,
  simpleName,
  spreadKey,
} from '../program.ts';
import type { SymbolTable } from '../resolve/symbolTable.ts';
import { createText, type ExactEntry, type ExactValue } from './exactValue.ts';

/** Calls that change a collection in a way that is not modelled. */
export const untrackedChange = /^(?:putAll|remove\w*|retainAll|clear|update|pop|splice)$/;

/** An insertion is uncertain if it is in a branch, or if it follows the read of a local variable. */
export function applyChanges(
  value: ExactValue,
  variable: Declaration,
  readOffset: number,
  scopes: SymbolTable,
  evaluate: (expression: Expression | undefined) => ExactValue,
): ExactValue {
  if (value?.kind !== 'list' && value?.kind !== 'map') return value;
  const methods = scopes.getCallsOn(variable).map(({ callee }) => simpleName(callee) ?? '');
  if (methods.some((name) => untrackedChange.test(name))) return undefined;
  const insertions = scopes.getInsertions(variable);
  const isUncertain = (call: Call): boolean =>
    (scopes.conditionOffsets.get(call) ?? -1) >= (variable.end ?? 0) ||
    (variable.owner === undefined && call.offset > readOffset);
  if (value.kind === 'list') {
    const added = insertions.map((call) => () => evaluate(call.arguments[0]?.value));
    const hasOptionalItems = value.hasOptionalItems || insertions.some(isUncertain);
    return { ...value, items: [...value.items, ...added], hasOptionalItems };
  }
  const inserted = insertions.map(
    (call): ExactEntry => [
      () => evaluate(call.arguments[0]?.value),
      () => (isUncertain(call) ? undefined : evaluate(call.arguments[1]?.value)),
    ],
  );
  // An assigned member is unknown, because the assignment may depend on a condition.
  const assigned = methods
    .filter((name) => name.endsWith('='))
    .map((name) => (name === `${anyElement}=` ? spreadKey : name.slice(0, -1)))
    .map((key): ExactEntry => [() => createText(key), () => undefined]);
  return { ...value, entries: [...value.entries, ...inserted, ...assigned] };
}
