/**
 * Checks whether a newer `.proto` schema can read data written with an older one. Fields are matched by
 * number, because names are not encoded. The verdicts are those of Confluent's registry, even where the wire
 * format would suggest a stricter or a more lenient one.
 */
import type { LinkedFile } from './files.ts';
import {
  type DescField,
  type DescMessage,
  Edition,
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
    | 'FIELD_MOVED_TO_EXISTING_ONEOF'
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
  return new CompatibilityChecker().compare(pairByName(topLevelMessages(newer), topLevelMessages(older)));
}

type Pair = readonly [newer: DescMessage | undefined, older: DescMessage];

/** Excludes imports, so a message that moved to an imported file counts as removed. */
function topLevelMessages({ file, registry }: LinkedFile): readonly DescMessage[] {
  return registry.getFile(file.descriptor.name)?.messages ?? [];
}

function pairByName(newer: readonly DescMessage[], older: readonly DescMessage[]): readonly Pair[] {
  const newerByName = new Map(newer.map((message) => [message.name, message]));
  return older
    .filter(({ proto }) => !proto.options?.mapEntry)
    .map((message) => [newerByName.get(message.name), message]);
}

class CompatibilityChecker {
  readonly #incompatibilities: ProtobufIncompatibility[] = [];
  readonly #seen = new Set<string>();
  /** The work queue. It grows during the comparison as messages refer to others. */
  #pairs: Pair[] = [];

  /** Compares the pairs, their nested messages and the message types of their fields. */
  compare(pairs: readonly Pair[]): readonly ProtobufIncompatibility[] {
    this.#pairs = [...pairs];
    for (const [newer, older] of this.#pairs) {
      const key = `${newer?.typeName} ${older.typeName}`;
      if (!this.#seen.has(key)) this.#compareMessage(newer, older);
      this.#seen.add(key);
    }
    return this.#incompatibilities;
  }

  #compareMessage(newer: DescMessage | undefined, older: DescMessage): void {
    const { typeName } = older;
    if (newer === undefined) {
      this.#add('MESSAGE_REMOVED', typeName, '', `The message ${typeName} was removed.`);
      return;
    }
    for (const pair of pairByName(newer.nestedMessages, older.nestedMessages)) this.#pairs.push(pair);
    const fields = new Map(newer.fields.map((field) => [field.number, field]));
    const olderFields = new Map(older.fields.map((field) => [field.number, field]));
    // A oneof may be removed as a whole. It remains if its name or one of its fields does.
    const remainingOneofs = new Set([
      ...newer.oneofs.map(({ name }) => name),
      ...older.fields.flatMap(({ number, oneof }) => (oneof && fields.has(number) ? oneof.name : [])),
    ]);
    for (const field of older.fields) {
      const newerField = fields.get(field.number);
      if (newerField === undefined) this.#checkRemovedField(field, remainingOneofs);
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

  #checkRemovedField(field: DescField, remainingOneofs: ReadonlySet<string>): void {
    if (isRequired(field))
      this.#addField('REQUIRED_FIELD_REMOVED', field, 'was required and has been removed');
    else if (field.oneof !== undefined && remainingOneofs.has(field.oneof.name)) {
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
    if (!areWireCompatible(keys[0], keys[1]) || !areWireCompatible(scalarType(newer), scalarType(older))) {
      this.#addField('FIELD_SCALAR_KIND_CHANGED', newer, change);
    } else if (newer.message !== undefined && older.message !== undefined) {
      if (nameInPackage(newer.message) === nameInPackage(older.message))
        this.#pairs.push([newer.message, older.message]);
      else this.#addField('FIELD_NAMED_TYPE_CHANGED', newer, change);
    } else if (isNumeric(newer)) {
      const [newLabel, oldLabel] = [newer, older].map(declaredLabel);
      if (newLabel !== undefined && oldLabel !== undefined && newLabel !== oldLabel)
        this.#addField('FIELD_NUMERIC_LABEL_CHANGED', newer, `was ${oldLabel} and is ${newLabel}`);
    }
  }

  /**
   * Reports a oneof whose fields did not exclude each other in the older schema. An older value may set
   * several of them, but a oneof retains only the last field.
   */
  #checkOneofs({ typeName, oneofs }: DescMessage, olderFields: ReadonlyMap<number, DescField>): void {
    for (const { name, fields } of oneofs) {
      const existing = fields.flatMap(({ number }) => olderFields.get(number) ?? []);
      if (new Set(existing.map((field) => field.oneof ?? field)).size < 2) continue;
      const type =
        existing.filter(({ oneof }) => oneof === undefined).length > 1
          ? 'MULTIPLE_FIELDS_MOVED_TO_ONEOF'
          : 'FIELD_MOVED_TO_EXISTING_ONEOF';
      const names = existing.map((field) => field.name).join(', ');
      const message = `${names} of ${typeName} now share the oneof ${name}: older values may have more than one of them.`;
      this.#add(type, typeName, `/${name}`, message);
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

/** Returns whether a field is a message or a scalar. A repeated field has the category of its items. */
function fieldCategory(field: DescField): string {
  const category = field.message ? 'message' : 'scalar';
  return field.fieldKind === 'map' ? `map of ${category}` : category;
}

/** An enum is encoded as an `int32`. */
function scalarType(field: DescField): ScalarType | undefined {
  return field.enum ? ScalarType.INT32 : field.scalar;
}

/** Omits the package, because an imported message may move to another package. */
function nameInPackage({ name, parent }: DescMessage): string {
  return parent ? `${nameInPackage(parent)}.${name}` : name;
}

/**
 * Returns the label that is written in the `.proto` text. Confluent's registry compares labels only if both
 * versions of the field have one.
 */
function declaredLabel(field: DescField): 'optional' | 'required' | 'repeated' | undefined {
  if (field.fieldKind === 'list') return 'repeated';
  if (field.fieldKind === 'map' || field.oneof !== undefined) return undefined;
  if (isRequired(field)) return 'required';
  const isOptional = field.proto.proto3Optional || field.parent.file.edition === Edition.EDITION_PROTO2;
  return isOptional ? 'optional' : undefined;
}

function isNumeric({ message, scalar }: DescField): boolean {
  return message === undefined && scalar !== ScalarType.STRING && scalar !== ScalarType.BYTES;
}

function isRequired(field: DescField): boolean {
  return field.presence === Presence.LEGACY_REQUIRED;
}

function formatType(field: DescField): string {
  const type = (field.message ?? field.enum)?.typeName ?? scalarName(field.scalar);
  if (field.fieldKind === 'map') return `map<${scalarName(field.mapKey)}, ${type}>`;
  return field.fieldKind === 'list' ? `repeated ${type}` : type;
}

function scalarName(type: ScalarType | undefined): string {
  return type === undefined ? '' : ScalarType[type].toLowerCase();
}
