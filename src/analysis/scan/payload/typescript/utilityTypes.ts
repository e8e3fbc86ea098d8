/** Evaluates TypeScript's built-in types, and the mapped types of NestJS that correspond to them. */
import type { Constant } from '../dynamic/expressions.ts';
import type { Sources } from '../dynamic/sources.ts';
import {
  anyType,
  createEnum,
  derive,
  describeGeneric,
  expand,
  mapFields,
  nullType,
  stringType,
  withoutNull,
} from '../dynamic/typeAlgebra.ts';
import type { Field, PayloadType } from '../payloadType.ts';

export const builtInTypes = new Map<string, PayloadType>([
  ['string', stringType],
  ['String', stringType],
  ['number', { kind: 'number' }],
  ['Number', { kind: 'number' }],
  ['bigint', { kind: 'integer' }],
  ['boolean', { kind: 'boolean' }],
  ['Boolean', { kind: 'boolean' }],
  ['Date', { kind: 'string', format: 'date-time' }],
  ['UUID', { kind: 'string', format: 'uuid' }],
  ['object', { kind: 'map', value: anyType }],
  ['Object', { kind: 'map', value: anyType }],
  ...['null', 'undefined', 'void', 'never'].map((name) => [name, nullType] as const),
  ...['any', 'unknown', 'Buffer', 'Uint8Array'].map((name) => [name, anyType] as const),
]);

/** Returns undefined if the name is not a utility type. */
export function applyUtilityType(
  name: string,
  args: readonly PayloadType[],
  sources: Sources,
): PayloadType | undefined {
  const [first = anyType, second = anyType] = args;
  const change = (run: (fields: readonly Field[]) => readonly Field[]) =>
    derive(first, describeGeneric(name, args, '<>'), () => mapFields(first, sources, run));
  switch (name) {
    case 'Array':
    case 'ReadonlyArray':
    case 'Set':
      return { kind: 'list', item: first };
    case 'Record':
    case 'Map':
      return createRecord(first, second, sources);
    case 'Readonly':
    case 'Promise':
    case 'Awaited':
      return first;
    case 'NonNullable':
      return withoutNull(first);
    case 'Partial':
    case 'PartialType':
    case 'Required':
      return change((fields) => fields.map((field) => ({ ...field, isRequired: name === 'Required' })));
    case 'Pick':
    case 'PickType':
    case 'Omit':
    case 'OmitType': {
      const keys = listValues(second, sources);
      return change((fields) =>
        fields.filter((field) => keys.includes(field.name) === name.startsWith('Pick')),
      );
    }
    case 'Exclude':
    case 'Extract': {
      const others = listValues(second, sources);
      return createEnum(
        listValues(first, sources).filter((value) => others.includes(value) === (name === 'Extract')),
      );
    }
    case 'IntersectionType':
      return { kind: 'object', parents: args, fields: [] };
    default:
      return undefined;
  }
}

/** A record with a fixed set of keys is an object. */
export function createRecord(key: PayloadType, value: PayloadType, sources: Sources): PayloadType {
  const fields = listValues(key, sources).map((name) => ({
    name: String(name),
    type: value,
    isRequired: true,
  }));
  return fields.length > 0 ? { kind: 'object', fields } : { kind: 'map', value };
}

function listValues(type: PayloadType, sources: Sources): readonly Constant[] {
  const expanded = expand(type, sources);
  if (expanded.kind === 'enum') return expanded.values;
  if (expanded.kind !== 'union') return [];
  return expanded.options.flatMap((option) => sources.step(() => listValues(option, sources)) ?? []);
}
