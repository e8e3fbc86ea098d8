/** Holds the format of one field of a topic: its keys, its values, or the headers with one name. */

import { asBuffer, isReadableText } from '../../formats/messages/bytes.ts';
import { namesLogicalType, startsLikeConnectJson } from '../../formats/messages/formats/connectJson.ts';
import {
  detectCompression,
  type PayloadCompression,
} from '../../formats/messages/formats/detectCompression.ts';
import { guessFormat, type PayloadTraits } from '../../formats/messages/formats/detection.ts';
import { parseReadFormat, type ReadFormat } from '../../formats/messages/formats/readFormats.ts';

export interface NamedFormat {
  readonly format: ReadFormat;
  /** The format as the user would type it, or the detected compression. */
  readonly name: string;
  readonly isDetected: boolean;
}

/** Selects the formats that `auto` detects in each message, without a sample. */
export interface DetectionOptions {
  /** If true, `auto` includes `connect-json`. Its result cannot be published again. */
  readonly detectsConnectJson?: boolean | undefined;
  /** The compressions that `auto` unpacks. The default is gzip. */
  readonly compressions?: readonly PayloadCompression[] | undefined;
}

const detectedConnectJson = toNamedFormat('connect-json', true);
/** Users can select only gzip, so all compressions share its format. */
const unpackingFormat: ReadFormat = { name: 'gzip' };
const sampleSize = 100;
/** A full sample is renewed slowly, so that detection costs little and still follows a change of format. */
const renewalsPerBatch = 5;

export class FieldFormat {
  /** True if the format is `auto`. */
  readonly detects: boolean;
  /** True if `auto` includes `connect-json`. Each message contains its schema, so no sample is needed. */
  readonly detectsConnectJson: boolean;
  readonly #compressions: readonly PayloadCompression[];
  #current: NamedFormat | undefined;
  #appliesToText = true;
  #sample: readonly PayloadTraits[] = [];

  /**
   * @param name the chosen format. Without a valid one, schemas decide.
   * @param knownName the format that `auto` selects without looking at a sample
   */
  constructor(name: string | undefined, knownName?: string, options: DetectionOptions = {}) {
    const isAuto = name === 'auto';
    this.detects = isAuto && knownName === undefined;
    this.detectsConnectJson = this.detects && options.detectsConnectJson === true;
    this.#compressions = this.detects ? (options.compressions ?? ['gzip']) : [];
    this.#current = toNamedFormat(isAuto ? knownName : name, isAuto);
  }

  /** The chosen format, or the one that is detected at present. */
  get current(): NamedFormat | undefined {
    return this.#current;
  }

  /** Returns undefined if no format applies to these bytes. */
  formatOf(bytes: Uint8Array): NamedFormat | undefined {
    const compression = detectCompression(bytes);
    // The sample does not decide this, because many applications compress only their large values.
    if (compression !== undefined && this.#compressions.includes(compression))
      return { format: unpackingFormat, name: compression, isDetected: true };
    const isEnvelope = this.detectsConnectJson && startsLikeConnectJson(bytes, 0, bytes.length);
    if (isEnvelope && namesLogicalType(asBuffer(bytes))) return detectedConnectJson;
    return this.#appliesToText || !isReadableText(bytes) ? this.#current : undefined;
  }

  /** Picks the items of a batch whose traits `addToSample` needs. They are spread over the batch. */
  pickSample<Item>(items: readonly Item[]): readonly Item[] {
    const count = Math.min(items.length, Math.max(sampleSize - this.#sample.length, renewalsPerBatch));
    return Array.from(
      { length: count },
      (_, index) => items[Math.floor((index * items.length) / count)] as Item,
    );
  }

  addToSample(traits: readonly PayloadTraits[]): void {
    const removed = this.#sample.slice(0, Math.max(0, this.#sample.length + traits.length - sampleSize));
    this.#sample = [...this.#sample, ...traits].slice(-sampleSize);
    // A search decodes many small batches, and their traits rarely change.
    if (JSON.stringify(removed) === JSON.stringify(traits)) return;
    const guess = guessFormat(this.#sample);
    this.#current = toNamedFormat(guess?.format, true);
    this.#appliesToText = guess?.appliesToText ?? true;
  }
}

function toNamedFormat(name: string | undefined, isDetected: boolean): NamedFormat | undefined {
  if (name === undefined) return undefined;
  const parsed = parseReadFormat(name);
  return 'value' in parsed ? { format: parsed.value, name, isDetected } : undefined;
}
