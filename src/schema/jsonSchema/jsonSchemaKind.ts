/**
 * JSON Schema as one of the kinds of schemas. A value is checked when it is written, and shown as it is when
 * it is read.
 */

import { getMember, parseJson, printJson } from '../exactJson.ts';
import { readableJson, textOf, treeOf, withSortedNames } from '../jsonText.ts';
import type { Kind } from '../kind.ts';
import { type Encoded, SchemaError, type SchemaSource } from '../schema.ts';
import { findJsonIncompatibilities } from './compatibility.ts';
import { exampleOf } from './example.ts';
import { fieldsAt } from './fields.ts';
import { ParsedSchema } from './parseSchema.ts';
import type { Subschema } from './subschema.ts';
import { Validator } from './validate.ts';

export const jsonSchema: Kind = {
  read: (source) => {
    const parsed = parse(source);
    return {
      kind: 'JSON',
      name: textOf(getMember(parsed.root.node, 'title')),
      decode,
      encode: (json) => encode(parsed, json),
      fieldsAt: (path) => fieldsAt(parsed.root, path),
      example: () => printJson(exampleOf(rootOf(parsed)), 'lines'),
    };
  },
  problems: (source) => parse(source).problems,
  incompatibilities: (reader, writer) =>
    findJsonIncompatibilities(rootOf(parse(reader)), rootOf(parse(writer))),
  canonicalText: ({ text }) => printJson(withSortedNames(treeOf(text))),
  readableText: readableJson,
  referencedNames: (text) => new ParsedSchema(text, []).missing,
};

function parse({ text, references }: SchemaSource): ParsedSchema {
  return new ParsedSchema(text, references);
}

function rootOf({ root, problems: [problem] }: ParsedSchema): Subschema {
  if (problem !== undefined) throw new SchemaError(`Invalid JSON Schema: ${problem.message}`, problem);
  return root;
}

function decode(bytes: Uint8Array): string {
  try {
    return printJson(treeOf(new TextDecoder('utf-8', { fatal: true }).decode(bytes)));
  } catch (error) {
    throw error instanceof SchemaError ? error : new SchemaError('Invalid JSON: the bytes are not UTF-8.');
  }
}

function encode(parsed: ParsedSchema, json: string): Encoded {
  const { node, problem } = parseJson(json);
  if (problem !== undefined) return { problems: [problem] };
  try {
    const problems = new Validator().problems(rootOf(parsed), node);
    return problems.length > 0 ? { problems } : { bytes: new TextEncoder().encode(printJson(node)) };
  } catch (error) {
    if (!(error instanceof SchemaError)) throw error;
    return { problems: [{ start: node.start, end: node.end, message: error.message }] };
  }
}
