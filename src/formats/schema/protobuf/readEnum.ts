/** Parses the `enum` and `service` declarations of a `.proto` text into descriptors. */
import {
  create,
  type EnumDescriptorProto,
  EnumDescriptorProto_EnumReservedRangeSchema,
  EnumOptionsSchema,
  EnumValueDescriptorProtoSchema,
  EnumValueOptionsSchema,
  MethodDescriptorProtoSchema,
  MethodOptionsSchema,
  ServiceDescriptorProtoSchema,
  ServiceOptionsSchema,
} from './library.ts';
import { buildOptions, readBody, readBracketOptions } from './options.ts';
import { type ProtoParseContext, readReserved, setIfDefined } from './parseContext.ts';

const maxEnumNumber = 2 ** 31 - 1;

export function readEnum({ tokens, ranges }: ProtoParseContext, type: EnumDescriptorProto): void {
  const typeName = tokens.name('the name of an enum');
  type.name = typeName.text;
  ranges.set(type, typeName);
  const options = readBody(tokens, () => {
    if (tokens.skip('reserved')) {
      const { names, ranges } = readReserved(tokens, maxEnumNumber);
      type.reservedName.push(...names);
      for (const range of ranges) {
        type.reservedRange.push(create(EnumDescriptorProto_EnumReservedRangeSchema, range));
      }
      return;
    }
    const name = tokens.name('the name of an enum value');
    tokens.expect('=');
    const value = create(EnumValueDescriptorProtoSchema, { name: name.text, number: tokens.integer() });
    setIfDefined(value, 'options', buildOptions(EnumValueOptionsSchema, readBracketOptions(tokens), tokens));
    tokens.expect(';');
    ranges.set(value, name);
    type.value.push(value);
  });
  setIfDefined(type, 'options', buildOptions(EnumOptionsSchema, options, tokens));
}

export function readService({ tokens, file, ranges, typeRanges }: ProtoParseContext): void {
  const serviceName = tokens.name('the name of a service');
  const service = create(ServiceDescriptorProtoSchema, { name: serviceName.text });
  ranges.set(service, serviceName);
  file.service.push(service);
  const options = readBody(tokens, () => {
    tokens.expect('rpc');
    const name = tokens.name('the name of a method');
    const method = create(MethodDescriptorProtoSchema, { name: name.text });
    ranges.set(method, name);
    typeRanges.set(method, name);
    tokens.expect('(');
    if (tokens.skip('stream')) method.clientStreaming = true;
    method.inputType = tokens.fullName('the type of the request').text;
    tokens.expect(')');
    tokens.expect('returns');
    tokens.expect('(');
    if (tokens.skip('stream')) method.serverStreaming = true;
    method.outputType = tokens.fullName('the type of the response').text;
    tokens.expect(')');
    if (tokens.at('{')) {
      const methodOptions = readBody(tokens, () => tokens.fail('option or }'));
      // protoc creates options for a method with braces, even if they are empty.
      method.options =
        buildOptions(MethodOptionsSchema, methodOptions, tokens) ?? create(MethodOptionsSchema);
    } else {
      tokens.expect(';');
    }
    service.method.push(method);
  });
  setIfDefined(service, 'options', buildOptions(ServiceOptionsSchema, options, tokens));
}
