/** A type as Java or Kotlin code writes it. Both languages are parsed from the text. */
import type { JvmClass } from './jvmClass.ts';

export interface JvmType {
  /** The name without arguments, which can be qualified. `T[]` is `Array<T>`, and a wildcard is its bound. */
  readonly name: string;
  readonly arguments: readonly JvmType[];
  /** True for a Kotlin type with `?`. */
  readonly isNullable: boolean;
  /** The class in which the name is resolved. */
  readonly scope: JvmClass;
}

const maxTypeLength = 500;
const maxFormatDepth = 4;
const ignoredPattern = /@[\w.:]+(?:\([^()]*\))?|\?\s*(?:extends|super)\s|\b(?:out|in|suspend|final)\s/g;

export function parseType(text: string | undefined, scope: JvmClass): JvmType | undefined {
  if (text === undefined || text.length > maxTypeLength) return undefined;
  const source = text
    .replaceAll(ignoredPattern, '')
    .replace(/^\s*\((?:\w+:)?(.+?)\)\s*->(.+)$/s, 'Function<$1,$2>')
    .replace(/^\s*\(\)\s*->(.+)$/s, 'Supplier<$1>');
  const tokens: string[] = source.match(/[\p{L}\d_$.]+|\S/gu) ?? [];
  const take = (token: string): boolean => tokens[0] === token && tokens.shift() !== undefined;
  const read = (): JvmType => {
    const name = take('?') || take('*') ? 'Object' : (tokens.shift() ?? '');
    const typeArguments: JvmType[] = [];
    if (take('<')) {
      while (tokens.length > 0 && !take('>')) if (!take(',')) typeArguments.push(read());
    }
    let type: JvmType = { name, arguments: typeArguments, isNullable: take('?'), scope };
    while (take('[') && take(']')) {
      const isBytes = type.name === 'byte';
      type = { ...type, name: isBytes ? 'ByteArray' : 'Array', arguments: isBytes ? [] : [type] };
    }
    return type;
  };
  const type = read();
  return tokens.length === 0 && /^[\p{L}_$]/u.test(type.name) && type.name !== 'var' ? type : undefined;
}

export function getSimpleName({ name }: Pick<JvmType, 'name'>): string {
  return name.slice(name.lastIndexOf('.') + 1);
}

/** The type parameters of methods are not read, but their names are single letters by convention. */
export function isTypeVariable({ name, scope }: JvmType): boolean {
  return scope.typeParameters.includes(name) || /^[TKVER]$/.test(name);
}

export function formatType(type: JvmType, depth = 0): string {
  if (type.arguments.length === 0 || depth >= maxFormatDepth) return type.name;
  const [element] = type.arguments;
  if (type.name === 'Array' && element && !type.scope.file.isKotlin)
    return `${formatType(element, depth + 1)}[]`;
  return `${type.name}<${type.arguments.map((argument) => formatType(argument, depth + 1)).join(', ')}>`;
}

/** Replaces the type variables of a class with its arguments. A missing argument is `Object`. */
export function bindType(type: JvmType, owner: JvmClass, ownerArguments: readonly JvmType[]): JvmType {
  const index = owner.typeParameters.indexOf(type.name);
  if (index < 0)
    return { ...type, arguments: type.arguments.map((item) => bindType(item, owner, ownerArguments)) };
  const argument = ownerArguments[index] ?? { ...type, name: 'Object' };
  return { ...argument, isNullable: argument.isNullable || type.isNullable };
}

/** Returns the type that names a class. */
export function toType(declared: JvmClass): JvmType {
  return { name: declared.name, arguments: [], isNullable: false, scope: declared };
}
