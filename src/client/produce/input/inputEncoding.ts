/** Chooses the encoding of a message file that is not UTF-8, and converts a stream from a given encoding. */
import { createDecoder, decodePieces } from '../../../base/decodeText.ts';
import { guessEncoding } from '../../../base/detectEncoding.ts';
import { encodingNames, type TextEncoding } from '../../../base/textEncoding.ts';
import { truncateText } from '../../../formats/kafkaFile/syntax.ts';
import { FileSyntaxError } from '../../../formats/messages/lineError.ts';

export interface EncodingCandidate {
  readonly encoding: TextEncoding;
  /** A part of the input, as this encoding reads it. */
  readonly example: string;
}

/** The input is not valid in its encoding, or several encodings are likely. */
export class TextEncodingError extends FileSyntaxError {}

export class UnclearEncodingError extends TextEncodingError {
  readonly candidates: readonly EncodingCandidate[];

  constructor(line: number, candidates: readonly EncodingCandidate[]) {
    const list = candidates.map(({ encoding, example }) => `${encodingNames[encoding]} ("${example}")`);
    super(line, 'The encoding is not clear. Add --encoding with the right one: {0}.', list.join(', '));
    this.candidates = candidates;
  }
}

/**
 * Returns `utf8` for damaged UTF-8.
 * @throws {UnclearEncodingError} if the likely encodings give different texts
 */
export function chooseEncoding(blocks: Iterable<Buffer>, line: number): TextEncoding {
  const { encodings, evidence } = guessEncoding(blocks);
  const readings = encodings.map((encoding) => ({
    encoding,
    phrases: [...decodePieces([evidence], encoding)].join('').split('\n'),
  }));
  const differing = readings[0]?.phrases.findIndex((phrase, index) =>
    readings.some(({ phrases }) => phrases[index] !== phrase),
  );
  if (differing === undefined || differing < 0) return encodings[0];
  throw new UnclearEncodingError(
    line,
    readings.map(({ encoding, phrases }) => ({
      encoding,
      example: truncateText(phrases[differing]?.trim() ?? ''),
    })),
  );
}

/**
 * Returns the number of the last line.
 * @throws {TextEncodingError} at the first character that the decoder has replaced
 */
export function checkDecoded(pieces: Iterable<string>, encoding: TextEncoding, firstLine: number): number {
  let line = firstLine;
  for (const piece of pieces) {
    const invalidIndex = piece.indexOf('\uFFFD');
    const valid = invalidIndex < 0 ? piece : piece.slice(0, invalidIndex);
    for (let index = valid.indexOf('\n'); index >= 0; index = valid.indexOf('\n', index + 1)) line++;
    if (invalidIndex >= 0) throw invalidTextError(line, encoding);
  }
  return line;
}

export function invalidTextError(line: number, encoding: TextEncoding): TextEncodingError {
  return new TextEncodingError(line, 'This is not valid {0}.', encodingNames[encoding]);
}

/** @throws {TextEncodingError} */
export async function* convertToUtf8(
  chunks: AsyncIterable<Buffer>,
  encoding: TextEncoding,
): AsyncGenerator<Buffer> {
  if (encoding === 'utf8') return yield* chunks;
  const decoder = createDecoder(encoding);
  let line = 1;
  const toBytes = (text: string): Buffer => {
    // Unlike a legacy encoding, UTF-16 can contain the replacement character.
    if (!encoding.startsWith('utf16')) line = checkDecoded([text], encoding, line);
    return Buffer.from(text);
  };
  for await (const chunk of chunks) yield toBytes(decoder.write(chunk));
  yield toBytes(decoder.end());
}
