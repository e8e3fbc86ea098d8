/**
 * Checks the Kafka configs in a cluster file against the brokers' definitions. The caller passes the checks,
 * because this layer does not load the brokers' code.
 */
import { englishLocalizer } from '../base/localizer.ts';
import { readTextFile } from '../run/textFile.ts';
import { getMember, type JsonNode, parseJsonWithComments } from '../schema/exactJson.ts';
import type { ConfigValues } from './clusterFile.ts';
import { problemAt } from './jsonRules.ts';
import { ClusterFileError, type LoadedClusterFile } from './loadClusterFile.ts';
import { addLines } from './parseClusterFile.ts';

/** Returns the reason why a config is invalid, or undefined if it is valid. */
type ConfigCheck = (name: string, value: string) => string | undefined;

/** @throws {ClusterFileError} with the line of each invalid config */
export async function checkFileConfigs(
  { path, content }: LoadedClusterFile,
  checks: { readonly broker: ConfigCheck; readonly topic: ConfigCheck },
): Promise<void> {
  const findInvalid = (check: ConfigCheck, parent: readonly string[], configs: ConfigValues = {}) =>
    Object.entries(configs).flatMap(([name, value]) => {
      const message = check(name, String(value));
      return message === undefined ? [] : [{ keys: [...parent, 'configs', name], message }];
    });
  const invalid = [
    ...findInvalid(checks.broker, [], content.configs),
    ...Object.entries(content.topics ?? {}).flatMap(([name, { configs }]) =>
      findInvalid(checks.topic, ['topics', name], configs),
    ),
  ];
  if (invalid.length === 0) return;
  const file = await readTextFile(path, undefined, englishLocalizer);
  if ('failure' in file) throw new ClusterFileError(path, [], file.failure);
  const { node: root } = parseJsonWithComments(file.text);
  const problems = invalid.flatMap(({ keys, message }) => {
    const node = keys.reduce<JsonNode | undefined>((parent, key) => parent && getMember(parent, key), root);
    return problemAt(node ?? { start: 0, end: 0 }, message);
  });
  throw new ClusterFileError(path, addLines(file.text, problems));
}
