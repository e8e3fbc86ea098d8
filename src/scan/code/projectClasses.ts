/** Finds which of the project's own classes an expression is an instance of, across files. */
import { toPropertyKey } from './access.ts';
import { anchorAtTopLevel, type OpenFile } from './crossFileResolver.ts';
import { type Expression, expressionText, type Instance, simpleTypeName, unknownValue } from './program.ts';

/** Bounds the chain of files through which an object is imported, also where they import each other. */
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
      case 'foreign': {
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

/**
 * The written types of a field that a class in another file declares: `ClientKafka` for `this.link.client`.
 */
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
 * Whether a class of the project has a method that looks like a library's, but whose first argument is not
 * the topic: `send(key, note)`.
 */
export function takesPayloadFirst({ externalSymbols }: OpenFile, type: string, method: string): boolean {
  return externalSymbols.resolveType(type).some(({ path, owner }) =>
    externalSymbols.inspect(path, ({ scopes }) => {
      const parameters = scopes
        .getParameters(method)
        .filter((declaration) => scopes.getParameterOwner(declaration) === owner);
      const first = parameters.filter(({ parameter }) => parameter?.index === 0);
      const topics = parameters.filter(({ name }) => /topic/i.test(name));
      if (topics.length > 0)
        return topics.every(({ parameter }) => parameter?.index !== 0) && first.length === 1;
      return first.length > 0 && first.every(({ name }) => payloadParameter.test(name));
    }),
  );
}

/**
 * Like `Values.resolve`, but it uses written types and skips chains of calls. Resolving those would open many
 * files.
 */
function resolveObjects(
  { scopes, values, externalSymbols }: OpenFile,
  expression: Expression,
): readonly Expression[] {
  const declared = scopes.getDeclarations(expression);
  const types = declared.flatMap(({ type }) => type || []);
  if (types.length > 0) return types.flatMap((type) => externalSymbols.resolveType(type));
  const sources = declared.length === 0 ? [expression] : declared.map(({ value = unknownValue }) => value);
  return sources.flatMap((source) => (isSimple(source) ? values.resolve(source) : []));
}

/** A name, a field, a constructor call, or a call on a name: `Publishers.create(config)`. */
function isSimple(expression: Expression): boolean {
  if (expression.kind === 'member') return isSimple(expression.object);
  if (expression.kind !== 'call') return true;
  const { callee, form } = expression;
  return form === 'new' || callee.kind !== 'member' || callee.object.kind === 'reference';
}
