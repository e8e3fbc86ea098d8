/** Decodes the keys or the values of one topic: with their format if they have one, or else with a schema. */

import { isUtf8 } from 'node:buffer';
import { errorCode, errorMessage } from '../../base/errors.ts';
import type { Localizer } from '../../base/localizer.ts';
import type { ValueOrProblem } from '../../formats/kafkaFile/syntax.ts';
import { decodeLosslessText, isReadableText, startsLikeBinary } from '../../formats/messages/bytes.ts';
import type { DecodedPayload } from '../../formats/messages/decoded.ts';
import { ConnectJsonDecoder } from '../../formats/messages/formats/connectJson.ts';
import {
  createFormatProblem,
  decodeToJson,
  isPlainFormat,
} from '../../formats/messages/formats/decodeToJson.ts';
import {
  detectCompression,
  type PayloadCompression,
} from '../../formats/messages/formats/detectCompression.ts';
import {
  findWindow,
  isLikelyMessagePack,
  listFittingFormats,
  type PayloadTraits,
  toPayloadTraits,
} from '../../formats/messages/formats/detection.ts';
import { isJsonFormat, type ReadFormat } from '../../formats/messages/formats/readFormats.ts';
import {
  formatWindowedKey,
  splitWindowedKey,
  type WindowKind,
} from '../../formats/messages/formats/windowedKey.ts';
import { base64Json } from '../../formats/messages/jsonLines/jsonLine.ts';
import type { ReceivedRecord } from '../../formats/messages/message.ts';
import { parseJson, printJson } from '../../formats/schema/exactJson.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import type { SchemaDecoder } from '../schemas/schemaDecoder.ts';
import { type DetectionOptions, FieldFormat, type NamedFormat } from './fieldFormat.ts';
import { decodeInternalRecord } from './internalTopics.ts';
import { maxUnpackedMb, unpackPayload } from './unpackPayload.ts';

export interface PayloadDecoderOptions {
  readonly topic: string;
  readonly side: RecordSide;
  readonly format: string | undefined;
  readonly detection: DetectionOptions;
  readonly schemas: SchemaDecoder;
  readonly l10n: Localizer;
}

const internalFormats = new Map([
  ['__consumer_offsets', 'consumer-offsets'],
  ['__transaction_state', 'transaction-state'],
]);
/** Larger payloads are not part of the sample. */
const maxSampledBytes = 1024 * 1024;

export class PayloadDecoder {
  readonly #options: PayloadDecoderOptions;
  readonly #connectJson = new ConnectJsonDecoder();
  readonly field: FieldFormat;

  constructor(options: PayloadDecoderOptions) {
    this.#options = options;
    this.field = new FieldFormat(options.format, internalFormats.get(options.topic), options.detection);
  }

  /** Updates the detected format. */
  async sample(records: readonly ReceivedRecord[]): Promise<void> {
    if (!this.field.detects) return;
    const traits: PayloadTraits[] = [];
    for (const record of this.field.pickSample(records)) {
      const bytes = record[this.#options.side];
      if (!bytes?.length || bytes.length > maxSampledBytes || detectCompression(bytes) === 'gzip') continue;
      if (this.findCompression(record) !== undefined) continue;
      traits.push(
        toPayloadTraits(bytes, isReadableText(bytes) ? [] : await this.#listFormats(record, bytes)),
      );
    }
    this.field.addToSample(traits);
  }

  /** Returns true if `decode` may have a result. It is synchronous, so plain text is skipped quickly. */
  applies(record: ReceivedRecord): boolean {
    const bytes = record[this.#options.side];
    return bytes !== null && (this.field.formatOf(bytes) !== undefined || this.#hasSchema(record));
  }

  /** Returns the compression that `decode` unpacks, which can make the payload a thousand times larger. */
  findCompression(record: ReceivedRecord): PayloadCompression | undefined {
    const bytes = record[this.#options.side];
    const compression = bytes && detectCompression(bytes);
    if (!compression) return undefined;
    const named = this.field.formatOf(bytes);
    if (named?.format.name !== 'gzip') return undefined;
    return named.isDetected || compression === 'gzip' ? compression : undefined;
  }

  /** Returns undefined if neither a format nor a schema applies. */
  async decode(record: ReceivedRecord): Promise<DecodedPayload | undefined> {
    const { side } = this.#options;
    const bytes = record[side];
    if (bytes === null) return await this.#decodeWithSchema(record);
    const compression = this.findCompression(record);
    const content = compression && (await this.#decodeCompressed(record, bytes, compression));
    if (content) return { ...content, format: compression, isDetected: this.field.detects };
    // Data that only starts like a compression has the format of the other messages.
    const named = compression ? this.field.current : this.field.formatOf(bytes);
    if (named === undefined || named.format.name === 'schema' || named.format.name === 'gzip')
      return await this.#decodeWithSchema(record);
    const isJson = isJsonFormat(named.format.name);
    // A schema also produces JSON, so `json` works for a topic of either kind.
    if (isJson && this.#hasSchema(record)) return await this.#decodeWithSchema(record);
    const decoded = isJson
      ? this.#decodeJson(bytes, named)
      : await this.#decodeWithFormat(record, bytes, named.format);
    if (named.isDetected && decoded?.json === undefined) return await this.#decodeWithSchema(record);
    return decoded && { ...decoded, format: named.name, isDetected: named.isDetected };
  }

  /** The keys of internal topics start with a version number, which looks like a schema ID prefix. */
  #hasSchema(record: ReceivedRecord): boolean {
    const { schemas, side, topic } = this.#options;
    return schemas.hasSchema(record, side) && !internalFormats.has(topic);
  }

  async #decodeWithSchema(record: ReceivedRecord): Promise<DecodedPayload | undefined> {
    const { schemas, side } = this.#options;
    return this.#hasSchema(record) ? await schemas.decode(record, side) : undefined;
  }

  #decodeJson(bytes: Uint8Array, { format, isDetected }: NamedFormat): DecodedPayload | undefined {
    const text = decodeLosslessText(bytes) ?? '';
    const json = format.name === 'connect-json' ? this.#connectJson.decode(text) : undefined;
    if (json !== undefined) return { json };
    if (isDetected) return undefined;
    const { node } = parseJson(text);
    if (node === undefined) return this.#toDecoded({ problem: createFormatProblem(format.name) });
    // In an export, these would look like a tombstone and like text without quotes.
    if (node.type === 'null' || node.type === 'string') return undefined;
    return { json: printJson(node) };
  }

  async #decodeWithFormat(
    record: ReceivedRecord,
    bytes: Uint8Array,
    format: ReadFormat,
  ): Promise<DecodedPayload | undefined> {
    const isPlainText = format.name === 'string' && format.encoding === 'utf8';
    if (isPlainText && isReadableText(bytes)) return undefined;
    if (isPlainFormat(format)) return this.#toDecoded(decodeToJson(bytes, format));
    if ('inner' in format) return await this.#decodeWindowed(record, bytes, format.name, format.inner);
    if (format.name !== 'consumer-offsets' && format.name !== 'transaction-state') return undefined;
    try {
      return { json: decodeInternalRecord(format.name, this.#options.side, record) };
    } catch (error) {
      return { reason: errorMessage(error) };
    }
  }

  /** The result names no schema, because encoding the JSON with it would not produce these bytes. */
  async #decodeCompressed(
    record: ReceivedRecord,
    bytes: Uint8Array,
    compression: string,
  ): Promise<DecodedPayload | undefined> {
    const { side, l10n } = this.#options;
    let content: Buffer;
    try {
      content = unpackPayload(bytes);
    } catch (error) {
      if (errorCode(error) === 'ERR_BUFFER_TOO_LARGE')
        return { reason: l10n.t('The {0} data unpacks to more than {1} MiB.', compression, maxUnpackedMb) };
      // Other data may be intact: a hash that starts like zlib, or a variant that Eddy cannot unpack.
      if (compression !== 'gzip') return undefined;
      return { reason: l10n.t('The gzip data is damaged: {0}.', errorMessage(error)) };
    }
    const withSchema = await this.#decodeWithSchema({ ...record, [side]: content });
    if (withSchema !== undefined) return { ...withSchema, schema: undefined };
    if (isUtf8(content) && !startsLikeBinary(content))
      return this.#toDecoded(decodeToJson(content, { name: 'string', encoding: 'utf8' }));
    if (isLikelyMessagePack(content)) return this.#toDecoded(decodeToJson(content, { name: 'msgpack' }));
    return {
      reason: l10n.t(
        'The {0} data contains neither UTF-8 text nor MessagePack, and has no schema.',
        compression,
      ),
    };
  }

  async #decodeWindowed(
    record: ReceivedRecord,
    bytes: Uint8Array,
    kind: WindowKind,
    innerFormat: ReadFormat | undefined,
  ): Promise<DecodedPayload> {
    const windowed = splitWindowedKey(bytes, kind);
    if (windowed === undefined) return this.#toDecoded({ problem: createFormatProblem(kind) });
    const { key } = windowed;
    const inner =
      innerFormat !== undefined && isPlainFormat(innerFormat)
        ? this.#toDecoded(decodeToJson(key, innerFormat))
        : await this.#decodeWithSchema({ ...record, [this.#options.side]: key });
    if (inner?.reason !== undefined) return inner;
    const text = decodeLosslessText(key);
    const keyJson = inner?.json ?? (text === undefined ? base64Json(key) : JSON.stringify(text));
    return { json: formatWindowedKey(keyJson, windowed), schema: inner?.schema };
  }

  /** A schema has precedence, because a schema ID and three bytes of Avro have the size of a long. */
  async #listFormats(record: ReceivedRecord, bytes: Uint8Array): Promise<readonly string[]> {
    const { side, schemas } = this.#options;
    const window = side === 'key' ? findWindow(bytes) : undefined;
    const payload = window?.key ?? bytes;
    const unwrapped = { ...record, [side]: payload };
    const isExplained =
      isReadableText(payload) ||
      schemas.hasSchemaHeader(unwrapped, side) ||
      mayHaveSchema(await this.#decodeWithSchema(unwrapped), payload);
    const formats = isExplained ? [] : listFittingFormats(payload, side === 'key');
    if (window === undefined) return formats;
    return [...formats.map((format) => `${window.kind}(${format})`), window.kind];
  }

  #toDecoded(result: ValueOrProblem<string>): DecodedPayload {
    if ('value' in result) return { json: result.value };
    return { reason: this.#options.l10n.t(result.problem.template, ...result.problem.values) };
  }
}

/** If the registry has failed, a guess of `long` could show a schema ID and its data as one number. */
function mayHaveSchema(decoded: DecodedPayload | undefined, { length }: Uint8Array): boolean {
  return decoded?.json !== undefined || (decoded?.isRegistryFailure === true && length === 8);
}
