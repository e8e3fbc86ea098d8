/** Finds which of the project's own classes an expression is an instance of, across files. */
import { propertyKey } from './access.ts';
import { anchorIn, type OpenFile } from './crossFileResolver.ts';
import { type Expression, type Instance, other, said, simpleType } from './program.ts';

/** Bounds the chain of files through which an object is imported, also where they import each other. */
const maxImportDepth = 3;

/** Parameter names that show that an argument is not a topic. */
const payloadParameter = /^(?:\w*(?:key|message|msg|value|payload|event|data|id))$/i;

export function classesOf(file: OpenFile, expression: Expression, depth = 0): readonly Instance[] {
  const { outside } = file;
  return objectsOf(file, expression).flatMap((value): readonly Instance[] => {
    switch (value.kind) {
      case 'instance':
        return value.access.length === 0 ? [value] : [];
      case 'call':
        return outside.instancesOf(said(value.callee));
      case 'mapping':
        return outside.instancesOf(value.type ?? '');
      case 'foreign': {
        if (depth === maxImportDepth) return [];
        const find = (there: OpenFile) => classesOf(there, anchorIn(there.scopes, value.by), depth + 1);
        return outside.inspect(value.path, find) ?? [];
      }
      default:
        return [];
    }
  });
}

/**
 * The written types of a field that a class in another file declares: `ClientKafka` for `this.link.client`.
 */
export function fieldTypesOf(file: OpenFile, expression: Expression): readonly string[] {
  const { outside } = file;
  return objectsOf(file, expression).flatMap((value) => {
    const [field, ...more] = value.kind === 'instance' ? value.access : [];
    if (value.kind !== 'instance' || field === undefined || more.length > 0) return [];
    const members = outside.inspect(value.path, ({ scopes }) =>
      scopes.propertyIn(value.owner, propertyKey(field.name)),
    );
    return (members ?? []).flatMap(({ type }) => (type === undefined ? [] : [simpleType(type)]));
  });
}

/**
 * Whether a class of the project has a method that looks like a library's, but whose first argument is not
 * the topic: `send(key, note)`.
 */
export function takesPayloadFirst({ outside }: OpenFile, type: string, method: string): boolean {
  return outside.instancesOf(type).some(({ path, owner }) =>
    outside.inspect(path, ({ scopes }) => {
      const parameters = scopes.parametersOf(method).filter((one) => scopes.homeOf(one) === owner);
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
function objectsOf({ scopes, values, outside }: OpenFile, expression: Expression): readonly Expression[] {
  const declared = scopes.declared(expression);
  const types = declared.flatMap(({ type }) => type || []);
  if (types.length > 0) return types.flatMap((type) => outside.instancesOf(type));
  const sources = declared.length === 0 ? [expression] : declared.map(({ value = other }) => value);
  return sources.flatMap((source) => (isSimple(source) ? values.resolve(source) : []));
}

/** A name, a field, a constructor call, or a call on a name: `Publishers.create(config)`. */
function isSimple(expression: Expression): boolean {
  if (expression.kind === 'member') return isSimple(expression.of);
  if (expression.kind !== 'call') return true;
  const { callee, form } = expression;
  return form === 'new' || callee.kind !== 'member' || callee.of.kind === 'reference';
}
