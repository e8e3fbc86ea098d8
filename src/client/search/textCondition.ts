/** One condition of a prefilter: a message must contain one of several texts. */
import type {
  SearchedPart,
  TextAlternatives,
} from '../../formats/messages/filter/prefilter/requiredTexts.ts';
import {
  findStoredText,
  fitsNumberOrTime,
  maySchemaGenerate,
} from '../../formats/messages/filter/prefilter/schemaTexts.ts';
import { TextSearcher } from '../../formats/messages/filter/prefilter/textSearcher.ts';
import type { SchemaSource } from '../../formats/schema/schema.ts';

export class TextCondition {
  /** Searches data that is not decoded. */
  readonly inText: TextSearcher;
  /** Searches data for whose schema `isStoredBy` returns true. */
  readonly inSchemaData: TextSearcher;
  /** True if a formatted number or UUID can contain one of the texts. */
  readonly fitsScalar: boolean;
  readonly fitsNumberOrTime: boolean;
  /** The texts that a binary key can equal. */
  readonly integers: readonly bigint[];
  readonly #texts: TextAlternatives;
  readonly #isStoredBySchema = new WeakMap<SchemaSource, boolean>();

  constructor(texts: TextAlternatives) {
    const storedTexts = texts.map(({ text, ignoresCase }) => ({ text: findStoredText(text), ignoresCase }));
    const parsesJson = texts.some(({ isJson }) => isJson);
    this.#texts = texts;
    this.inText = new TextSearcher(texts, parsesJson);
    this.inSchemaData = new TextSearcher(storedTexts, true);
    this.fitsNumberOrTime = texts.some(({ text }) => fitsNumberOrTime(text));
    this.integers = texts.filter(({ text }) => /^-?\d{1,19}$/.test(text)).map(({ text }) => BigInt(text));
    this.fitsScalar = texts.some(
      ({ text }) => /^[\da-f.+-]*$/i.test(text) || '-infinity nan'.includes(text.toLowerCase()),
    );
  }

  appliesTo(part: SearchedPart): boolean {
    return this.#texts.some((text) => (text.part ?? part) === part);
  }

  readsFieldOf(part: SearchedPart): boolean {
    return this.#texts.some((text) => text.part === part && text.readsField);
  }

  isStoredBy(schema: SchemaSource): boolean {
    const isStored =
      this.#isStoredBySchema.get(schema) ?? !this.#texts.some(({ text }) => maySchemaGenerate(schema, text));
    this.#isStoredBySchema.set(schema, isStored);
    return isStored;
  }

  isIn(decodedText: string): boolean {
    const bytes = Buffer.from(decodedText);
    return this.inText.open(bytes)(0, bytes.length);
  }
}
