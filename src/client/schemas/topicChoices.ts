/**
 * Reads and updates `.eddy/schemas.json`, in which a team chooses the key and value schemas of each topic.
 * The file may come from an untrusted repository. It therefore contains no code, and can refer only to files
 * inside the folder that contains `.eddy`.
 */

import { readFile, stat } from 'node:fs/promises';
import { join, relative, resolve, sep } from 'node:path';
import { decodeText } from '../../base/decodeText.ts';
import { lineNumberAt } from '../../base/lineIndex.ts';
import { getMember, type JsonNode, parseJson, toPlainValue } from '../../schema/exactJson.ts';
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

export interface TopicChoice extends SchemaChoice {
  /** A topic name, in which `*` matches any characters. */
  readonly topic: string;
  readonly side: RecordSide;
}

export interface TopicChoices {
  readonly choices: readonly TopicChoice[];
  /** The absolute paths of the folders to search for `.proto` imports. */
  readonly protoPaths: readonly string[];
  /** One message per ignored entry, starting with the file and line. */
  readonly problems: readonly string[];
}

export const noChoices: TopicChoices = { choices: [], protoPaths: [], problems: [] };

/** Returns the topic's exact entry, or else the first matching pattern. */
export function findTopicChoice(
  { choices }: TopicChoices,
  topic: string,
  side: RecordSide,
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
  const { node, problem } = parseJson(text.trim() === '' ? '{}' : text);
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
  return { choices, protoPaths, problems };
}

/** Returns the file's text with this choice set in the topic's entry. `text` must be valid. */
export function withChoice(text: string, root: string, choice: TopicChoice): string {
  const { topic, side, subject, version, message, frame } = choice;
  const file = choice.file && relative(root, choice.file).replaceAll(sep, '/');
  const isFileOnly = file !== undefined && (subject ?? message ?? frame) === undefined;
  const entryValue = isFileOnly ? file : { file, subject, version, message, frame };
  const content: { readonly topics?: readonly { readonly topic: string }[] } = JSON.parse(
    text.trim() || '{}',
  );
  const topics = [...(content.topics ?? [])];
  const index = topics.findIndex((entry) => entry.topic === topic);
  topics[index < 0 ? topics.length : index] = { topic, ...topics[index], [side]: entryValue };
  return `${JSON.stringify({ ...content, topics }, null, 2)}\n`;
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
    if (side !== 'key' && side !== 'value') return report(name, `Expected "key" or "value", not "${side}".`);
    return parseChoiceEntry(value, report).map((choice) => ({ ...choice, topic: topic.value, side }));
  });
}

const isText = (node: JsonNode): boolean => node.type === 'string' && node.value !== '';

/** The validator and the expected value of each property. */
const properties = new Map<string, readonly [fits: (node: JsonNode) => boolean, expected: string]>([
  ['file', [isText, 'the path of a schema file']],
  ['subject', [isText, 'the name of a subject']],
  ['version', [(node) => node.type === 'number' && /^[1-9]\d{0,8}$/.test(node.text), 'a number from 1']],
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
  if (node.type === 'string' && node.value !== '') return [{ file: node.value }];
  if (node.type !== 'object') return report(node, 'Expected the path of a schema file, or an object.');
  for (const { name, value } of node.members) {
    const [isValid, expected] = properties.get(name.value) ?? [];
    if (isValid === undefined) {
      return report(name, `Expected one of ${[...properties.keys()].join(', ')}, not "${name.value}".`);
    }
    if (!isValid(value)) return report(value, `"${name.value}" must be ${expected}.`);
  }
  return [toPlainValue(node) as SchemaChoiceEntry];
}

/** Uses substring search, because a regular expression with many wildcards could take exponential time. */
function matchesPattern(pattern: string, topic: string): boolean {
  const [first = '', ...others] = pattern.split('*');
  const last = others.pop();
  if (last === undefined || !topic.startsWith(first)) return false;
  let position = first.length;
  for (const part of others) {
    const partIndex = topic.indexOf(part, position);
    if (partIndex < 0) return false;
    position = partIndex + part.length;
  }
  return topic.slice(position).endsWith(last);
}
