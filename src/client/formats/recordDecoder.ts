/**
 * Decodes the keys, values and headers of one topic, with formats or schemas. Decoding never throws. If data
 * cannot be decoded, the record keeps its bytes and the result contains the reason.
 */
import { setImmediate as turn } from 'node:timers/promises';
import type { DecodedPayload } from '../../formats/messages/decoded.ts';
import type { ReceivedRecord } from '../../formats/messages/message.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import { type InspectedPayload, SchemaDecoder, type SchemaDecoderOptions } from '../schemas/schemaDecoder.ts';
import type { DetectionOptions, FieldFormat } from './fieldFormat.ts';
import { HeaderDecoder, type HeaderFormats } from './headerDecoder.ts';
import { PayloadDecoder } from './payloadDecoder.ts';

export interface DecoderOptions extends DetectionOptions, SchemaDecoderOptions {
  /** If undefined, headers are not decoded. */
  readonly headerFormats?: HeaderFormats | undefined;
  /** If true, well-known headers are decoded even if `headerFormats` has no format for them. */
  readonly decodesKnownHeaders?: boolean;
  /** Skips large payloads to keep lists fast and small. `inspect` still decodes them. */
  readonly skipsLarge?: boolean;
}

interface UnpackBudget {
  remainingBytes: number;
}

/** The choice that turns decoding off. */
export const noDecodingChoice = { frame: 'none' } as const;

const maxListPayloadBytes = 1024 * 1024;
/** The limit for one call of `decode`. The scanner stays below it, because it passes small chunks. */
const maxUnpackedBatchMb = 128;
/** Decoding yields to the event loop after this long. */
const sliceMs = 12;

export class RecordDecoder {
  readonly #options: DecoderOptions;
  readonly schemas: SchemaDecoder;
  readonly #headers: HeaderDecoder | undefined;
  readonly #payloads: Partial<Record<RecordSide, PayloadDecoder>> = {};

  constructor(options: DecoderOptions) {
    this.#options = options;
    this.schemas = new SchemaDecoder(options);
    this.#headers =
      options.headerFormats && new HeaderDecoder(options.headerFormats, options.decodesKnownHeaders);
  }

  /**
   * The last problem with the registry or with a chosen schema. It is set even if a fallback decoded the
   * messages successfully.
   */
  get schemaProblem(): string | undefined {
    return this.schemas.cache.lastProblem ?? this.schemas.ambiguity;
  }

  /**
   * Clears the cached schemas. Call this after a lost connection, because a cluster that restarts without its
   * data assigns the same IDs to different schemas.
   */
  forgetSchemas(): void {
    this.schemas.cache.clear();
  }

  /**
   * Returns the records in order. Records with a decoding result are copies.
   * @param shouldContinue if it returns false, the remaining records are returned unchanged
   */
  async decode<Received extends ReceivedRecord>(
    records: readonly Received[],
    shouldContinue: () => boolean = () => true,
  ): Promise<readonly Received[]> {
    const [first] = records;
    if (first === undefined) return records;
    const [keys, values] = [this.#getDecoder(first, 'key'), this.#getDecoder(first, 'value')];
    await keys.sample(records);
    await values.sample(records);
    this.#headers?.sample(records);
    const results = [...records];
    const budget: UnpackBudget = { remainingBytes: maxUnpackedBatchMb * 1024 * 1024 };
    let sliceEndMs = performance.now() + sliceMs;
    for (const [index, record] of records.entries()) {
      const headers = this.#headers?.decode(record);
      if (!(record.decoded || headers || keys.applies(record) || values.applies(record))) continue;
      if (!shouldContinue()) break;
      const key = await this.#decodeForList(record, 'key', budget);
      const value = await this.#decodeForList(record, 'value', budget);
      results[index] = {
        ...record,
        decoded: (key ?? value ?? headers) && { key, value, ...(headers && { headers }) },
      };
      if (performance.now() < sliceEndMs) continue;
      await turn();
      sliceEndMs = performance.now() + sliceMs;
    }
    return results;
  }

  /** Decodes a key or value of any size. Returns undefined if no format or schema applies. */
  async inspect(record: ReceivedRecord, side: RecordSide): Promise<InspectedPayload | undefined> {
    const listed = record.decoded?.[side];
    // The detected format can have changed since the record was listed.
    const decoded = listed?.isDetected ? listed : await this.#getDecoder(record, side).decode(record);
    if (decoded === undefined) return undefined;
    if (decoded.format === undefined) return await this.schemas.inspect(record, side);
    return { decoded, messages: [], unknownFields: 0, origin: undefined };
  }

  getFormat(topic: string, side: RecordSide): FieldFormat {
    return this.#getDecoder({ topic }, side).field;
  }

  getHeaderFormat(name: string): FieldFormat | undefined {
    return this.#headers?.getField(name);
  }

  #getDecoder({ topic }: Pick<ReceivedRecord, 'topic'>, side: RecordSide): PayloadDecoder {
    const { choices, l10n } = this.#options;
    this.#payloads[side] ??= new PayloadDecoder({
      topic,
      side,
      format: choices[side]?.format,
      detection: this.#options,
      schemas: this.schemas,
      l10n,
    });
    return this.#payloads[side];
  }

  async #decodeForList(
    record: ReceivedRecord,
    side: RecordSide,
    budget: UnpackBudget,
  ): Promise<DecodedPayload | undefined> {
    const { skipsLarge, l10n } = this.#options;
    const decoder = this.#getDecoder(record, side);
    if (!decoder.applies(record)) return undefined;
    const compression = decoder.findCompression(record);
    if (compression && budget.remainingBytes <= 0) {
      const reason = l10n.t(
        'The {0} data of this batch unpacks to more than {1} MiB. Read fewer messages at a time.',
        compression,
        maxUnpackedBatchMb,
      );
      return { reason };
    }
    const size = record[side]?.length ?? 0;
    if (!skipsLarge || size <= maxListPayloadBytes) {
      const decoded = await decoder.decode(record);
      if (compression) budget.remainingBytes -= decoded?.json?.length ?? 0;
      // The size of the JSON is limited too, because a few bytes can decode to an array of a million items.
      if (!skipsLarge || (decoded?.json?.length ?? 0) <= 16_384 + 100 * size) return decoded;
    }
    return { reason: l10n.t('Too large to decode in a list. Select the message in the Messages view.') };
  }
}
