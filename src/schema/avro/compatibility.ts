/**
 * Whether what was written with one Avro schema can be read with another, by Avro's rules of schema
 * resolution. Kinds and places are those of Apache Avro's `SchemaCompatibility`, which registries answer
 * with.
 */
import { limits, SchemaError } from '../schema.ts';
import {
  type AvroEnum,
  type AvroField,
  type AvroFixed,
  type AvroRecord,
  type AvroType,
  nameOfType,
  withoutNamespace,
} from './types.ts';

export interface AvroIncompatibility {
  readonly type:
    | 'NAME_MISMATCH'
    | 'FIXED_SIZE_MISMATCH'
    | 'MISSING_ENUM_SYMBOLS'
    | 'READER_FIELD_MISSING_DEFAULT_VALUE'
    | 'TYPE_MISMATCH'
    | 'MISSING_UNION_BRANCH';
  /** A JSON pointer into the reader's schema; in a union of the writer, with the number of its branch. */
  readonly location: string;
  /** For people. */
  readonly message: string;
}

/** @returns none when the reader can read all that the writer may have written */
export function findAvroIncompatibilities(
  reader: AvroType,
  writer: AvroType,
): readonly AvroIncompatibility[] {
  return new Comparison().compare(reader, writer, '');
}

/** What a reader takes for another type: an int is read as a long, for example. */
const promotions: Readonly<Partial<Record<AvroType['type'], readonly AvroType['type'][]>>> = {
  int: ['long', 'float', 'double'],
  long: ['float', 'double'],
  float: ['double'],
  string: ['bytes'],
  bytes: ['string'],
};

class Comparison {
  /** By reader, then writer. A pair that is being compared counts as compatible: so circles end. */
  readonly #known = new Map<AvroType, Map<AvroType, readonly AvroIncompatibility[]>>();
  #depth = 0;

  compare(reader: AvroType, writer: AvroType, at: string): readonly AvroIncompatibility[] {
    const ofReader = this.#known.get(reader) ?? new Map<AvroType, readonly AvroIncompatibility[]>();
    this.#known.set(reader, ofReader);
    const known = ofReader.get(writer);
    if (known !== undefined) return known;
    if (++this.#depth > 3 * limits.depth)
      throw new SchemaError('Avro: the schemas have too many levels to compare.');
    ofReader.set(writer, []);
    const found = this.#differences(reader, writer, at);
    ofReader.set(writer, found);
    this.#depth--;
    return found;
  }

  #differences(reader: AvroType, writer: AvroType, at: string): readonly AvroIncompatibility[] {
    if (writer.type === 'union') {
      return writer.branches.flatMap((branch, index) =>
        reader.type === 'union'
          ? this.#inUnion(reader.branches, branch, `${at}/${index}`)
          : this.compare(reader, branch, `${at}/${index}`),
      );
    }
    if (reader.type === 'union') return this.#inUnion(reader.branches, writer, at);
    if (reader.type === 'array' && writer.type === 'array') {
      return this.compare(reader.items, writer.items, `${at}/items`);
    }
    if (reader.type === 'map' && writer.type === 'map') {
      return this.compare(reader.values, writer.values, `${at}/values`);
    }
    if (reader.type === 'record' && writer.type === 'record') {
      const written = new Map(writer.fields.map((field) => [field.name, field.type]));
      const fields = reader.fields.flatMap((field, index) =>
        this.#field(field, written, `${at}/fields/${index}`),
      );
      return [...nameMismatch(reader, writer, at), ...fields];
    }
    if (reader.type === 'enum' && writer.type === 'enum') {
      return [...nameMismatch(reader, writer, at), ...missingSymbols(reader, writer, at)];
    }
    if (reader.type === 'fixed' && writer.type === 'fixed') {
      return [...nameMismatch(reader, writer, at), ...sizeMismatch(reader, writer, at)];
    }
    if (reader.type === writer.type || promotions[writer.type]?.includes(reader.type)) return [];
    const message = `${nameOfType(writer)} cannot be read as ${nameOfType(reader)}.`;
    return [incompatibility('TYPE_MISMATCH', at, message)];
  }

  #inUnion(branches: readonly AvroType[], writer: AvroType, at: string): readonly AvroIncompatibility[] {
    if (branches.some((branch) => this.compare(branch, writer, '').length === 0)) return [];
    const message = `The union has no branch that can read ${nameOfType(writer)}.`;
    return [incompatibility('MISSING_UNION_BRANCH', at, message)];
  }

  #field(
    field: AvroField,
    written: ReadonlyMap<string, AvroType>,
    at: string,
  ): readonly AvroIncompatibility[] {
    const type = [field.name, ...field.aliases]
      .map((name) => written.get(name))
      .find((known) => known !== undefined);
    if (type !== undefined) return this.compare(field.type, type, `${at}/type`);
    if (field.default !== undefined) return [];
    const message = `The field "${field.name}" has no default, and the writer does not have it.`;
    // Apache Avro then looks at an enum's own default, and reports the type.
    if (field.type.type === 'enum' && field.type.default !== undefined) {
      return [incompatibility('TYPE_MISMATCH', `${at}/type`, message)];
    }
    return [incompatibility('READER_FIELD_MISSING_DEFAULT_VALUE', at, message)];
  }
}

type Named = AvroRecord | AvroEnum | AvroFixed;

/** Namespaces may differ. */
function nameMismatch(reader: Named, writer: Named, at: string): readonly AvroIncompatibility[] {
  const isSame = withoutNamespace(reader.name) === withoutNamespace(writer.name);
  if (isSame || reader.aliases.includes(writer.name)) return [];
  const message = `${writer.name} was renamed to ${reader.name} without an alias.`;
  return [incompatibility('NAME_MISMATCH', `${at}/name`, message)];
}

function missingSymbols(reader: AvroEnum, writer: AvroEnum, at: string): readonly AvroIncompatibility[] {
  const known = new Set(reader.symbols);
  const missing = writer.symbols.filter((symbol) => !known.has(symbol));
  if (missing.length === 0 || (reader.default !== undefined && known.has(reader.default))) return [];
  const message = `${reader.name} has no default and lacks the symbols ${missing.slice(0, 10).join(', ')}.`;
  return [incompatibility('MISSING_ENUM_SYMBOLS', `${at}/symbols`, message)];
}

function sizeMismatch(reader: AvroFixed, writer: AvroFixed, at: string): readonly AvroIncompatibility[] {
  if (reader.size === writer.size) return [];
  const message = `${reader.name} has ${reader.size} bytes, but ${writer.size} were written.`;
  return [incompatibility('FIXED_SIZE_MISMATCH', `${at}/size`, message)];
}

function incompatibility(
  type: AvroIncompatibility['type'],
  location: string,
  message: string,
): AvroIncompatibility {
  return { type, location: location === '' ? '/' : location, message };
}
