/** Implements the `Schema` interface for Protobuf, converting between message bytes and JSON text. */

import { parseJson, printJson } from '../exactJson.ts';
import { nameFields } from '../nameFields.ts';
import {
  type EncodeResult,
  type Schema,
  SchemaError,
  type SchemaField,
  type SchemaReference,
} from '../schema.ts';
import type { AnyTypeFinder } from './anyTypes.ts';
import { createProtobufExample } from './example.ts';
import { protobufFieldsAt } from './fields.ts';
import { type LinkedFile, readLinkedFile } from './files.ts';
import { type DescMessage, fromBinary, reflect, toBinary } from './library.ts';
import { findMessageIndexes, messagesAt } from './messageIndexes.ts';
import { ProtoJsonReader, type ReaderOptions } from './readJson.ts';
import { hasTooLongReferenceChain, maxReferenceDepth } from './referenceDepth.ts';
import { ProtoJsonWriter } from './writeJson.ts';

export interface ProtobufSchema extends Schema {
  readonly name: string;
  /** The full names of the file's messages, in declaration order. */
  readonly messages: readonly string[];
  /** The message indexes, which identify this message within its file in Confluent's wire format. */
  readonly indexes: readonly number[];
  /** True if the file or one of its imports uses `google.protobuf.Any`. */
  readonly importsAny: boolean;
  /** Returns a schema that uses `findAnyType` for each type of an `Any` that its own files do not define. */
  withAnyTypes(findAnyType: AnyTypeFinder): ProtobufSchema;
  /**
   * Returns the number of fields in a value that the schema does not define. They are missing from its JSON.
   */
  unknownFields(bytes: Uint8Array): number;
  /**
   * Returns the schema for another message of the same file.
   * @throws {SchemaError} If the file has no such message.
   */
  forMessage(message: string): ProtobufSchema;
  /**
   * Returns the schema of the message that the indexes refer to. If the indexes can refer to several
   * messages, it picks the first that decodes `body` without unknown fields, or else the first message.
   * @throws {SchemaError} If no message has these indexes.
   */
  forIndexes(indexes: readonly number[], body: Uint8Array): ProtobufSchema;
}

/**
 * Parses a Protobuf schema.
 * @param text A `.proto` text, or a file descriptor in base64.
 * @param message The full name of a message. Defaults to the first one in the file.
 * @throws {SchemaError} If the schema cannot be used.
 */
export function readProtobuf(
  text: string,
  references: readonly SchemaReference[] = [],
  message?: string,
): ProtobufSchema {
  const linked = readLinkedFile(text, references);
  const messages = listMessages(linked);
  const name = message ?? messages[0];
  if (name === undefined) throw new SchemaError('The schema has no message.');
  return new MessageSchema(linked, messages, name, { findAnyType: () => undefined });
}

class MessageSchema implements ProtobufSchema {
  readonly kind = 'PROTOBUF';
  readonly name: string;
  readonly messages: readonly string[];
  readonly indexes: readonly number[];
  readonly #linked: LinkedFile;
  readonly #message: DescMessage;
  readonly #options: ReaderOptions;

  constructor(linked: LinkedFile, messages: readonly string[], name: string, options: ReaderOptions) {
    const message = messages.includes(name) ? linked.registry.getMessage(name) : undefined;
    if (message === undefined) {
      throw new SchemaError(`The schema has no message ${name}. It has ${messages.join(', ') || 'none'}.`);
    }
    if (hasTooLongReferenceChain(message))
      throw new SchemaError(`${name} has a chain of more than ${maxReferenceDepth} message references.`);
    this.name = name;
    this.messages = messages;
    this.indexes = findMessageIndexes(linked.file, name) ?? [0];
    this.#linked = linked;
    this.#message = message;
    this.#options = options;
  }

  get importsAny(): boolean {
    return this.#linked.registry.getMessage('google.protobuf.Any') !== undefined;
  }

  withAnyTypes(findAnyType: AnyTypeFinder): ProtobufSchema {
    return new MessageSchema(this.#linked, this.messages, this.name, { ...this.#options, findAnyType });
  }

  withoutAmbiguousValues(): ProtobufSchema {
    const options = { ...this.#options, rejectsAmbiguousValues: true };
    return new MessageSchema(this.#linked, this.messages, this.name, options);
  }

  decode(bytes: Uint8Array): string {
    return this.#decode(bytes).json;
  }

  unknownFields(bytes: Uint8Array): number {
    return this.#decode(bytes).unknown;
  }

  encode(json: string): EncodeResult {
    const parsed = parseJson(json);
    if (parsed.problem !== undefined) return { problems: [parsed.problem] };
    const reader = new ProtoJsonReader(this.#linked.registry, this.#options);
    const { message } = reader.message(this.#message, parsed.node);
    if (reader.problems.length > 0) return { problems: nameFields(parsed.node, reader.problems) };
    return { bytes: toBinary(this.#message, message) };
  }

  fieldsAt(path: readonly string[]): readonly SchemaField[] {
    return protobufFieldsAt(this.#message, path);
  }

  example(): string {
    return printJson(createProtobufExample(this.#message), 'lines');
  }

  forMessage(message: string): ProtobufSchema {
    return new MessageSchema(this.#linked, this.messages, message, this.#options);
  }

  forIndexes(indexes: readonly number[], body: Uint8Array): ProtobufSchema {
    const schemas = messagesAt(this.#linked.file, indexes).map((name) => this.forMessage(name));
    const [first] = schemas;
    if (first === undefined) {
      throw new SchemaError(
        `The message index in the value does not exist in the schema: ${indexes.join(', ')}.`,
      );
    }
    return schemas.find((schema) => decodesCompletely(schema, body)) ?? first;
  }

  #decode(bytes: Uint8Array): { readonly json: string; readonly unknown: number } {
    try {
      const writer = new ProtoJsonWriter(this.#linked.registry, this.#options.findAnyType);
      const node = writer.message(reflect(this.#message, fromBinary(this.#message, bytes)));
      return { json: printJson(node), unknown: writer.unknownFieldCount };
    } catch (error) {
      if (error instanceof SchemaError) throw error;
      throw new SchemaError(
        `The bytes are not a valid ${this.name}: ${error instanceof Error ? error.message : error}`,
      );
    }
  }
}

function decodesCompletely(schema: ProtobufSchema, body: Uint8Array): boolean {
  try {
    return schema.unknownFields(body) === 0;
  } catch {
    return false;
  }
}

/** Returns the full names of all messages, except for map entries. */
function listMessages({ file, registry }: LinkedFile): readonly string[] {
  const names: string[] = [];
  const add = (messages: readonly DescMessage[]): void => {
    for (const message of messages) {
      if (message.proto.options?.mapEntry) continue;
      names.push(message.typeName);
      add(message.nestedMessages);
    }
  };
  add(registry.getFile(file.descriptor.name)?.messages ?? []);
  return names;
}
