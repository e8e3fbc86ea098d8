/**
 * The two ways to select schemas for `read` and `publish`: command-line options, and the file
 * `.eddy/schemas.json`.
 */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  choicesPath,
  noChoices,
  readTopicChoices,
  type TopicChoices,
} from '../client/schemas/topicChoices.ts';

export const schemaOptions = {
  'key-schema': { type: 'string' },
  'key-message': { type: 'string' },
  'value-schema': { type: 'string' },
  'value-message': { type: 'string' },
} as const;

/** Reads `.eddy/schemas.json` from this folder, or from the nearest parent folder that has the file. */
export async function findNearestChoices(folder = process.cwd()): Promise<TopicChoices> {
  if (existsSync(join(folder, choicesPath))) return await readTopicChoices([folder]);
  return dirname(folder) === folder ? noChoices : await findNearestChoices(dirname(folder));
}
