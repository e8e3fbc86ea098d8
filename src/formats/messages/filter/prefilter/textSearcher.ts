/** Searches UTF-8 bytes for any of several texts. It can report a false match, but never misses one. */
import { type BytePattern, ByteSearcher, minPatternBytes } from './byteSearcher.ts';
import { JsonEscapes, type RangeTest } from './jsonEscapes.ts';

export interface SearchedText {
  readonly text: string;
  readonly ignoresCase: boolean;
}

/** Further characters would hardly reject more messages. */
const maxCharacters = 64;
/** Any invalid bytes decode to U+FFFD, and half of a surrogate pair has no UTF-8 form. */
const withoutEncoding = /[\uFFFD\p{Surrogate}]/u;
/** The Turkish I changes its length in lower case. Letters beyond U+FFFF are not in the alphabet below. */
const withIrregularCase = /\u0130|\u0131|\u0307|(?=\p{Cased})[\u{10000}-\u{10FFFF}]/u;
/** The dotted capital I, the Kelvin sign and the long s. */
const variantsOfAscii: Readonly<Record<string, string>> = { i: '\u0130', k: '\u212A', s: '\u017F' };

export class TextSearcher {
  /** Undefined if a text is too short to search for. */
  readonly #searcher: ByteSearcher | undefined;
  readonly #escapes: JsonEscapes | undefined;
  /** Case variants whose size differs from the searched letter, so that they do not fit into its pattern. */
  readonly #irregularVariants = new Map<string, Buffer>();

  /** @param isJson true if the texts are compared after JSON escapes are resolved */
  constructor(texts: readonly SearchedText[], isJson: boolean) {
    const spellings = texts.map(listCharacterVariants);
    const patterns = spellings.map((characters) => characters.flatMap((variants) => this.#encode(variants)));
    if (patterns.every(({ length }) => length >= minPatternBytes))
      this.#searcher = new ByteSearcher(patterns);
    if (isJson) this.#escapes = new JsonEscapes(spellings.flat(2).join(''));
  }

  open(bytes: Buffer): RangeTest {
    const searcher = this.#searcher;
    if (searcher === undefined) return () => true;
    for (const variant of this.#irregularVariants.values()) if (bytes.includes(variant)) return () => true;
    const hasEscape = this.#escapes?.open(bytes);
    return (start, end) => searcher.test(bytes, start, end) || hasEscape?.(start, end) === true;
  }

  #encode([character = '', ...variants]: readonly string[]): BytePattern {
    const pattern = Array.from(Buffer.from(character), (byte) => [byte]);
    for (const variant of variants) {
      const bytes = Buffer.from(variant);
      if (bytes.length !== pattern.length) this.#irregularVariants.set(variant, bytes);
      else for (const [index, byte] of bytes.entries()) pattern[index]?.push(byte);
    }
    return pattern;
  }
}

export function findLongest(texts: readonly string[]): string {
  return texts.reduce((longest, text) => (text.length > longest.length ? text : longest), '');
}

/** Returns each character of the longest searchable part, followed by its variants. */
function listCharacterVariants({ text, ignoresCase }: SearchedText): readonly (readonly string[])[] {
  let parts = text.split(withoutEncoding);
  if (ignoresCase) parts = parts.flatMap((part) => part.split(withIrregularCase));
  // Identifiers often share a prefix, so the end is more selective.
  const characters = [...findLongest(parts)].slice(-maxCharacters);
  return characters.map((character) => [...new Set(character + (ignoresCase ? listCases(character) : ''))]);
}

/** All characters up to U+FFFF. It is created on first use. */
let alphabet: string | undefined;

function listCases(character: string): string {
  const lower = character.toLowerCase();
  if (character <= '\x7f') return lower + character.toUpperCase() + (variantsOfAscii[lower] ?? '');
  if (!/\p{Cased}/u.test(character)) return '';
  alphabet ??= Array.from({ length: 0x10000 }, (_, code) => String.fromCharCode(code)).join('');
  return alphabet.match(new RegExp(character, 'giu'))?.join('') ?? '';
}
