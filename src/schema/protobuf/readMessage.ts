/** A `message` of a `.proto` text, or an `extend` → its descriptor. */
import { limits } from '../schema.ts';
import {
  create,
  type DescriptorProto,
  DescriptorProto_ExtensionRangeSchema,
  DescriptorProto_ReservedRangeSchema,
  DescriptorProtoSchema,
  Edition,
  type EnumDescriptorProto,
  EnumDescriptorProtoSchema,
  ExtensionRangeOptionsSchema,
  type FileDescriptorProto,
  MessageOptionsSchema,
  OneofDescriptorProtoSchema,
  OneofOptionsSchema,
  SymbolVisibility,
} from './library.ts';
import { optionsOf, readBody, readBracketOptions } from './options.ts';
import { readEnum } from './readEnum.ts';
import { readField } from './readField.ts';
import { maxFieldNumber, type Reading, readRanges, readReserved, set } from './reading.ts';

/** A message or an enum, if one is next. */
export function readType(
  reading: Reading,
  messages: DescriptorProto[],
  enums: EnumDescriptorProto[],
  depth: number,
): boolean {
  const { tokens } = reading;
  const visibility = readVisibility(reading);
  if (tokens.skip('message')) {
    const message = create(DescriptorProtoSchema);
    set(message, 'visibility', visibility);
    messages.push(message);
    const name = tokens.name('the name of a message');
    message.name = name.text;
    reading.places.set(message, name);
    readMessageBody(reading, message, depth);
  } else if (tokens.skip('enum')) {
    const type = create(EnumDescriptorProtoSchema);
    set(type, 'visibility', visibility);
    enums.push(type);
    readEnum(reading, type);
  } else {
    return false;
  }
  return true;
}

/** Since edition 2024 a type says whether other files may use it. */
function readVisibility({ tokens, file }: Reading): SymbolVisibility | undefined {
  if (file.edition < Edition.EDITION_2024) return undefined;
  if (tokens.skip('export')) return SymbolVisibility.VISIBILITY_EXPORT;
  return tokens.skip('local') ? SymbolVisibility.VISIBILITY_LOCAL : undefined;
}

/** Of a message or a group. */
export function readMessageBody(reading: Reading, message: DescriptorProto, depth: number): void {
  const { tokens } = reading;
  if (depth > limits.depth) tokens.refuse(tokens.now, `There are at most ${limits.depth} levels.`);
  const options = readBody(tokens, () => {
    if (readType(reading, message.nestedType, message.enumType, depth + 1)) return;
    if (tokens.skip('extend')) readExtend(reading, message);
    else if (tokens.skip('extensions')) readExtensions(reading, message);
    else if (tokens.skip('oneof')) readOneof(reading, message, depth);
    else if (tokens.skip('reserved')) {
      const { names, ranges } = readReserved(tokens, maxFieldNumber);
      message.reservedName.push(...names);
      for (const { start, end } of ranges) {
        message.reservedRange.push(create(DescriptorProto_ReservedRangeSchema, { start, end: end + 1 }));
      }
    } else message.field.push(readField(reading, message.nestedType, { depth }));
  });
  set(message, 'options', optionsOf(MessageOptionsSchema, options, tokens));
  addSyntheticOneofs(message);
}

function readOneof(reading: Reading, message: DescriptorProto, depth: number): void {
  const { tokens, places } = reading;
  const name = tokens.name('the name of a oneof');
  const oneof = create(OneofDescriptorProtoSchema, { name: name.text });
  const oneofIndex = message.oneofDecl.push(oneof) - 1;
  places.set(oneof, name);
  const options = readBody(tokens, () => {
    const field = readField(reading, message.nestedType, { depth, isInOneof: true });
    field.oneofIndex = oneofIndex;
    message.field.push(field);
  });
  set(oneof, 'options', optionsOf(OneofOptionsSchema, options, tokens));
}

/**
 * A field of proto3 with the word `optional` is the only one of a oneof that no one has written. Those stand
 * last.
 */
function addSyntheticOneofs(message: DescriptorProto): void {
  const taken = new Set([...message.field, ...message.oneofDecl].map(({ name }) => name));
  for (const field of message.field) {
    if (!field.proto3Optional) continue;
    let name = field.name.startsWith('_') ? `X${field.name}` : `_${field.name}`;
    while (taken.has(name)) name = `X${name}`;
    taken.add(name);
    field.oneofIndex = message.oneofDecl.push(create(OneofDescriptorProtoSchema, { name })) - 1;
  }
}

export function readExtend(reading: Reading, scope: FileDescriptorProto | DescriptorProto): void {
  const { tokens } = reading;
  const extendee = tokens.fullName('the name of the message to extend').text;
  const messages = 'nestedType' in scope ? scope.nestedType : scope.messageType;
  readBody(tokens, () => {
    const field = readField(reading, messages, { depth: 1 });
    field.extendee = extendee;
    scope.extension.push(field);
  });
}

function readExtensions({ tokens }: Reading, message: DescriptorProto): void {
  const ranges = readRanges(tokens, maxFieldNumber);
  const options = optionsOf(ExtensionRangeOptionsSchema, readBracketOptions(tokens), tokens);
  tokens.expect(';');
  for (const { start, end } of ranges) {
    const range = create(DescriptorProto_ExtensionRangeSchema, { start, end: end + 1 });
    set(range, 'options', options);
    message.extensionRange.push(range);
  }
}
