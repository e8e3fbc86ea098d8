/** Finds the PRODUCER blocks of a folder that can serve as test messages for a topic. */

import { addTo } from '../../../base/collections/multimap.ts';
import { isTestPath, keptMessagesPath } from '../../../base/files/projectPaths.ts';
import { LineIndex } from '../../../base/text/lineIndex.ts';
import { findCutValue } from '../../kafkaFile/findCutValue.ts';
import { findMergeConflicts, findOverlappingConflict } from '../../kafkaFile/findMergeConflicts.ts';
import { parseKafkaFile } from '../../kafkaFile/parse.ts';
import { type ProducerText, planProducerText, toProducerText } from '../../kafkaFile/producerText.ts';
import { mapSchemaPaths } from '../../kafkaFile/schemaUses.ts';
import { findPragma, findProperty, type KafkaFile, type PositionedBlock } from '../../kafkaFile/syntax.ts';
import { parseTemplate } from '../../kafkaFile/template.ts';
import { valueProblems } from '../../kafkaFile/valueProblems.ts';
import type { SavedMessage, TopicPayloads } from './declaredPayload.ts';
import { getKeptLabel } from './keptMessage.ts';

export interface ReadableFile {
  readonly path: string;
  readonly keptFolder?: string;
  readText(): string;
}

const maxFiles = 200;
const maxMessages = 20;
/** The Publish form cannot edit a longer text. */
const maxBlockLength = 64 * 1024;
const maxNamedPlaces = 3;

const skipTemplates = {
  variables: 'These PRODUCER blocks are not offered, because they need variables: {0}.',
  errors: 'These PRODUCER blocks are not offered, because they have errors: {0}.',
  merge:
    'Some PRODUCER blocks are not offered. Resolve the merge conflict, or add the missing ### line: {0}.',
  limit: 'These PRODUCER blocks or files are not offered, because they are too large or too many: {0}.',
} as const;

export function findSavedMessages(
  topic: string,
  files: readonly ReadableFile[],
): Pick<TopicPayloads, 'saved' | 'searchNotes'> {
  const saved: SavedMessage[] = [];
  const skipped = new Map<keyof typeof skipTemplates, string[]>();
  const kafkaFiles = files.filter(({ path }) => path.endsWith('.kafka'));
  for (const file of kafkaFiles.slice(0, maxFiles)) {
    const content = file.readText();
    if (!content.includes(topic)) continue;
    const lines = new LineIndex(content);
    const parsed = parseKafkaFile(content);
    const { blocks, damageOffsets } = readIntactBlocks(parsed, topic);
    for (const offset of damageOffsets) addTo(skipped, 'merge', `${file.path}:${lines.lineAt(offset) + 1}`);
    for (const positioned of blocks) {
      const { start, end, block } = positioned;
      if (block.kind !== 'producer' || findProperty(block, 'topic')?.value.text !== topic) continue;
      const text = toProducerText(block);
      // A tombstone, a list or a message that is wrong on purpose is no example, so it needs no note.
      if (text.value === '' || findPragma(block, 'allow-mismatch') || findPragma(block, 'messages')) continue;
      const site = { path: file.path, line: lines.positionAt(start + block.keyword.start).line };
      const label = block.label.text;
      const kind = findKind(file.path, label, topic);
      const error = findCutValue(parsed, positioned) === undefined ? undefined : 'errors';
      const problem =
        saved.length === maxMessages || end - start > maxBlockLength ? 'limit' : (error ?? findProblem(text));
      if (problem !== undefined) addTo(skipped, problem, `${site.path}:${site.line + 1}`);
      else
        saved.push({
          label,
          kind,
          site,
          keptFolder: file.keptFolder,
          text: resolveSchemaPaths(text, file.path),
        });
    }
  }
  for (const { path } of kafkaFiles.slice(maxFiles)) addTo(skipped, 'limit', path);
  const searchNotes = [...skipped].map(([problem, places]) => ({
    template: skipTemplates[problem],
    values: [places.slice(0, maxNamedPlaces).join(', ') + (places.length > maxNamedPlaces ? ', …' : '')],
  }));
  return { saved, searchNotes };
}

/** Skips the blocks that a merge has damaged. In those, the topic can be a part of another block's value. */
function readIntactBlocks(file: KafkaFile, topic: string) {
  const content = file.text;
  const conflicts = findMergeConflicts(content);
  const blocks: PositionedBlock[] = [];
  const damageOffsets = new Set<number>();
  for (const positioned of file.blocks) {
    const { start, end, block } = positioned;
    if (block.kind !== 'producer' || !content.slice(start, end).includes(topic)) continue;
    const conflict = findOverlappingConflict(conflicts, positioned);
    const joined = valueProblems(block).find(({ code }) => code === 'block-not-separated');
    if (conflict !== undefined) damageOffsets.add(conflict.start);
    else if (joined !== undefined) damageOffsets.add(start + joined.start);
    else blocks.push(positioned);
  }
  return { blocks, damageOffsets };
}

function findKind(path: string, label: string, topic: string): SavedMessage['kind'] {
  if (path === keptMessagesPath && label === getKeptLabel(topic)) return 'kept';
  return isTestPath(path) ? 'test' : undefined;
}

function findProblem(text: ProducerText): 'variables' | 'errors' | undefined {
  const calls = [text.key, text.value, ...text.headers.map(({ value }) => value)].flatMap(
    (part) => parseTemplate(part, true).calls,
  );
  if (!calls.every(({ kind }) => ['function', 'clock', 'literal'].includes(kind))) return 'variables';
  return 'plan' in planProducerText(text) ? undefined : 'errors';
}

/** A block's schema file is relative to the `.kafka` file, but a sample's is relative to the folder. */
function resolveSchemaPaths(text: ProducerText, path: string): ProducerText {
  const folder = path.slice(0, path.lastIndexOf('/') + 1);
  return mapSchemaPaths(text, (schema) => (/^(?:[a-z]:)?[\\/]/i.test(schema) ? schema : folder + schema));
}
