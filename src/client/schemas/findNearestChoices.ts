/** Finds the `.eddy/schemas.json` that applies to a folder. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { choicesPath, noChoices, readTopicChoices, type TopicChoices } from './topicChoices.ts';

/** Reads `.eddy/schemas.json` from this folder, or from the nearest parent folder that has the file. */
export async function findNearestChoices(folder = process.cwd()): Promise<TopicChoices> {
  if (existsSync(join(folder, choicesPath))) return await readTopicChoices([folder]);
  return dirname(folder) === folder ? noChoices : await findNearestChoices(dirname(folder));
}
