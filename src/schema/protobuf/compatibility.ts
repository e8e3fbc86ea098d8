/**
 * Checks whether a newer `.proto` schema can read data written with an older one. Fields are matched by
 * number, because names are not encoded. Changes that registries reject are also rejected here, even if the
 * bytes would be readable.
 */
import type { LinkedFile } from './files.ts';
import {
  type DescEnum,
  type DescField,
  type DescMessage,
  FeatureSet_FieldPresence as Presence,
  ScalarType,
} from './library.ts';

export interface ProtobufIncompatibility {
  readonly type:
    | 'PACKAGE_CHANGED'
    | 'MESSAGE_REMOVED'
    | 'FIELD_KIND_CHANGED'
    | 'FIELD_SCALAR_KIND_CHANGED'
    | 'FIELD_NAMED_TYPE_CHANGED'
    | 'FIELD_NUMERIC_LABEL_CHANGED'
    | 'REQUIRED_FIELD_ADDED'
    | 'REQUIRED_FIELD_REMOVED'
    | 'ONEOF_FIELD_REMOVED'
    | 'MULTIPLE_FIELDS_MOVED_TO_ONEOF';
  /** A message name and a field number or oneof name, such as `#/shop.Order/3`. */
  readonly location: string;
  /** A human-readable description. */
  readonly message: string;
}

/** Returns an empty list if the newer schema can replace the older one. */
export function findProtobufIncompatibilities(
  newer: LinkedFile,
  older: LinkedFile,
): readonly ProtobufIncompatibility[] {
  const [newPackage, oldPackage] = [newer, older].map(({ file }) => file.descriptor.package);
  if (newPackage !== oldPackage) {
    const message = `The package was ${oldPackage || 'not set'} and is ${newPackage || 'not set'}.`;
    return [{ type: 'PACKAGE_CHANGED', location: '#/', message }];
  }
  const messages = older.registry.getFile(older.file.descriptor.name)?.messages ?? [];
  return new CompatibilityChecker().compare(
    messages.map((message) => [newer.registry.getMessage(message.typeName), message]),
  );
}

type Pair = readonly [newer: DescMessage | undefined, older: DescMessage];

class CompatibilityChecker {
  readonly #incompatibilities: ProtobufIncompatibility[] = [];
  readonly #seen = new Set<string>();
  /** The work queue. It grows during the comparison as messages refer to others. */
  #pairs: Pair[] = [];

  /** Compares the pairs, their nested messages and the message types of their fields. */
  compare(pairs: readonly Pair[]): readonly ProtobufIncompatibility[] {
    this.#pairs = [...pairs];
    for (const [newer, older] of this.#pairs) {
      if (!this.#seen.has(older.typeName)) this.#compareMessage(newer, older);
    }
    return this.#incompatibilities;
  }

  #compareMessage(newer: DescMessage | undefined, older: DescMessage): void {
    const { typeName } = older;
    this.#seen.add(typeName);
    if (newer === undefined) {
      this.#add('MESSAGE_REMOVED', typeName, '', `The message ${typeName} was removed.`);
      return;
    }
    for (const nested of older.nestedMessages) {
      if (nested.proto.options?.mapEntry) continue;
      this.#pairs.push([newer.nestedMessages.find(({ name }) => name === nested.name), nested]);
    }
    const fields = new Map(newer.fields.map((field) => [field.number, field]));
    const olderFields = new Map(older.fields.map((field) => [field.number, field]));
    for (const field of older.fields) {
      const newerField = fields.get(field.number);
      if (newerField === undefined) this.#checkRemovedField(field);
      else this.#compareField(newerField, field);
    }
    for (const field of newer.fields) {
      if (isRequired(field) && !olderFields.has(field.number)) {
        this.#addField('REQUIRED_FIELD_ADDED', field, 'is new and required: older values do not have it');
      }
    }
    this.#checkOneofs(newer, olderFields);
  }

  #add(type: ProtobufIncompatibility['type'], typeName: string, part: string, message: string): void {
    this.#incompatibilities.push({ type, location: `#/${typeName}${part}`, message });
  }

  #addField(type: ProtobufIncompatibility['type'], field: DescField, description: string): void {
    const { typeName } = field.parent;
    this.#add(
      type,
      typeName,
      `/${field.number}`,
      `${typeName}.${field.name} (${field.number}) ${description}.`,
    );
  }

  #checkRemovedField(field: DescField): void {
    if (isRequired(field))
      this.#addField('REQUIRED_FIELD_REMOVED', field, 'was required and has been removed');
    else if (field.oneof !== undefined) {
      this.#addField('ONEOF_FIELD_REMOVED', field, `was removed from the oneof ${field.oneof.name}`);
    }
  }

  #compareField(newer: DescField, older: DescField): void {
    const change = `was ${formatType(older)} and is ${formatType(newer)}`;
    if (fieldCategory(newer) !== fieldCategory(older)) {
      this.#addField('FIELD_KIND_CHANGED', newer, change);
      return;
    }
    const keys = newer.fieldKind === 'map' && older.fieldKind === 'map' ? [newer.mapKey, older.mapKey] : [];
    if (!areWireCompatible(keys[0], keys[1]) || !areWireCompatible(newer.scalar, older.scalar)) {
      this.#addField('FIELD_SCALAR_KIND_CHANGED', newer, change);
    } else if (namedType(newer)?.typeName !== namedType(older)?.typeName) {
      this.#addField('FIELD_NAMED_TYPE_CHANGED', newer, change);
    } else if (isNumeric(newer) && (newer.fieldKind === 'list') !== (older.fieldKind === 'list')) {
      this.#addField('FIELD_NUMERIC_LABEL_CHANGED', newer, change);
    } else if (isRequired(newer) && !isRequired(older)) {
      this.#addField('REQUIRED_FIELD_ADDED', newer, 'is required: older values may not have it');
    }
    if (newer.message !== undefined && newer.message.typeName === older.message?.typeName) {
      this.#pairs.push([newer.message, older.message]);
    }
  }

  /**
   * Reports two or more existing fields that were moved into the same oneof. A message written with the older
   * schema may set all of them, but a oneof retains only the last field.
   */
  #checkOneofs({ typeName, oneofs }: DescMessage, olderFields: ReadonlyMap<number, DescField>): void {
    for (const { name, fields } of oneofs) {
      const moved = fields.filter(
        ({ number }) => olderFields.has(number) && olderFields.get(number)?.oneof === undefined,
      );
      if (moved.length < 2) continue;
      const names = moved.map((field) => field.name).join(', ');
      const message = `${names} of ${typeName} moved into the oneof ${name}: a value can have only one of them.`;
      this.#add('MULTIPLE_FIELDS_MOVED_TO_ONEOF', typeName, `/${name}`, message);
    }
  }
}

/** Groups of types that can read each other's bytes. */
const wireCompatibleTypes: readonly (readonly ScalarType[])[] = [
  [ScalarType.INT32, ScalarType.UINT32, ScalarType.INT64, ScalarType.UINT64, ScalarType.BOOL],
  [ScalarType.SINT32, ScalarType.SINT64],
  [ScalarType.STRING, ScalarType.BYTES],
  [ScalarType.FIXED32, ScalarType.SFIXED32],
  [ScalarType.FIXED64, ScalarType.SFIXED64],
];

function areWireCompatible(a: ScalarType | undefined, b: ScalarType | undefined): boolean {
  if (a === b) return true;
  return wireCompatibleTypes.some(
    (types) => types.some((type) => type === a) && types.some((type) => type === b),
  );
}

/** Returns whether a field is a message, enum or scalar. A repeated field has the category of its items. */
function fieldCategory(field: DescField): string {
  const category = field.message ? 'message' : field.enum ? 'enum' : 'scalar';
  return field.fieldKind === 'map' ? `map of ${category}` : category;
}

function namedType(field: DescField): DescMessage | DescEnum | undefined {
  return field.message ?? field.enum;
}

/**
 * Returns true for numeric types. Repeated numeric fields are packed, so a singular field cannot read them.
 */
function isNumeric({ message, scalar }: DescField): boolean {
  return message === undefined && scalar !== ScalarType.STRING && scalar !== ScalarType.BYTES;
}

function isRequired(field: DescField): boolean {
  return field.presence === Presence.LEGACY_REQUIRED;
}

function formatType(field: DescField): string {
  const type = namedType(field)?.typeName ?? scalarName(field.scalar);
  if (field.fieldKind === 'map') return `map<${scalarName(field.mapKey)}, ${type}>`;
  return field.fieldKind === 'list' ? `repeated ${type}` : type;
}

function scalarName(type: ScalarType | undefined): string {
  return type === undefined ? '' : ScalarType[type].toLowerCase();
}
