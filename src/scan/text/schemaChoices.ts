/** The topics that `.eddy/schemas.json` gives a schema or subject. Patterns are no names. */
import type { RecogniserInput, RecogniserResult } from '../recogniser.ts';
import { entryOf, textOf } from './configTree.ts';
import { jsonTree } from './jsonTree.ts';
import { nameAt } from './names.ts';

export function findInSchemaChoices({ text }: RecogniserInput): RecogniserResult {
  const topics = entryOf(jsonTree(text), 'topics');
  const entries = topics?.kind === 'list' ? topics.items : [];
  return { names: entries.flatMap((entry) => textOf(entry, 'topic') ?? []).flatMap(nameAt) };
}
