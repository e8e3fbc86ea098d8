/** Decides whether the line feeds of an input separate messages, or are part of one value. */
import { isUtf8 } from 'node:buffer';
import { trimPartialCharacter } from '../../../formats/messages/bytes.ts';
import { isLikelyMessagePack } from '../../../formats/messages/formats/detection.ts';
import { readRawFields } from '../../../formats/messages/formats/rawProtobuf.ts';
import { formatOfName } from '../../../formats/messages/input/inputFormat.ts';
import { checkXml } from '../../../formats/messages/input/xmlDocument.ts';
import { FileSyntaxError } from '../../../formats/messages/lineError.ts';
import type { Remedy } from '../../../formats/messages/remedy.ts';
import type { InputBytes } from './inputBytes.ts';
import { rejectUtf16 } from './inputEncoding.ts';

export const linesRemedy: Remedy = {
  option: 'format',
  value: 'text',
  goal: 'To send each line unchanged, {0}.',
};
export const lineOrWholeRemedies: readonly Remedy[] = [
  { option: 'format', value: 'whole', goal: 'To send it as one message, {0}.' },
  linesRemedy,
];

const lineFeed = 0x0a;
/** Text can contain other control characters: the separators of FIX, colours, a bell, and a final Ctrl+Z. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern detects control characters.
const binaryCharacter = /^\n*[\x07\x08]|[\0\x02-\x06\x10-\x19]|\x1a(?!$)/;

/** The only test for binary data in an input. It accepts text in a legacy encoding. */
export function isBinary(bytes: Buffer): boolean {
  return binaryCharacter.test(bytes.toString('latin1'));
}

/**
 * Reads the whole input only if its first line can start one value.
 * @param fileName undefined for a stream, whose later lines may not have arrived
 * @throws {FileSyntaxError} if the input can be both, or is UTF-16 without a byte order mark
 */
export async function isOneValue(
  input: InputBytes,
  firstLine: string,
  fileName: string | undefined,
): Promise<boolean> {
  if (checkXml(firstLine) === 'open' && (await input.hasSecondLine())) {
    if (checkXml((await input.peekAll()).toString().trim()) === 'complete') return true;
    throw ambiguousValueError(1);
  }
  if (formatOfName(fileName ?? '') === 'text' || !(await mayStartBinaryValue(input))) return false;
  const bytes = await input.peekAll();
  // Each null of Avro resembles one character of UTF-16, so only a run of letters counts.
  rejectUtf16(bytes, /[\n -\u06ff]{3}/);
  // MessagePack and Protobuf with only strings have no control characters.
  if (isLikelyMessagePack(bytes) || (bytes[0] === lineFeed && readRawFields(bytes) !== undefined))
    return true;
  if (!isBinary(bytes)) return false;
  const start = bytes.findIndex((byte) => byte !== lineFeed);
  const hasLines = (bytes[start] ?? 0) >= 0x20 && bytes.subarray(start, -1).includes(lineFeed);
  if (hasLines && (bytes.at(-1) === lineFeed || isUtf8(bytes))) throw ambiguousValueError(1);
  return true;
}

export function ambiguousValueError(line: number): FileSyntaxError {
  const template = 'The input can be lines of text, or one value such as binary data or XML.';
  return new FileSyntaxError(line, template).withRemedies('ambiguousInput', ...lineOrWholeRemedies);
}

async function mayStartBinaryValue(input: InputBytes): Promise<boolean> {
  const start = await input.peek((await input.peekLine()).end);
  const [first = 0, second = 0] = start;
  if (isBinary(start)) return true;
  // The maps and arrays of MessagePack start with these bytes, and so does PNG.
  if (first !== lineFeed) return /[\x80-\x9f\xdc-\xdf]/.test(String.fromCharCode(first)) && !isUtf8(start);
  // Protobuf's field 1 is a line feed, a length and a text. The tag and the length of another field follow.
  const sizeBytes = second + 4;
  const field = await input.peek(sizeBytes);
  return field.length < sizeBytes || isBinary(field) || !isUtf8(trimPartialCharacter(field));
}
