/** Finds the code that gives a value to a property which is read as a topic name. See `TopicProperty`. */
import { applyPath, propertyKey, setterKey } from './access.ts';
import type { OpenFile } from './crossFileResolver.ts';
import { rootOf } from './outside.ts';
import { type Call, type Entry, type Expression, lastName, propertyOf, said } from './program.ts';
import { classesOf } from './projectClasses.ts';
import type { Place } from './rules.ts';
import { sinkId, type TopicProperty } from './sinks.ts';

/**
 * The values that the file's classes, constructor calls, builders, setters and struct literals give to the
 * property.
 */
export function propertyValues(file: OpenFile, property: TopicProperty): readonly Place[] {
  const { path, owner, purpose } = property;
  const [{ name } = { name: '' }, ...rest] = property.access;
  const key = propertyKey(name);
  const through = path === file.view.path ? undefined : { name: `${owner}.${propertyOf(name)}`, path };
  const placeOf = (value: Expression, at: number, certainty?: 'fallback' | 'nameOnly'): Place => ({
    value: applyPath(value, rest, at),
    through,
    use: { at, ...purpose, supplies: sinkId(property), certainty },
  });
  const { program, scopes } = file;
  const isOwner = (type: string): boolean => isOwnerType(file, type, property);
  const classes = scopes.classNames.filter(
    (type) => isOwner(type) || scopes.supertypesOf(type).some(isOwner),
  );
  const declared = classes.flatMap((type) =>
    scopes.propertyIn(type, key).map(({ name: member, isFunction = false, from, end = from }) => {
      const value = applyPath(
        { kind: 'reference', name: type, at: from },
        [{ name: member, isCall: isFunction }],
        from,
      );
      // The class itself shows only which names are possible. The code that reads the property has the use.
      return placeOf(value, end, type === owner ? 'nameOnly' : 'fallback');
    }),
  );
  const inStructs = program.structs
    .filter(({ type = '' }) => isOwner(type))
    .flatMap(({ entries, at }) => valuesWithKey(entries, key).map((value) => placeOf(value, at)));
  const inCalls = program.calls.flatMap((call) =>
    assignedBy(call, key, property, file).map((value) => placeOf(value, call.at)),
  );
  return [...declared, ...inStructs, ...inCalls];
}

function isOwnerType({ outside }: OpenFile, type: string, { owner, path }: TopicProperty): boolean {
  return (
    type.endsWith(owner) && outside.instancesOf(type).some((one) => one.owner === owner && one.path === path)
  );
}

function assignedBy(call: Call, key: string, property: TopicProperty, file: OpenFile): readonly Expression[] {
  const { callee, arguments: given } = call;
  const method = lastName(callee) ?? '';
  const isConstructor = method === property.owner;
  const entries = given.flatMap(({ name, value }): readonly Entry[] => {
    if (name !== undefined) return [{ key: name, value }];
    return value.kind === 'mapping' ? value.entries : [];
  });
  const named = valuesWithKey(entries, key);
  if (isConstructor) {
    if (!isOwnerType(file, said(callee), property)) return [];
    return named.length > 0 ? named : positionalArgument(call, key, property, file);
  }
  const isSetter = given.length === 1 && setterKey(method) === key;
  const values = isSetter ? given.map(({ value }) => value) : named;
  if (values.length === 0 || callee.kind !== 'member' || /^(?:find|filter|get|count|delete)/i.test(method))
    return [];
  const isOnOwner =
    isOwnerType(file, rootOf(callee)?.name ?? '', property) ||
    classesOf(file, callee.of).some(({ owner, path }) => owner === property.owner && path === property.path);
  return isOnOwner ? values : [];
}

function positionalArgument(
  call: Call,
  key: string,
  { path, owner }: TopicProperty,
  { outside }: OpenFile,
): readonly Expression[] {
  // An explicit constructor is a wrapper, so its calls are matched as those of a wrapper.
  const index = outside.inspect(path, ({ scopes }) => {
    const field = scopes.propertyIn(owner, key).find(({ isFunction }) => isFunction !== true);
    return field && scopes.parametersOf(owner).length === 0
      ? scopes.constructorIndexOf(owner, field.name)
      : undefined;
  });
  const argument = call.arguments[index ?? -1];
  return argument === undefined || argument.name !== undefined ? [] : [argument.value];
}

function valuesWithKey(entries: readonly Entry[], key: string): readonly Expression[] {
  return entries.filter((entry) => propertyKey(entry.key) === key).map(({ value }) => value);
}
