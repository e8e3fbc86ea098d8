/**
 * Reads and updates `.eddy/schemas.json`, in which a team chooses the schemas and formats of each topic.
 * The file may come from an untrusted repository. It therefore contains no code, and can refer only to files
 * inside the folder that contains `.eddy`.
 */

import { readFile, stat } from 'node:fs/promises';
import { join, relative, resolve, sep } from 'node:path';
import { applyEdits, modify } from 'jsonc-parser';
import { decodeText } from '../../base/decodeText.ts';
import { lineNumberAt } from '../../base/lineIndex.ts';
import { matchesPattern } from '../../base/wildcard.ts';
import { parseReadFormat, readFormatNames } from '../../messages/formats/readFormats.ts';
import { getMember, type JsonNode, parseJsonWithComments, toPlainValue } from '../../schema/exactJson.ts';
import type { SchemaOrigin } from '../../schema/origin.ts';
import type { RecordSide } from '../../schema/wire.ts';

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

/** @param root the folder that contains `.eddy` */
export function parseTopicChoices(text: string, root: string): TopicChoices {
  const problems: string[] = [];
  const report: ReportProblem = ({ start }, message) => {
    if (problems.length < maxProblems) {
      problems.push(`${choicesPath}:${lineNumberAt(text, start)}: ${message}`);
    }
    return [];
  };
  const { node, problem } = parseJsonWithComments(text.trim() === '' ? '{}' : text);
  if (problem !== undefined) report(problem, problem.message);
  else if (node.type !== 'object') report(node, 'Expected an object with "topics".');
  const readList = (name: string): readonly JsonNode[] => {
    const list = node && getMember(node, name);
    if (list === undefined) return [];
    return list.type === 'array' ? list.items : report(list, `"${name}" must be a list.`);
  };
  const protoPaths = readList('protoPaths').flatMap((path) =>
    path.type === 'string' ? [resolve(root, path.value)] : report(path, 'Expected the path of a folder.'),
  );
  const choices = readList('topics')
    .flatMap((entry) => parseTopicEntry(entry, report))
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
  const topics = node && getMember(node, 'topics');
  const names = (topics?.type === 'array' ? topics.items : []).map((item) => getMember(item, 'topic'));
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
export function originToChoice(origin: SchemaOrigin, folder: string): SchemaChoice | undefined {
  if (origin.type !== 'subject') return { file: resolve(folder, origin.path) };
  const { subject, version } = origin;
  return subject === undefined ? undefined : { subject, ...(version !== 'latest' && { version }) };
}

const maxProblems = 10;

type ReportProblem = (node: { readonly start: number }, message: string) => never[];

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

function parseTopicEntry(entry: JsonNode, report: ReportProblem): readonly TopicChoice[] {
  const topic = getMember(entry, 'topic');
  if (entry.type !== 'object' || topic?.type !== 'string') {
    return report(entry, 'Expected an object with a "topic".');
  }
  return entry.members.flatMap(({ name, value }) => {
    const side = name.value;
    if (side === 'topic') return [];
    if (side === 'headers') return parseHeaderFormats(value, topic.value, report);
    if (side !== 'key' && side !== 'value')
      return report(name, `Expected "key", "value" or "headers", not "${side}".`);
    return parseChoiceEntry(value, report).map((choice) => ({ ...choice, topic: topic.value, side }));
  });
}

function parseHeaderFormats(node: JsonNode, topic: string, report: ReportProblem): readonly TopicChoice[] {
  if (node.type !== 'object') return report(node, 'Expected an object with a format for each header name.');
  return node.members.flatMap(({ name, value }) =>
    value.type === 'string' && isFormat(value)
      ? [{ topic, side: `header:${name.value}` as const, format: value.value }]
      : report(value, `"${name.value}" must be ${expectedFormat}.`),
  );
}

const expectedFormat = `one of these formats: ${readFormatNames.join(', ')}`;
/** A schema file belongs in `file`, where its path is checked. */
const isFormat = (node: JsonNode): boolean =>
  node.type === 'string' &&
  'value' in parseReadFormat(node.value) &&
  !/(?:avro|protobuf|schema)\s*\(/.test(node.value);
const isText = (node: JsonNode): boolean => node.type === 'string' && node.value !== '';

/** The validator and the expected value of each property. */
const properties = new Map<string, readonly [fits: (node: JsonNode) => boolean, expected: string]>([
  ['file', [isText, 'the path of a schema file']],
  ['subject', [isText, 'the name of a subject']],
  ['version', [(node) => node.type === 'number' && /^[1-9]\d{0,8}$/.test(node.text), 'a number from 1']],
  ['format', [isFormat, expectedFormat]],
  ['message', [isText, 'the full name of a message']],
  [
    'frame',
    [
      (node) => node.type === 'string' && /^(none|confluent|glue)$/.test(node.value),
      'none, confluent, or glue',
    ],
  ],
]);

function parseChoiceEntry(node: JsonNode, report: ReportProblem): readonly SchemaChoiceEntry[] {
  if (node.type === 'string' && node.value !== '')
    return [isFormat(node) ? { format: node.value } : { file: node.value }];
  if (node.type !== 'object')
    return report(node, 'Expected a format, the path of a schema file, or an object.');
  for (const { name, value } of node.members) {
    const [isValid, expected] = properties.get(name.value) ?? [];
    if (isValid === undefined) {
      return report(name, `Expected one of ${[...properties.keys()].join(', ')}, not "${name.value}".`);
    }
    if (!isValid(value)) return report(value, `"${name.value}" must be ${expected}.`);
  }
  return [toPlainValue(node) as SchemaChoiceEntry];
}
