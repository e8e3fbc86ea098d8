/** Parses the `message` and `extend` declarations of a `.proto` text into descriptors. */
import { schemaLimits } from '../schema.ts';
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
import { buildOptions, readBody, readBracketOptions } from './options.ts';
import {
  maxFieldNumber,
  type ProtoParseContext,
  readRanges,
  readReserved,
  setIfDefined,
} from './parseContext.ts';
import { readEnum } from './readEnum.ts';
import { readField } from './readField.ts';

/** Reads a message or an enum. Returns false if neither comes next. */
export function readType(
  context: ProtoParseContext,
  messages: DescriptorProto[],
  enums: EnumDescriptorProto[],
  depth: number,
): boolean {
  const { tokens } = context;
  const visibility = readVisibility(context);
  if (tokens.skip('message')) {
    const message = create(DescriptorProtoSchema);
    setIfDefined(message, 'visibility', visibility);
    messages.push(message);
    const name = tokens.name('the name of a message');
    message.name = name.text;
    context.ranges.set(message, name);
    readMessageBody(context, message, depth);
  } else if (tokens.skip('enum')) {
    const type = create(EnumDescriptorProtoSchema);
    setIfDefined(type, 'visibility', visibility);
    enums.push(type);
    readEnum(context, type);
  } else {
    return false;
  }
  return true;
}

/** Reads the visibility modifier of a type, which exists since edition 2024. */
function readVisibility({ tokens, file }: ProtoParseContext): SymbolVisibility | undefined {
  if (file.edition < Edition.EDITION_2024) return undefined;
  if (tokens.skip('export')) return SymbolVisibility.VISIBILITY_EXPORT;
  return tokens.skip('local') ? SymbolVisibility.VISIBILITY_LOCAL : undefined;
}

/** Reads the body of a message or group. */
export function readMessageBody(context: ProtoParseContext, message: DescriptorProto, depth: number): void {
  const { tokens } = context;
  if (depth > schemaLimits.depth)
    tokens.failAt(tokens.current, `At most ${schemaLimits.depth} levels of nesting are allowed.`);
  const options = readBody(tokens, () => {
    if (readType(context, message.nestedType, message.enumType, depth + 1)) return;
    if (tokens.skip('extend')) readExtend(context, message);
    else if (tokens.skip('extensions')) readExtensions(context, message);
    else if (tokens.skip('oneof')) readOneof(context, message, depth);
    else if (tokens.skip('reserved')) {
      const { names, ranges } = readReserved(tokens, maxFieldNumber);
      message.reservedName.push(...names);
      for (const { start, end } of ranges) {
        message.reservedRange.push(create(DescriptorProto_ReservedRangeSchema, { start, end: end + 1 }));
      }
    } else message.field.push(readField(context, message.nestedType, { depth }));
  });
  setIfDefined(message, 'options', buildOptions(MessageOptionsSchema, options, tokens));
  addSyntheticOneofs(message);
}

function readOneof(context: ProtoParseContext, message: DescriptorProto, depth: number): void {
  const { tokens, ranges } = context;
  const name = tokens.name('the name of a oneof');
  const oneof = create(OneofDescriptorProtoSchema, { name: name.text });
  const oneofIndex = message.oneofDecl.push(oneof) - 1;
  ranges.set(oneof, name);
  const options = readBody(tokens, () => {
    const field = readField(context, message.nestedType, { depth, isInOneof: true });
    field.oneofIndex = oneofIndex;
    message.field.push(field);
  });
  setIfDefined(oneof, 'options', buildOptions(OneofOptionsSchema, options, tokens));
}

/** Adds a synthetic oneof for each proto3 `optional` field. They come after the explicit oneofs. */
function addSyntheticOneofs(message: DescriptorProto): void {
  const usedNames = new Set([...message.field, ...message.oneofDecl].map(({ name }) => name));
  for (const field of message.field) {
    if (!field.proto3Optional) continue;
    let name = field.name.startsWith('_') ? `X${field.name}` : `_${field.name}`;
    while (usedNames.has(name)) name = `X${name}`;
    usedNames.add(name);
    field.oneofIndex = message.oneofDecl.push(create(OneofDescriptorProtoSchema, { name })) - 1;
  }
}

export function readExtend(context: ProtoParseContext, scope: FileDescriptorProto | DescriptorProto): void {
  const { tokens } = context;
  const extendee = tokens.fullName('the name of the message to extend').text;
  const messages = 'nestedType' in scope ? scope.nestedType : scope.messageType;
  readBody(tokens, () => {
    const field = readField(context, messages, { depth: 1 });
    field.extendee = extendee;
    scope.extension.push(field);
  });
}

function readExtensions({ tokens }: ProtoParseContext, message: DescriptorProto): void {
  const ranges = readRanges(tokens, maxFieldNumber);
  const options = buildOptions(ExtensionRangeOptionsSchema, readBracketOptions(tokens), tokens);
  tokens.expect(';');
  for (const { start, end } of ranges) {
    const range = create(DescriptorProto_ExtensionRangeSchema, { start, end: end + 1 });
    setIfDefined(range, 'options', options);
    message.extensionRange.push(range);
  }
}
