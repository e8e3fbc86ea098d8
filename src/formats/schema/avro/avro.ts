/** Implements the `Schema` interface for Avro. */

import { parseJson, printJson } from '../exactJson.ts';
import { type EncodeResult, type Schema, SchemaError, type SchemaReference } from '../schema.ts';
import { AvroReader, AvroWriter } from './bytes.ts';
import { decodeAvro } from './decode.ts';
import { AvroEncoder, type EncoderOptions } from './encode.ts';
import { createAvroExample } from './example.ts';
import { avroFieldsAt } from './fields.ts';
import { parseAvroSchema } from './parseSchema.ts';
import type { AvroType } from './types.ts';

/**
 * @throws {SchemaError} If the text is not an Avro schema, or uses a type that neither it nor a reference
 * defines.
 */
export function readAvro(text: string, references: readonly SchemaReference[]): Schema {
  return toSchema(parseAvroSchema(text, references), {});
}

function toSchema(type: AvroType, options: EncoderOptions): Schema {
  const schema: Schema = {
    kind: 'AVRO',
    name: 'name' in type ? type.name : undefined,
    aliases: 'aliases' in type ? type.aliases : [],
    decode: (bytes) => printJson(decodeAvro(type, bytes)),
    encode: (json): EncodeResult => {
      const { node, problem } = parseJson(json);
      if (problem !== undefined) return { problems: [problem] };
      try {
        return new AvroEncoder(options).encode(type, node);
      } catch (error) {
        if (!(error instanceof SchemaError)) throw error;
        return { problems: [{ start: node.start, end: node.end, message: `The value ${error.message}.` }] };
      }
    },
    withoutAmbiguousValues: () => toSchema(type, { rejectsAmbiguousValues: true }),
    fieldsAt: (path) => avroFieldsAt(type, path),
    example: () => printJson(createAvroExample(type), 'lines'),
  };
  return type.type === 'bytes' ? { ...schema, inConfluentFrame: withoutLengthPrefix(schema) } : schema;
}

/** Confluent's serializers write top-level `bytes` without the length, even if they have a logical type. */
function withoutLengthPrefix(schema: Schema): Schema {
  return {
    ...schema,
    decode: (bytes) => {
      const writer = new AvroWriter();
      writer.bytes(Buffer.from(bytes));
      return schema.decode(writer.toBytes());
    },
    encode: (json) => {
      const encoded = schema.encode(json);
      return encoded.problems === undefined ? { bytes: new AvroReader(encoded.bytes).bytes() } : encoded;
    },
  };
}
