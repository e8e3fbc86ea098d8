/** The PRODUCER block that Keep as Test Message writes. Its file and its name identify it. */
import { parseKafkaFile } from '../../kafkaFile/parse.ts';
import { type ProducerText, writeProducerText } from '../../kafkaFile/producerText.ts';
import { findProperty } from '../../kafkaFile/syntax.ts';

export const maxKeptFileBytes = 1_000_000;

export function getKeptLabel(topic: string): string {
  return `kept-${topic}`;
}

/** Replaces the topic's kept block, or appends one. The rest of the file does not change. */
export function withKeptMessage(content: string, message: ProducerText): string {
  const label = getKeptLabel(message.topic);
  const newline = content.includes('\r\n') ? '\r\n' : '\n';
  // These options belong to one send, and not to the message.
  const text = { ...message, partition: null, timestamp: '', acks: '', every: '' };
  const written = writeProducerText(text, label).replaceAll('\n', newline);
  const separator = `${newline}###${newline}`;
  const { blocks } = parseKafkaFile(content);
  const previous = blocks.find(
    ({ block }) =>
      block.kind === 'producer' &&
      block.label.text === label &&
      findProperty(block, 'topic')?.value.text === message.topic,
  );
  if (previous !== undefined)
    return (
      content.slice(0, previous.start) + written.slice(0, -separator.length) + content.slice(previous.end)
    );
  if (content === '') return written;
  // Without a separator, the new block would become a part of the last value.
  const isLastBlockOpen = blocks.at(-1)?.end === content.length;
  return content + (isLastBlockOpen ? separator : newline) + written;
}
