/** Encodes the messages of a file, and applies the options for the key, the headers and the partition. */
import { isUtf8 } from 'node:buffer';
import { asBuffer } from '../../../formats/messages/bytes.ts';
import { findEmptyDeadLetterError } from '../../../formats/messages/deadLetters/findEmptyDeadLetterError.ts';
import { findKeyField } from '../../../formats/messages/input/findKeyField.ts';
import type { MessageOverrides } from '../../../formats/messages/input/messageOverrides.ts';
import { exactFieldNames } from '../../../formats/messages/jsonLines/jsonLine.ts';
import type { ParsedMessage } from '../../../formats/messages/jsonLines/readJsonLine.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import { type JsonNode, printJson, stringNode } from '../../../formats/schema/exactJson.ts';
import { readFrame } from '../../../formats/schema/wire.ts';
import {
  EncodingError,
  encodeKey,
  encodeMessage,
  encodeTypedKey,
  encodeValue,
  type PayloadEncoders,
} from './payloadEncoders.ts';

export class OverridingEncoder {
  readonly #overrides: MessageOverrides;
  readonly #encoders: PayloadEncoders;
  readonly #valueEncoders: PayloadEncoders;
  readonly #isForDisplay: boolean;

  /** @param encoders if undefined, the messages are only for display, and an edited export keeps its text */
  constructor(overrides: MessageOverrides, encoders: PayloadEncoders | undefined) {
    this.#overrides = overrides;
    this.#encoders = encoders ?? new Map();
    this.#valueEncoders = new Map([...this.#encoders].filter(([side]) => side === 'value'));
    this.#isForDisplay = encoders === undefined;
  }

  /** Encodes a message of an export. */
  encodeParsed(parsed: ParsedMessage, line: number): MessageToSend {
    const { message, members, encodedSides } = parsed;
    const editedSides = this.#isForDisplay ? [] : parsed.editedSides;
    const isEncoded = members.has(exactFieldNames.value) || encodedSides?.includes('value');
    const decodedValue = isEncoded ? members.get('value') : undefined;
    const key = this.#findNewKey(message, line, decodedValue);
    if (key === undefined)
      return this.#finish(
        encodeMessage({ message, members, editedSides, encodedSides }, this.#encoders, line),
      );
    const valueOnly = {
      message,
      members,
      encodedSides,
      editedSides: editedSides.filter((side) => side === 'value'),
    };
    return this.#finish(this.#withKey(encodeMessage(valueOnly, this.#valueEncoders, line), key, line));
  }

  /** Encodes a bare value, or the parts of a line. */
  encodePlain(message: MessageToSend, line: number): MessageToSend {
    const key = this.#findNewKey(message, line) ?? this.#findKeyToEncode(message, line);
    // `encodeValue` rejects a key format, which would be ignored if the input has no keys.
    const hasKeys = key !== undefined || this.#overrides.keySeparator !== undefined;
    const encoders = hasKeys ? this.#valueEncoders : this.#encoders;
    const encoded = {
      ...message,
      value: message.value && encodeValue(asBuffer(message.value), encoders, line),
    };
    return this.#finish(key === undefined ? encoded : this.#withKey(encoded, key, line));
  }

  #findNewKey(message: MessageToSend, line: number, decodedValue?: string): JsonNode | undefined {
    // A new key would hide such a dead letter from the pipeline.
    const error = findEmptyDeadLetterError(message, line);
    if (error !== undefined) throw error;
    const { key, keyField } = this.#overrides;
    if (key !== undefined) return stringNode(key);
    // A tombstone has no fields, so it keeps its key.
    if (keyField === undefined || (message.value === null && message.key !== undefined)) return undefined;
    const json = decodedValue ?? String(message.value && asBuffer(message.value));
    return findKeyField(json, keyField, line);
  }

  #findKeyToEncode({ key }: MessageToSend, line: number): JsonNode | undefined {
    if (key === undefined || !this.#encoders.has('key')) return undefined;
    if (!isUtf8(key)) throw new EncodingError(line, 'This is not valid UTF-8.');
    return stringNode(asBuffer(key).toString());
  }

  /** Drops a header that identifies the schema of the old key. */
  #withKey(message: MessageToSend, node: JsonNode, line: number): MessageToSend {
    const text = node.type === 'string' ? node.value : printJson(node);
    const encode = this.#overrides.keyField === undefined ? encodeTypedKey : encodeKey;
    const key = encode(text, this.#encoders, line);
    const headers = message.headers?.filter(
      (header) => readFrame('key', new Uint8Array(), [header]) === undefined,
    );
    return { ...message, key, headers };
  }

  /** Applies the options for the headers and the partition. */
  #finish(message: MessageToSend): MessageToSend {
    const { headers = [], partition = message.partition } = this.#overrides;
    const others = message.headers?.filter(({ key }) => !headers.some((header) => header.key === key)) ?? [];
    return { ...message, partition, headers: [...others, ...headers] };
  }
}
