/**
 * Some properties are used as topic names, such as the `topic` of an outbox row. This file finds the code
 * that assigns values to them. See `PropertySink`.
 */

import {
  type Call,
  type Expression,
  expressionText,
  type MappingEntry,
  simpleName,
  toPropertyName,
} from './program.ts';
import { resolveClasses } from './projectClasses.ts';
import { applyAccessPath, toPropertyKey, toSetterKey } from './resolve/accessPath.ts';
import { findChainRoot } from './resolve/externalSymbols.ts';
import type { OpenFile } from './resolve/openFile.ts';
import type { TopicSite } from './rules.ts';
import { type PropertySink, sinkId } from './sinks.ts';

/**
 * Returns the values that the file's classes, constructor calls, builders, setters and struct literals assign
 * to the property.
 */
export function findPropertySites(file: OpenFile, property: PropertySink): readonly TopicSite[] {
  const { path, owner, purpose } = property;
  const [{ name } = { name: '' }, ...rest] = property.access;
  const key = toPropertyKey(name);
  const through =
    path === file.importContext.path ? undefined : { name: `${owner}.${toPropertyName(name)}`, path };
  const createSite = (value: Expression, offset: number, certainty?: 'fallback' | 'nameOnly'): TopicSite => ({
    value: applyAccessPath(value, rest, offset),
    through,
    use: { offset, ...purpose, supplies: sinkId(property), certainty },
  });
  const { program, scopes } = file;
  const isOwner = (type: string): boolean => isOwnerType(file, type, property);
  const classes = scopes.classNames.filter(
    (type) => isOwner(type) || scopes.getSupertypes(type).some(isOwner),
  );
  const declarationSites = classes.flatMap((type) =>
    scopes.getProperty(type, key).map(({ name: member, isFunction = false, from, end = from }) => {
      const value = applyAccessPath(
        { kind: 'reference', name: type, offset: from },
        [{ name: member, isCall: isFunction }],
        from,
      );
      // A value in the class declaration only shows a possible topic name. The code that reads the property
      // counts as the use of the topic.
      return createSite(value, end, type === owner ? 'nameOnly' : 'fallback');
    }),
  );
  const structSites = program.structs
    .filter(({ type = '' }) => isOwner(type))
    .flatMap(({ entries, offset }) => valuesWithKey(entries, key).map((value) => createSite(value, offset)));
  const callSites = program.calls.flatMap((call) =>
    findAssignedValues(call, key, property, file).map((value) => createSite(value, call.offset)),
  );
  return [...declarationSites, ...structSites, ...callSites];
}

function isOwnerType({ externalSymbols }: OpenFile, type: string, { owner, path }: PropertySink): boolean {
  return (
    type.endsWith(owner) &&
    externalSymbols.resolveType(type).some((instance) => instance.owner === owner && instance.path === path)
  );
}

function findAssignedValues(
  call: Call,
  key: string,
  property: PropertySink,
  file: OpenFile,
): readonly Expression[] {
  const { callee, arguments: args } = call;
  const method = simpleName(callee) ?? '';
  const isConstructor = method === property.owner;
  const entries = args.flatMap(({ name, value }): readonly MappingEntry[] => {
    if (name !== undefined) return [{ key: name, value }];
    return value.kind === 'mapping' ? value.entries : [];
  });
  const namedValues = valuesWithKey(entries, key);
  if (isConstructor) {
    if (!isOwnerType(file, expressionText(callee), property)) return [];
    return namedValues.length > 0 ? namedValues : findPositionalArgument(call, key, property, file);
  }
  const isSetter = args.length === 1 && toSetterKey(method) === key && !isQuery(property, file);
  const values = isSetter ? args.map(({ value }) => value) : namedValues;
  if (values.length === 0 || callee.kind !== 'member' || /^(?:find|filter|get|count|delete)/i.test(method))
    return [];
  const isOnOwner =
    isOwnerType(file, findChainRoot(callee)?.name ?? '', property) ||
    resolveClasses(file, callee.object).some(
      ({ owner, path }) => owner === property.owner && path === property.path,
    );
  return isOnOwner ? values : [];
}

/** Returns true for a method such as a repository's `findDue(time)`. Its calls look like a builder's. */
function isQuery({ path, owner, access }: PropertySink, { externalSymbols }: OpenFile): boolean {
  const name = access[0]?.name ?? '';
  const hasParameters = externalSymbols.inspect(path, ({ scopes }) => {
    const members = scopes.getMembers(owner, name);
    return members.every(({ isAbstract }) => isAbstract) && scopes.getParameters(name).length > 0;
  });
  return hasParameters === true;
}

function findPositionalArgument(
  call: Call,
  key: string,
  { path, owner }: PropertySink,
  { externalSymbols }: OpenFile,
): readonly Expression[] {
  // Handle only generated constructors here. An explicit constructor counts as a wrapper function, and
  // `wrappers.ts` matches its calls.
  const index = externalSymbols.inspect(path, ({ scopes }) => {
    const field = scopes.getProperty(owner, key).find(({ isFunction }) => isFunction !== true);
    return field && scopes.getParameters(owner).length === 0
      ? scopes.getConstructorIndex(owner, field.name)
      : undefined;
  });
  const argument = call.arguments[index ?? -1];
  return argument === undefined || argument.name !== undefined ? [] : [argument.value];
}

function valuesWithKey(entries: readonly MappingEntry[], key: string): readonly Expression[] {
  return entries.filter((entry) => toPropertyKey(entry.key) === key).map(({ value }) => value);
}
