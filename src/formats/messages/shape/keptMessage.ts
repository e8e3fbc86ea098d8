/** Edits the PRODUCER blocks in the text of `test-messages.kafka`. The rest of the text never changes. */
import { LineIndex } from '../../../base/text/lineIndex.ts';
import { parseKafkaFile } from '../../kafkaFile/parse.ts';
import { emptyFormat, type ProducerText, writeProducerText } from '../../kafkaFile/producerText.ts';
import { findProperty, type PositionedBlock } from '../../kafkaFile/syntax.ts';
import type { SavedMessage } from './declaredPayload.ts';
import { readTypeName } from './messageTypes.ts';

export const maxKeptFileBytes = 1_000_000;
/** A short line without templates or JSON objects. */
const readableKey = /^[^{\p{Cc}]{1,40}$/u;

/** Returns the label of the topic's default test message. */
export function getKeptLabel(topic: string): string {
  return `kept-${topic}`;
}

/** Returns the topics in the labels of default messages, by offset. A rename must change them too. */
export function indexKeptTopics(content: string): ReadonlyMap<number, string> {
  const topics = new Map<number, string>();
  for (const { start, block } of parseKafkaFile(content).blocks) {
    const topic = findProperty(block, 'topic')?.value.text ?? '';
    if (block.label.text === getKeptLabel(topic)) topics.set(start + block.label.end - topic.length, topic);
  }
  return topics;
}

/** Includes the blocks that are not offered as test messages, such as those with errors. */
export function listProducerLabels(content: string, topic: string): readonly string[] {
  return parseKafkaFile(content)
    .blocks.filter(
      ({ block }) => block.kind === 'producer' && findProperty(block, 'topic')?.value.text === topic,
    )
    .map(({ block }) => block.label.text);
}

/** Returns the name that the user sees. The default message has a fixed label, which does not describe it. */
export function getDisplayName({ kind, label, text }: SavedMessage): string {
  return kind === 'kept' ? suggestName(text) : label;
}

/** The message becomes the default if the topic has none. */
export function findUnusedLabel(message: ProducerText, usedNames: readonly string[]): string {
  const defaultLabel = getKeptLabel(message.topic);
  if (!usedNames.includes(defaultLabel)) return defaultLabel;
  const name = suggestName(message);
  let label = name;
  for (let count = 2; usedNames.includes(label); count++)
    label = name === defaultLabel ? `${name}-${count}` : `${name} (${count})`;
  return label;
}

function suggestName(message: ProducerText): string {
  const key = message.key.trim();
  const typeName = readTypeName(message);
  const isReadable = readableKey.test(key) && ![emptyFormat, 'string(base64)'].includes(message.keyFormat);
  // Without the prefix, the block would replace its type in the list of message types.
  return isReadable && key !== typeName ? key : `kept-${typeName ?? message.topic}`;
}

export function appendKeptBlock(content: string, message: ProducerText, label: string): string {
  const newline = detectNewline(content);
  const separator = `${newline}###${newline}`;
  const written = writeBlock(message, label, newline) + separator;
  if (content === '') return written;
  // Without a separator, the new block would become a part of the last value.
  const isLastBlockOpen = parseKafkaFile(content).blocks.at(-1)?.end === content.length;
  return content + (isLastBlockOpen ? separator : newline) + written;
}

export function replaceKeptBlock(content: string, line: number, message: ProducerText): string {
  const { start, end, block } = getBlockAt(content, line);
  const written = writeBlock(message, block.label.text, detectNewline(content));
  return content.slice(0, start) + written + content.slice(end);
}

export function renameKeptBlock(content: string, line: number, label: string): string {
  const { start } = getBlockAt(content, line);
  return content.slice(0, start) + content.slice(start).replace(/^[^\r\n]*/, () => `PRODUCER ${label}`);
}

/** Also removes the block's separator, unless that line has a title or the previous block needs it. */
export function removeKeptBlock(content: string, line: number): string {
  const { start, end } = getBlockAt(content, line);
  const before = content.slice(0, start);
  const after = content.slice(end);
  const isAfterSeparator = /(?:^|###)$/.test(before.trimEnd());
  return before + (isAfterSeparator ? after.replace(/^\r?\n###(?:[\r\n]+|$)/, '') : after);
}

function getBlockAt(content: string, line: number): PositionedBlock {
  const lines = new LineIndex(content);
  const found = parseKafkaFile(content).blocks.find(({ start }) => lines.positionAt(start).line === line);
  if (found === undefined) throw new Error(`No block starts at line ${line}`);
  return found;
}

function detectNewline(content: string): string {
  return content.includes('\r\n') ? '\r\n' : '\n';
}

/** Returns the block without its separator. */
function writeBlock(message: ProducerText, label: string, newline: string): string {
  return writeProducerText(message, label).slice(0, -'\n###\n'.length).replaceAll('\n', newline);
}
