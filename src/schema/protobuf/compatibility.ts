/**
 * Whether a newer `.proto` schema reads what was written with an older one. Fields are compared by their
 * numbers, since the names are not in the bytes. What registries refuse is refused here, also where bytes
 * alone could still be read.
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
  /** Such as `#/shop.Order/3`: a message, and the number of its field or the name of its oneof. */
  readonly location: string;
  /** For people. */
  readonly message: string;
}

/** @returns none when the newer schema can take the older one's place */
export function findProtobufIncompatibilities(
  newer: LinkedFile,
  older: LinkedFile,
): readonly ProtobufIncompatibility[] {
  const [home, before] = [newer, older].map(({ file }) => file.descriptor.package);
  if (home !== before) {
    const message = `The package was ${before || 'not there'} and is ${home || 'not there'}.`;
    return [{ type: 'PACKAGE_CHANGED', location: '#/', message }];
  }
  const messages = older.registry.getFile(older.file.descriptor.name)?.messages ?? [];
  return new Comparison().compare(
    messages.map((message) => [newer.registry.getMessage(message.typeName), message]),
  );
}

type Pair = readonly [newer: DescMessage | undefined, older: DescMessage];

class Comparison {
  readonly #found: ProtobufIncompatibility[] = [];
  readonly #seen = new Set<string>();
  /** Grows while it is worked through: a message may lead to any number of others. */
  #pairs: Pair[] = [];

  /** With the messages within, and those that their fields have. */
  compare(pairs: readonly Pair[]): readonly ProtobufIncompatibility[] {
    this.#pairs = [...pairs];
    for (const [newer, older] of this.#pairs) {
      if (!this.#seen.has(older.typeName)) this.#message(newer, older);
    }
    return this.#found;
  }

  #message(newer: DescMessage | undefined, older: DescMessage): void {
    const { typeName } = older;
    this.#seen.add(typeName);
    if (newer === undefined) {
      this.#add('MESSAGE_REMOVED', typeName, '', `The message ${typeName} is gone.`);
      return;
    }
    for (const nested of older.nestedMessages) {
      if (nested.proto.options?.mapEntry) continue;
      this.#pairs.push([newer.nestedMessages.find(({ name }) => name === nested.name), nested]);
    }
    const fields = new Map(newer.fields.map((field) => [field.number, field]));
    const before = new Map(older.fields.map((field) => [field.number, field]));
    for (const field of older.fields) {
      const now = fields.get(field.number);
      if (now === undefined) this.#removed(field);
      else this.#field(now, field);
    }
    for (const field of newer.fields) {
      if (isRequired(field) && !before.has(field.number)) {
        this.#addField('REQUIRED_FIELD_ADDED', field, 'is new and required: older values do not have it');
      }
    }
    this.#oneofs(newer, before);
  }

  #add(type: ProtobufIncompatibility['type'], typeName: string, part: string, message: string): void {
    this.#found.push({ type, location: `#/${typeName}${part}`, message });
  }

  #addField(type: ProtobufIncompatibility['type'], field: DescField, what: string): void {
    const { typeName } = field.parent;
    this.#add(type, typeName, `/${field.number}`, `${typeName}.${field.name} (${field.number}) ${what}.`);
  }

  #removed(field: DescField): void {
    if (isRequired(field)) this.#addField('REQUIRED_FIELD_REMOVED', field, 'is gone, and was required');
    else if (field.oneof !== undefined) {
      this.#addField('ONEOF_FIELD_REMOVED', field, `is gone from the oneof ${field.oneof.name}`);
    }
  }

  #field(newer: DescField, older: DescField): void {
    const change = `was ${nameOfType(older)} and is ${nameOfType(newer)}`;
    if (kindOf(newer) !== kindOf(older)) {
      this.#addField('FIELD_KIND_CHANGED', newer, change);
      return;
    }
    const keys = newer.fieldKind === 'map' && older.fieldKind === 'map' ? [newer.mapKey, older.mapKey] : [];
    if (!areAlike(keys[0], keys[1]) || !areAlike(newer.scalar, older.scalar)) {
      this.#addField('FIELD_SCALAR_KIND_CHANGED', newer, change);
    } else if (namedTypeOf(newer)?.typeName !== namedTypeOf(older)?.typeName) {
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

  /** Older values may have both of two fields, and a oneof keeps the last one only. */
  #oneofs({ typeName, oneofs }: DescMessage, before: ReadonlyMap<number, DescField>): void {
    for (const { name, fields } of oneofs) {
      const moved = fields.filter(
        ({ number }) => before.has(number) && before.get(number)?.oneof === undefined,
      );
      if (moved.length < 2) continue;
      const names = moved.map((field) => field.name).join(', ');
      const message = `${names} of ${typeName} moved into the oneof ${name}: a value can have only one of them.`;
      this.#add('MULTIPLE_FIELDS_MOVED_TO_ONEOF', typeName, `/${name}`, message);
    }
  }
}

/** Types whose bytes can be read as one another. */
const alike: readonly (readonly ScalarType[])[] = [
  [ScalarType.INT32, ScalarType.UINT32, ScalarType.INT64, ScalarType.UINT64, ScalarType.BOOL],
  [ScalarType.SINT32, ScalarType.SINT64],
  [ScalarType.STRING, ScalarType.BYTES],
  [ScalarType.FIXED32, ScalarType.SFIXED32],
  [ScalarType.FIXED64, ScalarType.SFIXED64],
];

function areAlike(one: ScalarType | undefined, other: ScalarType | undefined): boolean {
  if (one === other) return true;
  return alike.some((types) => types.some((type) => type === one) && types.some((type) => type === other));
}

/** A list is of the kind of its items. */
function kindOf(field: DescField): string {
  const of = field.message ? 'message' : field.enum ? 'enum' : 'scalar';
  return field.fieldKind === 'map' ? `map of ${of}` : of;
}

function namedTypeOf(field: DescField): DescMessage | DescEnum | undefined {
  return field.message ?? field.enum;
}

/** Lists of them are written as one block, which a single field cannot read. */
function isNumeric({ message, scalar }: DescField): boolean {
  return message === undefined && scalar !== ScalarType.STRING && scalar !== ScalarType.BYTES;
}

function isRequired(field: DescField): boolean {
  return field.presence === Presence.LEGACY_REQUIRED;
}

function nameOfType(field: DescField): string {
  const type = namedTypeOf(field)?.typeName ?? nameOfScalar(field.scalar);
  if (field.fieldKind === 'map') return `map<${nameOfScalar(field.mapKey)}, ${type}>`;
  return field.fieldKind === 'list' ? `repeated ${type}` : type;
}

function nameOfScalar(type: ScalarType | undefined): string {
  return type === undefined ? '' : ScalarType[type].toLowerCase();
}
