/**
 * Finds the topic names in `.eddy/schemas.json`, which assigns schemas and subjects to topics. Topic patterns
 * are skipped.
 */
import type { RecogniserInput } from '../recogniserInput.ts';
import type { RecogniserResult } from '../recogniserResult.ts';
import { getEntry, getText } from './configTree.ts';
import { parseJsonTree } from './jsonTree.ts';
import { toOccurrence } from './names.ts';

export function findInSchemaChoices({ text }: RecogniserInput): RecogniserResult {
  const topics = getEntry(parseJsonTree(text), 'topics');
  const entries = topics?.kind === 'list' ? topics.items : [];
  return { names: entries.flatMap((entry) => getText(entry, 'topic') ?? []).flatMap(toOccurrence) };
}
