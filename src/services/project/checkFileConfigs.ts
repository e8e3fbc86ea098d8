/**
 * Checks the Kafka configs in a cluster file against the brokers' definitions. The caller passes the checks,
 * because this layer does not load the brokers' code.
 */
import { englishLocalizer, type Localizer } from '../../base/localizer.ts';
import { getMember, type JsonNode, parseJsonWithComments } from '../../formats/schema/exactJson.ts';
import { problemAt } from '../../formats/schema/jsonRules.ts';
import { readTextFile } from '../run/textFile.ts';
import type { ClusterFile, ConfigValues } from './clusterFile.ts';
import { ClusterFileError, type LoadedClusterFile } from './loadClusterFile.ts';
import { type ClusterFileProblem, formatProblems } from './parseClusterFile.ts';

/** Returns the reason why a config is invalid, or undefined if it is valid. */
type ConfigCheck = (name: string, value: string, l10n: Localizer) => string | undefined;

export interface ConfigChecks {
  readonly broker: ConfigCheck;
  readonly topic: ConfigCheck;
}

interface InvalidConfig {
  /** The JSON path of the config. */
  readonly keys: readonly string[];
  readonly message: string;
}

/** @throws {ClusterFileError} with the line of each invalid config */
export async function checkFileConfigs(
  { path, content }: LoadedClusterFile,
  checks: ConfigChecks,
  l10n: Localizer = englishLocalizer,
): Promise<void> {
  const invalid = findInvalidConfigs(content, checks, l10n);
  if (invalid.length === 0) return;
  const file = await readTextFile(path, undefined, l10n);
  if ('failure' in file) throw new ClusterFileError(path, [], file.failure);
  throw new ClusterFileError(path, locateConfigs(file.text, invalid, l10n));
}

export function findInvalidConfigs(
  content: ClusterFile,
  checks: ConfigChecks,
  l10n: Localizer,
): readonly InvalidConfig[] {
  const findInvalid = (check: ConfigCheck, parent: readonly string[], configs: ConfigValues = {}) =>
    Object.entries(configs).flatMap(([name, value]) => {
      const message = check(name, String(value), l10n);
      return message === undefined ? [] : [{ keys: [...parent, 'configs', name], message }];
    });
  return [
    ...findInvalid(checks.broker, [], content.configs),
    ...Object.entries(content.topics ?? {}).flatMap(([name, { configs }]) =>
      findInvalid(checks.topic, ['topics', name], configs),
    ),
  ];
}

/**
 * Returns a problem for each config. Its range covers the name and the value, because either can be wrong.
 */
export function locateConfigs(
  text: string,
  configs: readonly InvalidConfig[],
  l10n: Localizer,
): readonly ClusterFileProblem[] {
  const { node: root } = parseJsonWithComments(text);
  const problems = configs.flatMap(({ keys, message }) => {
    const parent = keys
      .slice(0, -1)
      .reduce<JsonNode | undefined>((node, key) => node && getMember(node, key), root);
    const member =
      parent?.type === 'object' ? parent.members.find(({ name }) => name.value === keys.at(-1)) : undefined;
    return problemAt({ start: member?.name.start ?? 0, end: member?.value.end ?? 0 }, () => message);
  });
  return formatProblems(text, problems, l10n);
}
