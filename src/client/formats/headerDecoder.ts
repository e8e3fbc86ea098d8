/** Decodes the headers of one topic with their chosen, well-known or detected formats. */
import { addTo } from '../../base/collections/multimap.ts';
import type { DecodedHeaders } from '../../formats/messages/decoded.ts';
import { isPlainFormat } from '../../formats/messages/formats/decodeToJson.ts';
import { listFittingFormats, toPayloadTraits } from '../../formats/messages/formats/detection.ts';
import {
  decodeHeaders,
  decodeHeaderWithFormat,
  decodeKnownHeader,
} from '../../formats/messages/formats/headers.ts';
import type { ReceivedRecord } from '../../formats/messages/message.ts';
import { FieldFormat } from './fieldFormat.ts';

/** Returns the format of the headers with this name, or undefined to leave them as they are. */
export type HeaderFormats = (name: string) => string | undefined;

/** Headers with further names are not decoded. */
const maxNames = 200;
const maxHeaderBytes = 8 * 1024;

export class HeaderDecoder {
  readonly #formats: HeaderFormats;
  readonly #decodesKnown: boolean;
  readonly #fields = new Map<string, FieldFormat>();

  /** @param decodesKnown if true, a well-known header is decoded even if it has no format */
  constructor(formats: HeaderFormats, decodesKnown = false) {
    this.#decodesKnown = decodesKnown;
    this.#formats = formats;
  }

  /** Updates the detected formats. */
  sample(records: readonly ReceivedRecord[]): void {
    const valuesByField = new Map<FieldFormat, Uint8Array[]>();
    for (const { headers } of records) {
      for (const { key, value } of headers) {
        const field = this.getField(key);
        if (field?.detects && value !== null && value.length <= maxHeaderBytes)
          addTo(valuesByField, field, value);
      }
    }
    for (const [field, values] of valuesByField) {
      field.addToSample(
        field.pickSample(values).map((value) => toPayloadTraits(value, listFittingFormats(value, false))),
      );
    }
  }

  decode({ headers }: ReceivedRecord): DecodedHeaders | undefined {
    return decodeHeaders(headers, (name, value) => {
      const field = value.length <= maxHeaderBytes ? this.getField(name) : undefined;
      const format = field?.formatOf(value)?.format;
      const usesName = field?.detects || (this.#decodesKnown && format === undefined);
      const knownText = usesName ? decodeKnownHeader(name, value) : undefined;
      if (knownText !== undefined || format === undefined || !isPlainFormat(format)) return knownText;
      return decodeHeaderWithFormat(value, format);
    });
  }

  getField(name: string): FieldFormat | undefined {
    if (!this.#fields.has(name) && this.#fields.size < maxNames)
      this.#fields.set(name, new FieldFormat(this.#formats(name)));
    return this.#fields.get(name);
  }
}
