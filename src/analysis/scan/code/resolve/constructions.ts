/** Finds the argument that becomes a property of a new object. */

import { type Call, type Expression, simpleName } from '../program.ts';
import { toPropertyKey, toSetterKey } from './accessPath.ts';
import type { SymbolTable } from './symbolTable.ts';

/**
 * Returns the argument that initialises a property. `creation` is a constructor call, or the `build()` at the
 * end of a builder.
 */
export function findPropertyArgument(
  creation: Call,
  name: string,
  scopes: SymbolTable,
): Expression | undefined {
  const { callee, arguments: args } = creation;
  const byName = args.find((argument) => argument.name === name);
  if (byName !== undefined) return byName.value;
  if (callee.kind === 'member' && /^build$/i.test(callee.name))
    return findBuilderArgument(callee.object, toPropertyKey(name));
  const argument = args[scopes.getConstructorIndex(simpleName(callee) ?? '', name) ?? -1]?.value;
  return argument ?? (name === 'name' ? creation.entryName : undefined);
}

/**
 * Returns the argument of a builder method, such as `"orders"` for the key `topic` in
 * `Outbox.builder().topic("orders")`.
 */
function findBuilderArgument(builder: Expression, key: string): Expression | undefined {
  for (let link = builder; link.kind === 'call' && link.callee.kind === 'member'; link = link.callee.object)
    if (toSetterKey(link.callee.name) === key) return link.arguments[0]?.value;
  return undefined;
}
