/**
 * Reads `.eddy/environments.json`, which defines a set of variables for each cluster. For secrets, the file
 * only contains the names.
 */

import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Localizer } from '../../base/localizer.ts';
import { LineIndex } from '../../base/text/lineIndex.ts';
import { isVariableName } from '../../formats/kafkaFile/variables/reference.ts';
import { type JsonMember, type JsonNode, parseJsonWithComments } from '../../formats/schema/exactJson.ts';
import { problemAt } from '../../formats/schema/jsonRules.ts';
import { environmentsRule, readVariableValue, sharedSetName } from './environmentsRule.ts';
import { readTextFile } from './textFile.ts';

export const environmentsPath = '.eddy/environments.json';

export interface Environment {
  /**
   * The name as written in the file. Undefined if no set matches, in which case only the shared set applies.
   */
  readonly name: string | undefined;
  readonly values: ReadonlyMap<string, string>;
  readonly secrets: readonly string[];
}

export interface Environments {
  /** Undefined if there is no file. */
  readonly path: string | undefined;
  /** The variable sets by name. A null value marks a secret. */
  readonly sets: ReadonlyMap<string, ReadonlyMap<string, string | null>>;
  /** Error messages, each with a path and line number. */
  readonly problems: readonly string[];
}

/**
 * Reads the nearest file in or above a folder. Never rejects.
 * @param root If set, files outside of this folder are not read.
 */
export async function readEnvironments(
  folder: string,
  l10n: Localizer,
  root?: string,
): Promise<Environments> {
  const directory = resolve(folder);
  const path = join(directory, environmentsPath);
  if (existsSync(path)) {
    const file = await readTextFile(path, root, l10n);
    return 'text' in file
      ? parseEnvironments(file.text, path, l10n)
      : { path, sets: new Map(), problems: [file.failure] };
  }
  return directory === root || dirname(directory) === directory
    ? { path: undefined, sets: new Map(), problems: [] }
    : await readEnvironments(dirname(directory), l10n, root);
}

/** Reports invalid variables, and returns the others. */
export function parseEnvironments(text: string, path: string, l10n: Localizer): Environments {
  const { node, problem } = parseJsonWithComments(text.trim() === '' ? '{}' : text);
  const problems =
    problem === undefined ? environmentsRule.check(node, '') : problemAt(problem, () => problem.message);
  const sets = listMembers(node)
    .filter(({ name }) => name.value !== '$schema')
    .map(({ name, value }) => [name.value, readVariables(value)] as const);
  const lines = new LineIndex(text);
  return {
    path,
    sets: new Map(sets),
    problems: problems.map(({ start, message }) => `${path}:${lines.lineAt(start) + 1}: ${message(l10n)}`),
  };
}

function readVariables(set: JsonNode): ReadonlyMap<string, string | null> {
  const variables = new Map<string, string | null>();
  for (const { name, value } of listMembers(set)) {
    const text = readVariableValue(value);
    if (text !== undefined && isVariableName(name.value)) variables.set(name.value, text);
  }
  return variables;
}

function listMembers(node: JsonNode | undefined): readonly JsonMember[] {
  return node?.type === 'object' ? node.members : [];
}

/**
 * Returns the shared set merged with the set of the first matching name, which takes precedence. Names are
 * case-insensitive.
 */
export function selectEnvironment({ sets }: Environments, ...names: readonly string[]): Environment {
  const [name] = names.flatMap((requested) =>
    [...sets.keys()].filter((setName) => setName.toLowerCase() === requested.toLowerCase()),
  );
  const mergedVariables = [
    ...new Map([...(sets.get(sharedSetName) ?? []), ...(sets.get(name ?? sharedSetName) ?? [])]),
  ];
  return {
    name,
    values: new Map(mergedVariables.flatMap(([key, value]) => (value === null ? [] : [[key, value]]))),
    secrets: mergedVariables.flatMap(([key, value]) => (value === null ? [key] : [])),
  };
}
