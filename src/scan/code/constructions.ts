/** Finds the argument that becomes a property of a new object. */
import { propertyKey, setterKey } from './access.ts';
import { type Call, type Expression, lastName } from './program.ts';
import type { Scopes } from './scopes.ts';

/** `creation` is a call of a constructor, or the `build()` at the end of a builder. */
export function propertyArgument(creation: Call, name: string, scopes: Scopes): Expression | undefined {
  const { callee, arguments: given } = creation;
  const byName = given.find((argument) => argument.name === name);
  if (byName !== undefined) return byName.value;
  if (callee.kind === 'member' && /^build$/i.test(callee.name))
    return builderArgument(callee.of, propertyKey(name));
  const argument = given[scopes.constructorIndexOf(lastName(callee) ?? '', name) ?? -1]?.value;
  return argument ?? (name === 'name' ? creation.entryName : undefined);
}

/** The argument of `topic` in `Outbox.builder().topic("orders")`. */
function builderArgument(builder: Expression, key: string): Expression | undefined {
  for (let link = builder; link.kind === 'call' && link.callee.kind === 'member'; link = link.callee.of)
    if (setterKey(link.callee.name) === key) return link.arguments[0]?.value;
  return undefined;
}
