/**
 * Reads `.eddy/environments.json`, which defines a set of variables for each cluster. For secrets, the file
 * only contains the names.
 */

import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { lineNumberAt } from '../base/lineIndex.ts';
import type { Localizer } from '../base/localizer.ts';
import { invalidNameMessage } from '../kafkaFile/variables/definitions.ts';
import { isVariableName } from '../kafkaFile/variables/reference.ts';
import {
  getMember,
  type JsonNode,
  type JsonRange,
  parseJsonWithComments,
  printJson,
} from '../schema/exactJson.ts';
import { readTextFile } from './textFile.ts';

export const environmentsPath = '.eddy/environments.json';
/** The set that applies to every cluster. */
const sharedSetName = '$shared';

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

export function parseEnvironments(text: string, path: string, l10n: Localizer): Environments {
  const problems: string[] = [];
  const reportProblem = ({ start }: JsonRange, message: string): [] => {
    problems.push(`${path}:${lineNumberAt(text, start)}: ${message}`);
    return [];
  };
  const objectMembers = (node: JsonNode) =>
    node.type === 'object'
      ? node.members
      : reportProblem(
          node,
          l10n.t('Write an object for each cluster, such as {0}.', '{ "embedded": { "region": "eu" } }'),
        );
  const readVariables = (set: JsonNode) =>
    objectMembers(set).flatMap(({ name, value }): [string, string | null][] => {
      if (!isVariableName(name.value)) {
        return reportProblem(name, l10n.t(invalidNameMessage, name.value));
      }
      if (value.type === 'string') return [[name.value, value.value]];
      if (value.type === 'number' || value.type === 'boolean') return [[name.value, printJson(value)]];
      const secret = getMember(value, 'secret');
      if (secret?.type === 'boolean' && secret.value) return [[name.value, null]];
      return reportProblem(
        value,
        l10n.t('Set "{0}" to a string, a number, a boolean or {1}.', name.value, '{ "secret": true }'),
      );
    });
  const { node, problem } = parseJsonWithComments(text.trim() === '' ? '{}' : text);
  const sets = (problem === undefined ? objectMembers(node) : reportProblem(problem, problem.message))
    .filter(({ name }) => name.value !== '$schema')
    .map(({ name, value }) => [name.value, new Map(readVariables(value))] as const);
  return { path, sets: new Map(sets), problems };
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
