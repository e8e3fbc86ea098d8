/** Finds the topics that `.eddy/schemas.json` assigns a schema or subject to. Patterns are skipped. */
import type { RecogniserInput, RecogniserResult } from '../recogniser.ts';
import { getEntry, getText } from './configTree.ts';
import { parseJsonTree } from './jsonTree.ts';
import { toOccurrence } from './names.ts';

export function findInSchemaChoices({ text }: RecogniserInput): RecogniserResult {
  const topics = getEntry(parseJsonTree(text), 'topics');
  const entries = topics?.kind === 'list' ? topics.items : [];
  return { names: entries.flatMap((entry) => getText(entry, 'topic') ?? []).flatMap(toOccurrence) };
}
