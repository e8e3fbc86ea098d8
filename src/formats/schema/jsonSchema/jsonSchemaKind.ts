/** Implements `SchemaKindHandler` for JSON Schema. Values are validated on encoding, but not on decoding. */

import { getMember, parseJson, printJson } from '../exactJson.ts';
import { parseJsonOrThrow, readableJson, stringValue, withSortedNames } from '../jsonText.ts';
import type { SchemaKindHandler } from '../kind.ts';
import { nameFields } from '../nameFields.ts';
import { type EncodeResult, SchemaError, type SchemaSource } from '../schema.ts';
import { findJsonIncompatibilities } from './compatibility/findIncompatibilities.ts';
import { createJsonSchemaExample } from './example.ts';
import { jsonSchemaFieldsAt } from './fields.ts';
import { ParsedJsonSchema } from './parseSchema.ts';
import { JsonSchemaValidator } from './validate.ts';

export const jsonSchema: SchemaKindHandler = {
  read: (source) => {
    const parsed = parse(source);
    return {
      kind: 'JSON',
      name: stringValue(getMember(parsed.root.node, 'title')),
      decode,
      encode: (json) => encode(parsed, json),
      fieldsAt: (path) => jsonSchemaFieldsAt(parsed.root, path),
      example: () => printJson(createJsonSchemaExample(requireValid(parsed).root), 'lines'),
    };
  },
  problems: (source) => parse(source).problems,
  incompatibilities: (reader, writer) =>
    findJsonIncompatibilities(requireValid(parse(reader)), requireValid(parse(writer))),
  canonicalText: ({ text }) => printJson(withSortedNames(parseJsonOrThrow(text))),
  readableText: readableJson,
  referencedNames: (text) => new ParsedJsonSchema(text, []).missingDocuments,
};

function parse({ text, references }: SchemaSource): ParsedJsonSchema {
  return new ParsedJsonSchema(text, references);
}

function requireValid(parsed: ParsedJsonSchema): ParsedJsonSchema {
  const [problem] = parsed.problems;
  if (problem !== undefined) throw new SchemaError(`Invalid JSON Schema: ${problem.message}`, problem);
  return parsed;
}

function decode(bytes: Uint8Array): string {
  try {
    return printJson(parseJsonOrThrow(new TextDecoder('utf-8', { fatal: true }).decode(bytes)));
  } catch (error) {
    throw error instanceof SchemaError ? error : new SchemaError('Invalid JSON: the bytes are not UTF-8.');
  }
}

function encode(parsed: ParsedJsonSchema, json: string): EncodeResult {
  const { node, problem } = parseJson(json);
  if (problem !== undefined) return { problems: [problem] };
  try {
    const problems = new JsonSchemaValidator().problems(requireValid(parsed).root, node);
    if (problems.length > 0) return { problems: nameFields(node, problems) };
    return { bytes: new TextEncoder().encode(printJson(node)) };
  } catch (error) {
    if (!(error instanceof SchemaError)) throw error;
    return { problems: [{ start: node.start, end: node.end, message: error.message }] };
  }
}
