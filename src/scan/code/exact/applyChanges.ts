/** Applies the insertions and assignments of a file to the initial value of a list or map. */
import { type Declaration, type Expression, simpleName } from '../program.ts';
import type { SymbolTable } from '../symbolTable.ts';
import { createText, type ExactEntry, type ExactValue } from './exactValue.ts';

/** Calls that change a collection in a way that is not modelled. */
const untrackedChange = /^(?:putAll|remove\w*|retainAll|clear|update)$/;

export function applyChanges(
  value: ExactValue,
  variable: Declaration,
  scopes: SymbolTable,
  evaluate: (expression: Expression | undefined) => ExactValue,
): ExactValue {
  if (value?.kind !== 'list' && value?.kind !== 'map') return value;
  const methods = scopes.getCallsOn(variable).map(({ callee }) => simpleName(callee) ?? '');
  if (methods.some((name) => untrackedChange.test(name))) return undefined;
  const inserted = scopes
    .getInsertions(variable)
    .map(
      ({ arguments: [first, second] }): ExactEntry => [
        () => evaluate(first?.value),
        () => evaluate(second?.value),
      ],
    );
  if (value.kind === 'list') return { ...value, items: [...value.items, ...inserted.map(([item]) => item)] };
  // An assigned member is unknown, because the assignment may depend on a condition.
  const assigned = methods
    .filter((name) => name.endsWith('='))
    .map((name): ExactEntry => [() => createText(name.slice(0, -1)), () => undefined]);
  return { kind: 'map', entries: [...value.entries, ...inserted, ...assigned] };
}
