/** Finds the PRODUCER blocks of a folder that can serve as test messages for a topic. */
import { LineIndex } from '../../base/lineIndex.ts';
import { parseKafkaFile } from '../../kafkaFile/parse.ts';
import { type ProducerText, planProducerText, toProducerText } from '../../kafkaFile/producerText.ts';
import { findPragma, findProperty, type ProducerBlock } from '../../kafkaFile/syntax.ts';
import { parseTemplate } from '../../kafkaFile/template.ts';
import { parseSchemaOrigin } from '../../schema/origin.ts';
import type { SavedMessage } from './declaredPayload.ts';

interface ReadableFile {
  readonly path: string;
  readText(): string;
}

const maxFiles = 200;
const maxMessages = 20;
/** The Publish form cannot edit a longer text. */
const maxBlockLength = 64 * 1024;

export function findSavedMessages(topic: string, files: readonly ReadableFile[]): readonly SavedMessage[] {
  const messages: SavedMessage[] = [];
  for (const file of files.filter(({ path }) => path.endsWith('.kafka')).slice(0, maxFiles)) {
    const content = file.readText();
    if (!content.includes(topic)) continue;
    const lines = new LineIndex(content);
    for (const { start, end, block } of parseKafkaFile(content).blocks) {
      if (block.kind !== 'producer' || end - start > maxBlockLength) continue;
      if (findProperty(block, 'topic')?.value.text !== topic) continue;
      const text = toProducerText(block);
      if (!isUsable(block, text)) continue;
      const site = { path: file.path, line: lines.positionAt(start + block.keyword.start).line };
      messages.push({ label: block.label.text, site, text: resolveSchemaPaths(text, file.path) });
      if (messages.length === maxMessages) return messages;
    }
  }
  return messages;
}

/** A usable block has one valid message that is not wrong on purpose and needs no variables. */
function isUsable(block: ProducerBlock, text: ProducerText): boolean {
  if (text.value === '' || findPragma(block, 'allow-mismatch') || findPragma(block, 'messages')) return false;
  const calls = [text.key, text.value, ...text.headers.map(({ value }) => value)].flatMap(
    (part) => parseTemplate(part, true).calls,
  );
  return (
    calls.every(({ kind }) => ['function', 'clock', 'literal'].includes(kind)) &&
    'plan' in planProducerText(text)
  );
}

/** A block's schema file is relative to the `.kafka` file, but a sample's is relative to the folder. */
function resolveSchemaPaths(text: ProducerText, path: string): ProducerText {
  const resolve = (schema: string | undefined): string | undefined => {
    if (schema === undefined || parseSchemaOrigin(schema).type === 'subject') return schema;
    return /^(?:[a-z]:)?[\\/]/i.test(schema) ? schema : path.slice(0, path.lastIndexOf('/') + 1) + schema;
  };
  return { ...text, keySchema: resolve(text.keySchema), valueSchema: resolve(text.valueSchema) };
}
