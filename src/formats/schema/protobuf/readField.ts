/**
 * Parses a field of a `.proto` text into a descriptor. For a group or a `map<…>` field, it also creates the
 * nested message type.
 */
import {
  create,
  type DescriptorProto,
  DescriptorProtoSchema,
  type FieldDescriptorProto,
  FieldDescriptorProtoSchema,
  FieldOptionsSchema,
  FieldDescriptorProto_Label as Label,
  FieldDescriptorProto_Type as Type,
} from './library.ts';
import { buildOptions, type ParsedOption, readBracketOptions } from './options.ts';
import { type ProtoParseContext, setIfDefined } from './parseContext.ts';
import { readMessageBody } from './readMessage.ts';
import type { Token } from './tokens.ts';

export const scalarTypes: ReadonlyMap<string, Type> = new Map([
  ['double', Type.DOUBLE],
  ['float', Type.FLOAT],
  ['int64', Type.INT64],
  ['uint64', Type.UINT64],
  ['int32', Type.INT32],
  ['fixed64', Type.FIXED64],
  ['fixed32', Type.FIXED32],
  ['bool', Type.BOOL],
  ['string', Type.STRING],
  ['bytes', Type.BYTES],
  ['uint32', Type.UINT32],
  ['sfixed32', Type.SFIXED32],
  ['sfixed64', Type.SFIXED64],
  ['sint32', Type.SINT32],
  ['sint64', Type.SINT64],
]);

const labels: Readonly<Record<string, Label>> = {
  optional: Label.OPTIONAL,
  required: Label.REQUIRED,
  repeated: Label.REPEATED,
};

/** @param siblings The list that receives the message of a group or map entry. */
export function readField(
  context: ProtoParseContext,
  siblings: DescriptorProto[],
  { depth, isInOneof = false }: { readonly depth: number; readonly isInOneof?: boolean },
): FieldDescriptorProto {
  const { tokens, file, ranges, typeRanges } = context;
  const field = create(FieldDescriptorProtoSchema, { label: Label.OPTIONAL });
  if (tokens.at('optional', 'required', 'repeated')) {
    if (isInOneof) tokens.failAt(tokens.current, `A field in a oneof cannot be ${tokens.current.text}.`);
    const label = tokens.take().text;
    field.label = labels[label] ?? Label.OPTIONAL;
    if (label === 'optional' && file.syntax === 'proto3') field.proto3Optional = true;
  }
  const type = tokens.fullName('the type of a field');
  typeRanges.set(field, type);
  const mapTypes = type.text === 'map' && tokens.skip('<') ? readMapTypes(context) : undefined;
  const name = tokens.name('the name of the field');
  ranges.set(field, name);
  field.name = name.text;
  tokens.expect('=');
  field.number = tokens.integer();
  if (type.text === 'group') {
    field.name = name.text.toLowerCase();
    readFieldOptions(context, field);
    field.type = Type.GROUP;
    field.typeName = addGroup(context, siblings, name, depth);
    return field;
  }
  if (mapTypes === undefined) {
    setType(field, type.text);
  } else {
    field.label = Label.REPEATED;
    field.typeName = addMapEntry(context, siblings, name, mapTypes);
  }
  readFieldOptions(context, field);
  tokens.expect(';');
  return field;
}

function setType(field: FieldDescriptorProto, type: string): void {
  const scalar = scalarTypes.get(type);
  if (scalar === undefined) field.typeName = type;
  else field.type = scalar;
}

function readFieldOptions({ tokens }: ProtoParseContext, field: FieldDescriptorProto): void {
  const rest: ParsedOption[] = [];
  field.jsonName = toJsonName(field.name);
  for (const option of readBracketOptions(tokens)) {
    if (option.name === 'json_name') field.jsonName = new TextDecoder().decode(option.value.stringValue);
    else if (option.name === 'default') field.defaultValue = formatDefault(option, field.type);
    else rest.push(option);
  }
  setIfDefined(field, 'options', buildOptions(FieldOptionsSchema, rest, tokens));
}

/** Formats a default as protoc stores it, which is a string for every type. */
function formatDefault({ value }: ParsedOption, type: Type): string {
  if (type === Type.BYTES) return escapeBytes(value.stringValue);
  if (value.identifierValue !== '') return value.identifierValue;
  if (value.positiveIntValue !== 0n) return String(value.positiveIntValue);
  if (value.negativeIntValue !== 0n) return String(value.negativeIntValue);
  if (Object.hasOwn(value, 'stringValue')) return new TextDecoder().decode(value.stringValue);
  if (Number.isFinite(value.doubleValue)) return String(value.doubleValue);
  return Number.isNaN(value.doubleValue) ? 'nan' : '-inf';
}

const shortEscapes: Readonly<Record<number, string>> = {
  9: '\\t',
  10: '\\n',
  13: '\\r',
  34: '\\"',
  39: "\\'",
  92: '\\\\',
};

/** Formats bytes with C escapes. */
export function escapeBytes(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => {
    if (byte < 32 || byte > 126) return shortEscapes[byte] ?? `\\${byte.toString(8).padStart(3, '0')}`;
    return shortEscapes[byte] ?? String.fromCharCode(byte);
  }).join('');
}

interface MapTypes {
  readonly key: Token;
  readonly value: Token;
}

function readMapTypes({ tokens }: ProtoParseContext): MapTypes {
  const key = tokens.fullName('the type of the keys');
  tokens.expect(',');
  const value = tokens.fullName('the type of the values');
  tokens.expect('>');
  return { key, value };
}

function addMapEntry(
  { ranges, typeRanges, mapEntries }: ProtoParseContext,
  siblings: DescriptorProto[],
  name: Token,
  types: MapTypes,
): string {
  const camel = toJsonName(name.text);
  const entry = create(DescriptorProtoSchema, {
    name: `${camel.charAt(0).toUpperCase()}${camel.slice(1)}Entry`,
    options: { mapEntry: true },
  });
  for (const [index, part] of (['key', 'value'] as const).entries()) {
    const field = create(FieldDescriptorProtoSchema, {
      name: part,
      jsonName: part,
      number: index + 1,
      label: Label.OPTIONAL,
    });
    setType(field, types[part].text);
    typeRanges.set(field, types[part]);
    ranges.set(field, types[part]);
    entry.field.push(field);
  }
  ranges.set(entry, name);
  mapEntries.add(entry);
  siblings.push(entry);
  return entry.name;
}

/** Adds the message of a group. It has the group's name, and the field has that name in lowercase. */
function addGroup(
  context: ProtoParseContext,
  siblings: DescriptorProto[],
  name: Token,
  depth: number,
): string {
  const group = create(DescriptorProtoSchema, { name: name.text });
  context.ranges.set(group, name);
  siblings.push(group);
  readMessageBody(context, group, depth + 1);
  return group.name;
}

/** Converts `created_at` to `createdAt`. */
export function toJsonName(name: string): string {
  return name.replace(/_+([^_]?)/g, (_, next: string) => next.toUpperCase());
}
