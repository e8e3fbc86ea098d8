/** How `read` and `publish` are told of schemas: by options, and by the team's file. */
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

/** Of this folder, or the first above it that has some. */
export async function findNearestChoices(folder = process.cwd()): Promise<TopicChoices> {
  if (existsSync(join(folder, choicesPath))) return await readTopicChoices([folder]);
  return dirname(folder) === folder ? noChoices : await findNearestChoices(dirname(folder));
}
