/**
 * Compares every message that Eddy declares with Kafka's definition: versions, field order, types,
 * nullability, tags, defaults and other attributes. Prints the differences, and exits with 1 if there are
 * any.
 */
import { allApis, allRecords } from '../../src/formats/protocol/messages/all.ts';
import type { AnyField, AnyStruct, Fields, Message } from '../../src/formats/protocol/schema.ts';
import {
  type KafkaField,
  type KafkaMessage,
  kafkaClassPath,
  readKafkaDefinitions,
} from './kafkaDefinitions.ts';
import { reencodeWithKafka } from './reencode.ts';

type VersionRange = readonly [first: number, last: number];
/** The attributes of a field, in a comparable form. */
type FieldAttributes = Readonly<Record<string, unknown>>;

const differences: string[] = [];
let fieldCount = 0;

const classPath = await kafkaClassPath();
const definitions = await readKafkaDefinitions(classPath);
const messages: readonly Message<AnyStruct>[] = [
  ...allApis.flatMap((api) => [api.request, api.response]),
  ...allRecords,
];
for (const message of messages) {
  const definition = definitions.get(message.name);
  if (definition === undefined) differences.push(`${message.name}: Kafka has no such message`);
  else compareMessage(message, definition);
}
const encodings = await reencodeWithKafka(messages, classPath, (difference) => differences.push(difference));
for (const difference of differences) console.error(difference);
console.log(
  `${messages.length} messages, ${fieldCount} fields, ${encodings} encodings read and written back by Kafka, ` +
    `${differences.length} differences`,
);
process.exitCode = differences.length > 0 ? 1 : 0;

function compareMessage(message: Message<AnyStruct>, definition: KafkaMessage): void {
  const { name, minVersion, maxVersion } = message;
  const [first, last] = parseRange(definition.validVersions);
  // Kafka does not advertise a version that is marked as unstable. Only request definitions have the mark.
  const request = definitions.get(name.replace(/Response$/, 'Request'));
  const lastStable = request?.latestVersionUnstable ? last - 1 : last;
  expectSame(`${name} versions`, `${minVersion}-${maxVersion}`, `${first}-${lastStable}`);
  expectSame(`${name} flexible versions`, message.flexibleFrom, parseRange(definition.flexibleVersions)[0]);
  expectSame(`${name} key`, message.key, definition.apiKey);
  compareFields(name, message.struct.fields, definition.fields, [minVersion, maxVersion], definition);
}

function compareFields(
  path: string,
  ours: Fields,
  kafkaFields: readonly KafkaField[],
  range: VersionRange,
  definition: KafkaMessage,
): void {
  const expected = kafkaFields.filter((field) => overlaps(getFieldVersions(field), range));
  expectSame(
    `${path} fields in order`,
    joinFieldNames(ours),
    expected.map((field) => camelCase(field.name)).join(' '),
  );
  for (const field of expected) {
    const name = camelCase(field.name);
    const own = ours[name];
    if (own === undefined) continue;
    fieldCount++;
    const present = intersection(getFieldVersions(field), range);
    const attributes = describeEddyField(own, range);
    for (const [attribute, value] of Object.entries(describeKafkaField(field, present, definition))) {
      expectSame(`${path}.${name} ${attribute}`, attributes[attribute], value);
    }
    const inner = getStructFields(field, definition);
    const ownInner = own.fields ?? own.element?.fields;
    if (inner && ownInner) compareFields(`${path}.${name}`, ownInner, inner, present, definition);
  }
}

function describeEddyField(field: AnyField, range: VersionRange): FieldAttributes {
  const { options } = field;
  const present = intersection([options.since ?? range[0], options.until ?? range[1]], range);
  const { nullable } = options;
  return {
    versions: present.join('-'),
    type: field.type === 'array' ? `[]${field.element?.type}` : field.type,
    'nullable from': nullable === undefined ? 'never' : nullable === true ? present[0] : nullable,
    tag: options.tag,
    'tagged from': options.tag === undefined ? 'never' : present[0],
    default: options.default === undefined ? formatZeroValue(field.type) : formatValue(options.default),
    ignorable: options.ignorable ?? false,
    'map key': options.mapKey ?? false,
    flexible: options.flexible ?? true,
  };
}

function describeKafkaField(
  field: KafkaField,
  present: VersionRange,
  definition: KafkaMessage,
): FieldAttributes {
  const type = getFieldType(field, definition);
  const nullable = parseRange(field.nullableVersions);
  return {
    versions: present.join('-'),
    type,
    'nullable from': overlaps(nullable, present) ? Math.max(nullable[0], present[0]) : 'never',
    tag: field.tag,
    'tagged from':
      field.tag === undefined ? 'never' : Math.max(parseRange(field.taggedVersions)[0], present[0]),
    default: formatDefault(field, type),
    ignorable: field.ignorable ?? false,
    'map key': field.mapKey ?? false,
    flexible: field.flexibleVersions !== 'none',
  };
}

function getFieldType(field: KafkaField, definition: KafkaMessage): string {
  const name = field.type.replace('[]', '');
  const element = getStructFields(field, definition) ? 'struct' : name === 'bool' ? 'boolean' : name;
  return field.type.startsWith('[]') ? `[]${element}` : element;
}

function getStructFields(field: KafkaField, definition: KafkaMessage): readonly KafkaField[] | undefined {
  const name = field.type.replace('[]', '');
  return field.fields ?? definition.commonStructs?.find((struct) => struct.name === name)?.fields;
}

/** Formats the default value of a field. Kafka's definitions give it as a string or a number, or omit it. */
function formatDefault(field: KafkaField, type: string): string {
  const value = field.default;
  // Kafka's generator treats JSON's null as no default. Only the string "null" means null.
  if (value === undefined || value === null) return formatZeroValue(type.startsWith('[]') ? 'array' : type);
  if (value === 'null') return 'null';
  if (type === 'string') return formatValue(String(value));
  if (type === 'boolean') return formatValue(String(value) === 'true');
  const number = Number(value);
  return formatValue(number >= 2 ** 63 ? Number.POSITIVE_INFINITY : number);
}

function formatZeroValue(type: string): string {
  if (type === 'string') return formatValue('');
  if (type === 'boolean') return formatValue(false);
  if (type === 'array') return formatValue([]);
  return /^(int|uint|float)/.test(type) ? formatValue(0) : `empty ${type}`;
}

function formatValue(value: unknown): string {
  return value === Number.POSITIVE_INFINITY ? 'Long.MAX_VALUE' : JSON.stringify(value);
}

function expectSame(label: string, ours: unknown, expected: unknown): void {
  if (ours !== expected) differences.push(`${label}: ours ${ours}, Kafka's ${expected}`);
}

/**
 * Parses "3-5", "3+", "3" or "none". The range for "none" starts at infinity, so it overlaps no real range.
 */
function parseRange(text = 'none'): VersionRange {
  const [, first, plus, last] = /^(\d+)(\+)?(?:-(\d+))?$/.exec(text) ?? [];
  if (first === undefined) return [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  return [Number(first), plus ? Number.POSITIVE_INFINITY : Number(last ?? first)];
}

function getFieldVersions(field: KafkaField): VersionRange {
  return parseRange(field.versions ?? field.taggedVersions);
}

function intersection(left: VersionRange, right: VersionRange): VersionRange {
  return [Math.max(left[0], right[0]), Math.min(left[1], right[1])];
}

function overlaps(left: VersionRange, right: VersionRange): boolean {
  return left[0] <= right[1] && right[0] <= left[1];
}

function camelCase(name: string): string {
  return `${name.charAt(0).toLowerCase()}${name.slice(1)}`;
}

function joinFieldNames(fields: Fields): string {
  return Object.keys(fields).join(' ');
}
