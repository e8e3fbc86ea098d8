/**
 * The types of a parsed Avro schema. Every use of a named type is the same object, so recursive types form
 * cycles.
 */
import type { JsonNode } from '../exactJson.ts';

export type AvroType = AvroPrimitive | AvroArray | AvroMap | AvroEnum | AvroFixed | AvroRecord | AvroUnion;

export interface AvroPrimitive {
  readonly type: PrimitiveName;
  readonly logical?: LogicalType | undefined;
}

export interface AvroArray {
  readonly type: 'array';
  readonly items: AvroType;
}

export interface AvroMap {
  readonly type: 'map';
  readonly values: AvroType;
}

interface NamedType {
  /** The full name, including the namespace. */
  readonly name: string;
  /** Other full names that match this type during schema resolution. */
  readonly aliases: readonly string[];
}

export interface AvroEnum extends NamedType {
  readonly type: 'enum';
  readonly symbols: readonly string[];
  /** The index of each symbol. */
  readonly indexes: ReadonlyMap<string, number>;
  /** The symbol that a reader substitutes for an unknown one. */
  readonly default: string | undefined;
}

export interface AvroFixed extends NamedType {
  readonly type: 'fixed';
  readonly size: number;
  readonly logical?: LogicalType | undefined;
}

export interface AvroRecord extends NamedType {
  readonly type: 'record';
  /** Set after the record is registered, because its fields may refer to it. */
  fields: readonly AvroField[];
}

export interface AvroField {
  readonly name: string;
  readonly aliases: readonly string[];
  readonly type: AvroType;
  /** The default as written in the schema, or undefined if there is none. */
  readonly default: JsonNode | undefined;
}

export interface AvroUnion {
  readonly type: 'union';
  readonly branches: readonly AvroType[];
}

export const primitives = ['null', 'boolean', 'int', 'long', 'float', 'double', 'bytes', 'string'] as const;
export type PrimitiveName = (typeof primitives)[number];

export type LogicalType =
  | { readonly name: 'decimal'; readonly precision: number; readonly scale: number }
  | { readonly name: 'uuid' | 'date' }
  | {
      readonly name: 'time' | 'timestamp' | 'local-timestamp';
      /** The number of fractional second digits: 3, 6 or 9. */
      readonly digits: number;
    };

/** Returns the name that Avro's JSON encoding uses for a union branch: `{"shop.Card": …}`, `{"long": 5}`. */
export function avroTypeName(type: AvroType): string {
  return 'name' in type ? type.name : type.type;
}

export function withoutNamespace(name: string): string {
  return name.slice(name.lastIndexOf('.') + 1);
}
