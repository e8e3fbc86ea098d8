/**
 * An Avro schema with its names resolved: each use of a named type is the same object, so recursive ones are
 * circles.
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
  /** With its namespace. */
  readonly name: string;
  /** Full names that this type had, or is read for. */
  readonly aliases: readonly string[];
}

export interface AvroEnum extends NamedType {
  readonly type: 'enum';
  readonly symbols: readonly string[];
  /** Where each symbol stands among them. */
  readonly indexes: ReadonlyMap<string, number>;
  /** What a reader takes for a symbol that it does not know. */
  readonly default: string | undefined;
}

export interface AvroFixed extends NamedType {
  readonly type: 'fixed';
  readonly size: number;
  readonly logical?: LogicalType | undefined;
}

export interface AvroRecord extends NamedType {
  readonly type: 'record';
  /** Filled after the record has its name, which its own fields may use. */
  fields: readonly AvroField[];
}

export interface AvroField {
  readonly name: string;
  readonly aliases: readonly string[];
  readonly type: AvroType;
  /** As it stands in the schema; undefined where there is none. */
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
      /** Digits after the second: 3, 6 or 9. */
      readonly digits: number;
    };

/** What Avro's JSON calls a type in a union: `{"shop.Card": …}`, `{"long": 5}`. */
export function avroTypeName(type: AvroType): string {
  return 'name' in type ? type.name : type.type;
}

export function withoutNamespace(name: string): string {
  return name.slice(name.lastIndexOf('.') + 1);
}
