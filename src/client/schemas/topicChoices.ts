/**
 * Reads and updates `.eddy/schemas.json`, in which a team chooses the schemas and formats of each topic.
 * The file may come from an untrusted repository. It therefore contains no code, and can refer only to files
 * inside the folder that contains `.eddy`.
 */

import { readFile, stat } from 'node:fs/promises';
import { join, relative, resolve, sep } from 'node:path';
import { applyEdits, modify } from 'jsonc-parser';
import { englishLocalizer } from '../../base/localizer.ts';
import { decodeText } from '../../base/text/decodeText.ts';
import { lineNumberAt } from '../../base/text/lineIndex.ts';
import { matchesPattern } from '../../base/text/wildcard.ts';
import { dropDuplicateKeys } from '../../formats/schema/dropDuplicateKeys.ts';
import {
  getMember,
  type JsonNode,
  parseJsonWithComments,
  toPlainValue,
} from '../../formats/schema/exactJson.ts';
import { problemAt } from '../../formats/schema/jsonRules.ts';
import type { RequestedSchema } from '../../formats/schema/origin.ts';
import type { SchemaSource } from '../../formats/schema/schema.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import { choiceRule, isFormat, topicChoicesRule } from './topicChoicesRule.ts';

export const choicesPath = '.eddy/schemas.json';

/** Without `file` and `subject`, each message's own schema ID is used. */
export interface SchemaChoiceEntry {
  readonly file?: string;
  /**
   * If `file` is set, this is the subject in which that file is registered. Otherwise, the schema is loaded
   * from this subject.
   */
  readonly subject?: string;
  /** The subject's version. Defaults to the latest. */
  readonly version?: number;
  /** The full name of a Protobuf message. */
  readonly message?: string;
  /**
   * The format of the schema ID prefix before the payload. By default, it is detected. If it is `none` and no
   * schema is set, messages are not decoded.
   */
  readonly frame?: 'none' | 'confluent' | 'glue';
  /** A format such as `long`. `messages/formats/readFormats.ts` lists them. */
  readonly format?: string;
}

/** All paths are absolute. */
export interface SchemaChoice extends SchemaChoiceEntry {
  /** Files outside this folder are never read. */
  readonly root?: string;
  readonly protoPaths?: readonly string[];
  /** An inline schema, which takes the place of a file. */
  readonly source?: SchemaSource;
}

/** The keys, the values, or the headers with one name. */
export type RecordField = RecordSide | `header:${string}`;

export interface TopicChoice extends SchemaChoice {
  /** A topic name, in which `*` matches any characters. */
  readonly topic: string;
  readonly side: RecordField;
}

export interface TopicChoices {
  readonly choices: readonly TopicChoice[];
  /** The absolute paths of the folders to search for `.proto` imports. */
  readonly protoPaths: readonly string[];
  /** The folder that the search in `protoPaths` must not leave. */
  readonly root?: string | undefined;
  /** One message per ignored entry, starting with the file and line. */
  readonly problems: readonly string[];
}

export const noChoices: TopicChoices = { choices: [], protoPaths: [], problems: [] };

/** Returns the topic's exact entry, or else the first matching pattern. */
export function findTopicChoice(
  { choices }: TopicChoices,
  topic: string,
  side: RecordField,
): TopicChoice | undefined {
  const sideChoices = choices.filter((choice) => choice.side === side);
  return (
    sideChoices.find((choice) => choice.topic === topic) ??
    sideChoices.find((choice) => matchesPattern(choice.topic, topic))
  );
}

/** Returns true if the choice comes from `.eddy/schemas.json`, and false if the user made it. */
export function isTeamChoice(choice: SchemaChoice): choice is TopicChoice {
  return 'topic' in choice;
}

/** Returns the user's own choice of a Protobuf message, also if its schema comes from the team's entry. */
export function withChosenMessage(base: SchemaChoice | undefined, message: string): SchemaChoice {
  const { topic: _topic, side: _side, ...choice }: Partial<TopicChoice> = base ?? {};
  return { ...choice, message };
}

/** Merges the choices of these folders in order. The file is optional in each. Never rejects. */
export async function readTopicChoices(roots: readonly string[]): Promise<TopicChoices> {
  const all = await Promise.all(roots.map(readChoicesFile));
  return {
    choices: all.flatMap(({ choices }) => choices),
    protoPaths: all.flatMap(({ protoPaths }) => protoPaths),
    root: all.find(({ protoPaths }) => protoPaths.length > 0)?.root,
    problems: all.flatMap(({ problems }) => problems),
  };
}

/**
 * Reports invalid entries, and returns the others.
 * @param root the folder that contains `.eddy`
 */
export function parseTopicChoices(text: string, root: string): TopicChoices {
  const { node, problem } = parseJsonWithComments(text.trim() === '' ? '{}' : text);
  const allProblems =
    problem === undefined
      ? topicChoicesRule.check(dropDuplicateKeys(node, replaceableKeys), '')
      : problemAt(problem, () => problem.message);
  const problems = allProblems
    .slice(0, maxProblems)
    .map(({ start, message }) => `${choicesPath}:${lineNumberAt(text, start)}: ${message(englishLocalizer)}`);
  const protoPaths = listItems(node, 'protoPaths').flatMap((path) =>
    path.type === 'string' ? [resolve(root, path.value)] : [],
  );
  const choices = listItems(node, 'topics')
    .flatMap(readTopicEntry)
    .map((choice) => ({
      ...choice,
      ...(choice.file && { file: resolve(root, choice.file) }),
      root,
      protoPaths,
    }));
  return { choices, protoPaths, root, problems };
}

/** Returns the file's text with this choice set in the topic's entry. `text` must be valid. Comments stay. */
export function withChoice(text: string, root: string, choice: TopicChoice): string {
  const { topic, side, subject, version, message, frame, format } = choice;
  const file = choice.file && relative(root, choice.file).replaceAll(sep, '/');
  const entry = { file, subject, version, message, frame, format };
  const isShort = Object.values(entry).filter((property) => property !== undefined).length === 1;
  const original = text.trim() === '' ? '{}\n' : text;
  const { node } = parseJsonWithComments(original);
  const names = listItems(node, 'topics').map((item) => getMember(item, 'topic'));
  const found = names.findIndex((name) => name?.type === 'string' && name.value === topic);
  const index = found < 0 ? names.length : found;
  const set = (json: string, path: readonly string[], value: unknown): string =>
    applyEdits(
      json,
      modify(json, ['topics', index, ...path], value, {
        formattingOptions: { insertSpaces: true, tabSize: 2 },
      }),
    );
  const path = side.startsWith('header:') ? ['headers', side.slice('header:'.length)] : [side];
  return set(
    found < 0 ? set(original, [], { topic }) : original,
    path,
    (isShort && (file ?? format)) || entry,
  );
}

/**
 * Converts a schema reference from a `.kafka` file or the command line. Returns undefined if it names no file
 * or subject.
 */
export function originToChoice(origin: RequestedSchema['origin'], folder: string): SchemaChoice | undefined {
  if (origin.type === 'inline') return { source: origin.source };
  if (origin.type !== 'subject') return { file: resolve(folder, origin.path) };
  const { subject, version } = origin;
  return subject === undefined ? undefined : { subject, ...(version !== 'latest' && { version }) };
}

const maxProblems = 10;
/** Only the last duplicate of these keys is read, so the earlier ones are not validated. */
const replaceableKeys = ['topics', 'protoPaths', 'topic'];

async function readChoicesFile(root: string): Promise<TopicChoices> {
  try {
    const path = join(root, choicesPath);
    const decoded = (await stat(path)).isFile() ? decodeText(await readFile(path)) : undefined;
    if (decoded === undefined) throw new Error('Expected a text file.');
    return parseTopicChoices(decoded.text, root);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const isMissing = code === 'ENOENT' || code === 'ENOTDIR';
    return isMissing ? noChoices : { ...noChoices, problems: [`${choicesPath}: ${message}`] };
  }
}

function listItems(file: JsonNode | undefined, key: string): readonly JsonNode[] {
  const list = file && getMember(file, key);
  return list?.type === 'array' ? list.items : [];
}

function readTopicEntry(entry: JsonNode): readonly TopicChoice[] {
  const topic = getMember(entry, 'topic');
  if (entry.type !== 'object' || topic?.type !== 'string') return [];
  return entry.members.flatMap(({ name: { value: side }, value }) => {
    if (side === 'headers') return readHeaderFormats(value, topic.value);
    if (side !== 'key' && side !== 'value') return [];
    const choice = readChoice(value);
    return choice === undefined ? [] : [{ ...choice, topic: topic.value, side }];
  });
}

function readHeaderFormats(node: JsonNode, topic: string): readonly TopicChoice[] {
  if (node.type !== 'object') return [];
  return node.members.flatMap(({ name, value }) =>
    value.type === 'string' && isFormat(value)
      ? [{ topic, side: `header:${name.value}` as const, format: value.value }]
      : [],
  );
}

function readChoice(node: JsonNode): SchemaChoiceEntry | undefined {
  if (choiceRule.check(node, '').length > 0) return undefined;
  if (node.type !== 'string') return toPlainValue(node) as SchemaChoiceEntry;
  return isFormat(node) ? { format: node.value } : { file: node.value };
}
