/** Finds the `.eddy/schemas.json` that applies to a folder. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { choicesPath, noChoices, readTopicChoices, type TopicChoices } from './topicChoices.ts';

/**
 * Reads `.eddy/schemas.json` from this folder, or from the nearest parent folder that has the file.
 * @param root If set, the search ends at this folder.
 */
export async function findNearestChoices(folder = process.cwd(), root?: string): Promise<TopicChoices> {
  if (existsSync(join(folder, choicesPath))) return await readTopicChoices([folder]);
  const isLast = folder === root || dirname(folder) === folder;
  return isLast ? noChoices : await findNearestChoices(dirname(folder), root);
}
