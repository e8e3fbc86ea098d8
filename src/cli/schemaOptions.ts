/** The schema sources of `read` and `publish`: command-line options and the team's schema choices file. */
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

/** Reads the schema choices file of this folder or of its nearest ancestor that has one. */
export async function findNearestChoices(folder = process.cwd()): Promise<TopicChoices> {
  if (existsSync(join(folder, choicesPath))) return await readTopicChoices([folder]);
  return dirname(folder) === folder ? noChoices : await findNearestChoices(dirname(folder));
}
