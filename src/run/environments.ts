/**
 * Reads `.eddy/environments.json`: a set of variables for each cluster. Of a secret it holds only the name.
 */

import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { lineNumberAt } from '../base/lineIndex.ts';
import type { Localizer } from '../base/localizer.ts';
import { invalidNameMessage } from '../kafkaFile/variables/definitions.ts';
import { isVariableName } from '../kafkaFile/variables/reference.ts';
import { type JsonNode, type JsonPlace, memberOf, parseJson, printJson } from '../schema/exactJson.ts';
import { readTextFile } from './textFile.ts';

export const environmentsPath = '.eddy/environments.json';
/** The set that every cluster has. */
const shared = '$shared';

export interface Environment {
  /** As the file spells it; undefined when it has no set of that name, and only the shared one applies. */
  readonly name: string | undefined;
  readonly values: ReadonlyMap<string, string>;
  readonly secrets: readonly string[];
}

export interface Environments {
  /** undefined when there is no file. */
  readonly path: string | undefined;
  /** By name; null is a secret. */
  readonly sets: ReadonlyMap<string, ReadonlyMap<string, string | null>>;
  /** Each with path and line. */
  readonly problems: readonly string[];
}

/**
 * The nearest file in or above a folder. Never rejects.
 * @param root no file outside it is read
 */
export async function readEnvironments(
  folder: string,
  l10n: Localizer,
  root?: string,
): Promise<Environments> {
  const here = resolve(folder);
  const path = join(here, environmentsPath);
  if (existsSync(path)) {
    const read = await readTextFile(path, root, l10n);
    return 'text' in read
      ? parseEnvironments(read.text, path, l10n)
      : { path, sets: new Map(), problems: [read.failure] };
  }
  return here === root || dirname(here) === here
    ? { path: undefined, sets: new Map(), problems: [] }
    : await readEnvironments(dirname(here), l10n, root);
}

export function parseEnvironments(text: string, path: string, l10n: Localizer): Environments {
  const problems: string[] = [];
  const refuse = ({ start }: JsonPlace, message: string): [] => {
    problems.push(`${path}:${lineNumberAt(text, start)}: ${message}`);
    return [];
  };
  const membersOf = (node: JsonNode) =>
    node.type === 'object'
      ? node.members
      : refuse(
          node,
          l10n.t('Write an object for each cluster, such as {0}.', '{ "embedded": { "region": "eu" } }'),
        );
  const variablesOf = (set: JsonNode) =>
    membersOf(set).flatMap(({ name, value }): [string, string | null][] => {
      if (!isVariableName(name.value)) {
        return refuse(name, l10n.t(invalidNameMessage, name.value));
      }
      if (value.type === 'string') return [[name.value, value.value]];
      if (value.type === 'number' || value.type === 'boolean') return [[name.value, printJson(value)]];
      const secret = memberOf(value, 'secret');
      if (secret?.type === 'boolean' && secret.value) return [[name.value, null]];
      return refuse(
        value,
        l10n.t('Set "{0}" to a string, a number, a boolean or {1}.', name.value, '{ "secret": true }'),
      );
    });
  const { node, problem } = parseJson(text.trim() === '' ? '{}' : text);
  const sets = (problem === undefined ? membersOf(node) : refuse(problem, problem.message))
    .filter(({ name }) => name.value !== '$schema')
    .map(({ name, value }) => [name.value, new Map(variablesOf(value))] as const);
  return { path, sets: new Map(sets), problems };
}

/** The shared set, and over it that of the first of these names that has one. Case does not matter. */
export function environmentOf({ sets }: Environments, ...names: readonly string[]): Environment {
  const [name] = names.flatMap((wanted) =>
    [...sets.keys()].filter((one) => one.toLowerCase() === wanted.toLowerCase()),
  );
  const all = [...new Map([...(sets.get(shared) ?? []), ...(sets.get(name ?? shared) ?? [])])];
  return {
    name,
    values: new Map(all.flatMap(([key, value]) => (value === null ? [] : [[key, value]]))),
    secrets: all.flatMap(([key, value]) => (value === null ? [key] : [])),
  };
}
