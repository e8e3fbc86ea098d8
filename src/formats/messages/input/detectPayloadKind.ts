/** Detects an input that is one payload, whose line feeds do not separate messages. */
import { isLikelyMessagePack } from '../formats/detection.ts';

export type PayloadKind = 'binary' | 'xml';

const maxExaminedLength = 64 * 1024;
/** Text can contain other control characters: separators as in FIX, ISO 2022 shifts, and a final Ctrl+Z. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern detects control characters.
const binaryCharacter = /[\0\x02-\x08\x10-\x19]|\x1a(?!$)/;
/** Comments, processing instructions, CDATA and document type declarations. The last one may be cut off. */
const nonElements =
  /<!--.*?(?:-->|$)|<\?.*?(?:\?>|$)|<!\[CDATA\[.*?(?:]]>|$)|<!DOCTYPE[^<>[]*(?:\[[^\]]*]?\s*)?>?/gis;
const xmlTag = /<(\/?)([\p{L}_][\p{L}\d_:.-]*)(?=[\s/>])(?:[^<>"']|"[^<"]*"|'[^<']*')*>/gu;

/**
 * @param head the first lines of the input
 * @param sample the decoded `head`, so that UTF-16 and legacy encodings count as text
 */
export function detectPayloadKind(head: Uint8Array, sample: string): PayloadKind | undefined {
  const text = sample.slice(0, maxExaminedLength);
  // A Protobuf message with only a string in field 1 is a line feed, the length and readable text.
  const isProtobufString = head[0] === 0x0a && head[1] === head.length - 2 && head.at(-1) !== 0x0a;
  // Binary data can be valid UTF-16 by chance. It has no byte order mark, and its line feeds do not decode.
  const losesLineFeeds = !sample.includes('\n') && head.subarray(0, -1).includes(0x0a);
  const isFalseUtf16 = losesLineFeeds && head.includes(0) && (head[0] ?? 0) < 0xfe;
  if (isProtobufString || isFalseUtf16 || hasBinaryCharacters(text)) return 'binary';
  // MessagePack with only strings has no control characters.
  if (isLikelyMessagePack(head)) return 'binary';
  // One document per line can have lines that exceed the examined length.
  const [firstLine = '', secondLine = ''] = sample.trimStart().split('\n', 2);
  if (firstLine.length >= maxExaminedLength && secondLine.startsWith(firstLine.slice(0, 3))) return undefined;
  return sample.trim().includes('\n') && checkXml(text.trim()) !== undefined ? 'xml' : undefined;
}

/** A log can have bells and backspaces. Unlike Protobuf, it starts with text and has whole lines. */
function hasBinaryCharacters(text: string): boolean {
  const hasWholeLines = text.endsWith('\n') && text.indexOf('\n') < text.length - 1;
  const isLog = hasWholeLines && !text.startsWith('\n') && !text.startsWith('\b');
  return binaryCharacter.test(isLog ? text.replaceAll('\x07', '').replaceAll('\b', '') : text);
}

/**
 * Returns true if more lines are needed to decide whether a stream is one XML document. An element that ends
 * in the first line starts a list of documents.
 */
export function isOpenXml(start: string): boolean {
  const state = checkXml(start);
  return state === 'open' || (state === 'complete' && start.includes('\n'));
}

/** Returns undefined if the text is neither one document nor its start. */
function checkXml(text: string): 'open' | 'complete' | undefined {
  if (!text.startsWith('<')) return undefined;
  const elements = text.replace(nonElements, '').trim();
  const isDeclared = text.startsWith('<?xml');
  const tags = [...elements.matchAll(xmlTag)];
  const [root] = tags;
  if (root?.index !== 0) return isDeclared || elements === '' ? 'open' : undefined;
  let depth = 0;
  for (const { 0: tag, 1: slash, 2: name, index } of tags) {
    if (name !== root[2]) continue;
    if (slash === '/') depth -= 1;
    else if (!tag.endsWith('/>')) depth += 1;
    if (depth <= 0) return index + tag.length === elements.length ? 'complete' : undefined;
  }
  // After an incomplete document, the next line can start another one.
  if (elements.includes(`\n${root[0]}`)) return undefined;
  // A log line such as "<info> started" has text after its tag.
  return isDeclared || /^\s*(?:<|$)/.test(elements.slice(root[0].length)) ? 'open' : undefined;
}
