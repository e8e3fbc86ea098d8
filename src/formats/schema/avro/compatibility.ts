/**
 * Checks whether data written with one Avro schema can be read with another, by Avro's schema resolution
 * rules. The `type` and `location` of each result match Apache Avro's `SchemaCompatibility`, because schema
 * registries return those values.
 */
import { SchemaError, schemaLimits } from '../schema.ts';
import {
  type AvroEnum,
  type AvroField,
  type AvroFixed,
  type AvroRecord,
  type AvroType,
  avroTypeName,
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
  /** A JSON pointer into the reader's schema. For a writer's union, it includes the branch index. */
  readonly location: string;
  /** A human-readable description. */
  readonly message: string;
}

const maxIncompatibilities = 100;

/**
 * Returns an empty list if the reader can read everything that the writer can write. Otherwise returns the
 * first `maxIncompatibilities` problems.
 */
export function findAvroIncompatibilities(
  reader: AvroType,
  writer: AvroType,
): readonly AvroIncompatibility[] {
  return new CompatibilityChecker().compare(reader, writer, '');
}

/** The reader types that each writer type can be promoted to. For example, an int can be read as a long. */
const promotions: Readonly<Partial<Record<AvroType['type'], readonly AvroType['type'][]>>> = {
  int: ['long', 'float', 'double'],
  long: ['float', 'double'],
  float: ['double'],
  string: ['bytes'],
  bytes: ['string'],
};

class CompatibilityChecker {
  /**
   * The results by reader and writer. A pair counts as compatible while it is being compared, so that
   * recursive types do not cause an endless loop.
   */
  readonly #cache = new Map<AvroType, Map<AvroType, readonly AvroIncompatibility[]>>();
  #depth = 0;

  compare(reader: AvroType, writer: AvroType, path: string): readonly AvroIncompatibility[] {
    const readerCache = this.#cache.get(reader) ?? new Map<AvroType, readonly AvroIncompatibility[]>();
    this.#cache.set(reader, readerCache);
    const cached = readerCache.get(writer);
    if (cached !== undefined) return cached;
    if (++this.#depth > 3 * schemaLimits.depth)
      throw new SchemaError('Avro: the schemas have too many levels to compare.');
    readerCache.set(writer, []);
    // Each use of a shared type returns the same cached problems, which would double with every level.
    const distinct = new Set(this.#differences(reader, writer, path));
    const incompatibilities = [...distinct].slice(0, maxIncompatibilities);
    readerCache.set(writer, incompatibilities);
    this.#depth--;
    return incompatibilities;
  }

  #differences(reader: AvroType, writer: AvroType, path: string): readonly AvroIncompatibility[] {
    if (writer.type === 'union') {
      return writer.branches.flatMap((branch, index) =>
        reader.type === 'union'
          ? this.#compareWithUnion(reader.branches, branch, `${path}/${index}`)
          : this.compare(reader, branch, `${path}/${index}`),
      );
    }
    if (reader.type === 'union') return this.#compareWithUnion(reader.branches, writer, path);
    if (reader.type === 'array' && writer.type === 'array') {
      return this.compare(reader.items, writer.items, `${path}/items`);
    }
    if (reader.type === 'map' && writer.type === 'map') {
      return this.compare(reader.values, writer.values, `${path}/values`);
    }
    if (reader.type === 'record' && writer.type === 'record') {
      const writerFields = new Map(writer.fields.map((field) => [field.name, field.type]));
      const fields = reader.fields.flatMap((field, index) =>
        this.#compareField(field, writerFields, `${path}/fields/${index}`),
      );
      return [...nameMismatch(reader, writer, path), ...fields];
    }
    if (reader.type === 'enum' && writer.type === 'enum') {
      return [...nameMismatch(reader, writer, path), ...missingSymbols(reader, writer, path)];
    }
    if (reader.type === 'fixed' && writer.type === 'fixed') {
      return [...nameMismatch(reader, writer, path), ...sizeMismatch(reader, writer, path)];
    }
    if (reader.type === writer.type || promotions[writer.type]?.includes(reader.type)) return [];
    const message = `${avroTypeName(writer)} cannot be read as ${avroTypeName(reader)}.`;
    return [incompatibility('TYPE_MISMATCH', path, message)];
  }

  #compareWithUnion(
    branches: readonly AvroType[],
    writer: AvroType,
    path: string,
  ): readonly AvroIncompatibility[] {
    if (branches.some((branch) => this.compare(branch, writer, '').length === 0)) return [];
    const message = `The union has no branch that can read ${avroTypeName(writer)}.`;
    return [incompatibility('MISSING_UNION_BRANCH', path, message)];
  }

  #compareField(
    field: AvroField,
    writerFields: ReadonlyMap<string, AvroType>,
    path: string,
  ): readonly AvroIncompatibility[] {
    const type = [field.name, ...field.aliases]
      .map((name) => writerFields.get(name))
      .find((candidate) => candidate !== undefined);
    if (type !== undefined) return this.compare(field.type, type, `${path}/type`);
    if (field.default !== undefined) return [];
    const message = `The field "${field.name}" has no default, and the writer does not have it.`;
    // If the field is an enum that has its own default, Apache Avro reports a type mismatch instead of a
    // missing default.
    if (field.type.type === 'enum' && field.type.default !== undefined) {
      return [incompatibility('TYPE_MISMATCH', `${path}/type`, message)];
    }
    return [incompatibility('READER_FIELD_MISSING_DEFAULT_VALUE', path, message)];
  }
}

type NamedType = AvroRecord | AvroEnum | AvroFixed;

/** Compares the names. The namespaces may differ. */
function nameMismatch(reader: NamedType, writer: NamedType, path: string): readonly AvroIncompatibility[] {
  const isSame = withoutNamespace(reader.name) === withoutNamespace(writer.name);
  if (isSame || reader.aliases.includes(writer.name)) return [];
  const message = `${writer.name} was renamed to ${reader.name} without an alias.`;
  return [incompatibility('NAME_MISMATCH', `${path}/name`, message)];
}

function missingSymbols(reader: AvroEnum, writer: AvroEnum, path: string): readonly AvroIncompatibility[] {
  const readerSymbols = new Set(reader.symbols);
  const missing = writer.symbols.filter((symbol) => !readerSymbols.has(symbol));
  if (missing.length === 0 || (reader.default !== undefined && readerSymbols.has(reader.default))) return [];
  const message = `${reader.name} has no default and lacks the symbols ${missing.slice(0, 10).join(', ')}.`;
  return [incompatibility('MISSING_ENUM_SYMBOLS', `${path}/symbols`, message)];
}

function sizeMismatch(reader: AvroFixed, writer: AvroFixed, path: string): readonly AvroIncompatibility[] {
  if (reader.size === writer.size) return [];
  const message = `${reader.name} has ${reader.size} bytes, but ${writer.size} were written.`;
  return [incompatibility('FIXED_SIZE_MISMATCH', `${path}/size`, message)];
}

function incompatibility(
  type: AvroIncompatibility['type'],
  location: string,
  message: string,
): AvroIncompatibility {
  return { type, location: location === '' ? '/' : location, message };
}
