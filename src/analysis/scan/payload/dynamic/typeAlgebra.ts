/** Combines and inspects payload types. */
import type { Field, PayloadType, TypeReference } from '../payloadType.ts';
import type { Constant } from './expressions.ts';
import type { Sources } from './sources.ts';

export type Constraints = Record<string, string | number>;
/** The type arguments of a generic declaration, by the name of the parameter. */
export type TypeBindings = ReadonlyMap<string, PayloadType>;

export const anyType: PayloadType = { kind: 'any' };
export const nullType: PayloadType = { kind: 'null' };
export const stringType: PayloadType = { kind: 'string' };
export const noBindings: TypeBindings = new Map();
const maxNameLength = 200;

/** A type whose content the code does not show. */
export function createUnknown(name: string): TypeReference {
  return { kind: 'reference', name: name.slice(0, maxNameLength), resolve: () => undefined };
}

export function createEnum(values: readonly (Constant | undefined)[]): PayloadType {
  const known = values.filter((value) => value !== undefined);
  return known.length > 0 && known.length === values.length ? { kind: 'enum', values: known } : anyType;
}

/** Flattens nested unions, and merges literals into one enum. */
export function createUnion(types: readonly PayloadType[]): PayloadType {
  const all = types.flatMap((type) => (type.kind === 'union' ? type.options : [type]));
  const values = all.flatMap((type) => (type.kind === 'enum' ? type.values : []));
  const options: PayloadType[] = all.filter(({ kind }) => kind !== 'enum' && kind !== 'null');
  if (values.length > 0) options.unshift({ kind: 'enum', values: [...new Set(values)] });
  if (all.some(({ kind }) => kind === 'null')) options.push(nullType);
  return options.length > 1 ? { kind: 'union', options } : (options[0] ?? anyType);
}

export function withoutNull(type: PayloadType): PayloadType {
  return type.kind === 'union' ? createUnion(type.options.filter(({ kind }) => kind !== 'null')) : type;
}

/** An optional field accepts null anyway, and its constraints then apply directly to its type. */
export function createField(field: Field): Field {
  return field.isRequired ? field : { ...field, type: withoutNull(field.type) };
}

export function describeType(type: PayloadType): string {
  if (type.kind === 'reference' || type.kind === 'object') return type.name ?? 'object';
  if (type.kind === 'list') return `${describeType(type.item)}[]`;
  if (type.kind === 'union') return type.options.map(describeType).join(' | ').slice(0, maxNameLength);
  return type.kind === 'enum' ? type.values.join(' | ').slice(0, maxNameLength) : type.kind;
}

export function describeGeneric(name: string, args: readonly PayloadType[], [open, close]: string): string {
  if (args.length === 0) return name;
  return `${name}${open}${args.map(describeType).join(', ').slice(0, maxNameLength)}${close}`;
}

/** Follows references. The result is a reference only if the type is unknown. */
export function expand(type: PayloadType, sources: Sources): PayloadType {
  if (type.kind !== 'reference') return type;
  const expanded = sources.step(() => {
    const resolved = type.resolve();
    return resolved && expand(resolved.type, sources);
  });
  return expanded ?? type;
}

/** Returns all fields of an object, and the parents whose fields are unknown. */
export function flatten(type: PayloadType, sources: Sources): { fields: Field[]; unknown: PayloadType[] } {
  const object = expand(type, sources);
  if (object.kind !== 'object') return { fields: [], unknown: [object] };
  const parents = (object.parents ?? []).flatMap(
    (parent) => sources.step(() => flatten(parent, sources)) ?? [],
  );
  const fields = [...parents.flatMap((parent) => parent.fields), ...object.fields];
  return {
    fields: [...new Map(fields.map((field) => [field.name, field])).values()],
    unknown: [...new Set(parents.flatMap((parent) => parent.unknown))],
  };
}

export function findField(type: PayloadType, name: string, sources: Sources): Field | undefined {
  return flatten(withoutNull(type), sources).fields.find((field) => field.name === name);
}

/** Changes a type on demand, and keeps its declaration. */
export function derive(type: PayloadType, name: string, change: () => PayloadType): PayloadType {
  if (type.kind !== 'reference') return change();
  const resolve = () => {
    const declaration = type.resolve()?.declaration;
    return declaration && { type: change(), declaration };
  };
  return { kind: 'reference', name, resolve };
}

export function mapFields(
  type: PayloadType,
  sources: Sources,
  change: (fields: readonly Field[]) => readonly Field[],
): PayloadType {
  const { fields, unknown } = flatten(type, sources);
  return { kind: 'object', name: describeType(type), parents: unknown, fields: change(fields) };
}

/** Returns true for a type with fields, a list or a union of such types, or an unknown type. */
export function isStructured(type: PayloadType, sources: Sources): boolean {
  const expanded = expand(type, sources);
  let parts: readonly PayloadType[] = [];
  if (expanded.kind === 'list') parts = [expanded.item];
  if (expanded.kind === 'union') parts = expanded.options;
  if (expanded.kind === 'object' || expanded.kind === 'reference') return true;
  return parts.some((part) => sources.step(() => isStructured(part, sources)));
}
