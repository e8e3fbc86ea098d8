/** Finds the class of an expression, if any file of the project declares that class. */

import { type Expression, expressionText, type Instance, simpleTypeName, unknownValue } from './program.ts';
import { toPropertyKey } from './resolve/accessPath.ts';
import { anchorAtTopLevel } from './resolve/crossFileResolver.ts';
import type { OpenFile } from './resolve/openFile.ts';

/** Limits the chain of files through which an object is imported, even if the imports have a cycle. */
const maxImportDepth = 3;

/** Parameter names that show that an argument is not a topic. */
const payloadParameter = /^(?:\w*(?:key|message|msg|value|payload|event|data|id))$/i;

export function resolveClasses(file: OpenFile, expression: Expression, depth = 0): readonly Instance[] {
  const { externalSymbols } = file;
  return resolveObjects(file, expression).flatMap((value): readonly Instance[] => {
    switch (value.kind) {
      case 'instance':
        return value.access.length === 0 ? [value] : [];
      case 'call':
        return externalSymbols.resolveType(expressionText(value.callee));
      case 'mapping':
        return externalSymbols.resolveType(value.type ?? '');
      case 'external': {
        if (depth === maxImportDepth) return [];
        const find = (otherFile: OpenFile) =>
          resolveClasses(otherFile, anchorAtTopLevel(otherFile.scopes, value.expression), depth + 1);
        return externalSymbols.inspect(value.path, find) ?? [];
      }
      default:
        return [];
    }
  });
}

/** Returns the declared types of a field of a class in another file: `ClientKafka` for `this.link.client`. */
export function resolveFieldTypes(file: OpenFile, expression: Expression): readonly string[] {
  const { externalSymbols } = file;
  return resolveObjects(file, expression).flatMap((value) => {
    const [field, ...rest] = value.kind === 'instance' ? value.access : [];
    if (value.kind !== 'instance' || field === undefined || rest.length > 0) return [];
    const members = externalSymbols.inspect(value.path, ({ scopes }) =>
      scopes.getProperty(value.owner, toPropertyKey(field.name)),
    );
    return (members ?? []).flatMap(({ type }) => (type === undefined ? [] : [simpleTypeName(type)]));
  });
}

/**
 * Returns true if a project class declares the method with a first parameter that is not the topic, as in
 * `send(key, note)`. Such a method only has the same name as a library method.
 */
export function takesPayloadFirst({ externalSymbols }: OpenFile, type: string, method: string): boolean {
  return externalSymbols.resolveType(type).some(({ path, owner }) =>
    externalSymbols.inspect(path, ({ scopes }) => {
      const parameters = scopes
        .getParameters(method)
        .filter((declaration) => scopes.getParameterOwner(declaration) === owner);
      const firstParameters = parameters.filter(({ parameter }) => parameter?.index === 0);
      const topicParameters = parameters.filter(({ name }) => /topic/i.test(name));
      if (topicParameters.length > 0)
        return (
          topicParameters.every(({ parameter }) => parameter?.index !== 0) && firstParameters.length === 1
        );
      return firstParameters.length > 0 && firstParameters.every(({ name }) => payloadParameter.test(name));
    }),
  );
}

/**
 * Like `ValueResolver.resolve`, but it prefers declared types and skips call chains, because resolving those
 * would open many files.
 */
function resolveObjects(
  { scopes, values, externalSymbols }: OpenFile,
  expression: Expression,
): readonly Expression[] {
  const declarations = scopes.getDeclarations(expression);
  const types = declarations.flatMap(({ type }) => type || []);
  if (types.length > 0) return types.flatMap((type) => externalSymbols.resolveType(type));
  const sources =
    declarations.length === 0 ? [expression] : declarations.map(({ value = unknownValue }) => value);
  return sources.flatMap((source) => (isSimple(source) ? values.resolve(source) : []));
}

/**
 * Returns true for a name, a field, a constructor call, or a call on a name such as
 * `Publishers.create(config)`.
 */
function isSimple(expression: Expression): boolean {
  if (expression.kind === 'member') return isSimple(expression.object);
  if (expression.kind !== 'call') return true;
  const { callee, form } = expression;
  return form === 'new' || callee.kind !== 'member' || callee.object.kind === 'reference';
}
