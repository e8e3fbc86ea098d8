/** Finds the setting keys of the topic names in one file. */

import { isTestPath } from '../../../base/files/projectPaths.ts';
import { LineIndex } from '../../../base/text/lineIndex.ts';
import type { NameOccurrence } from '../../scan/recogniserResult.ts';
import { parseBlocks } from '../../scan/text/blockTree.ts';
import { type ConfigNode, listSettings } from '../../scan/text/configTree.ts';
import { parseJsonTree } from '../../scan/text/jsonTree.ts';
import { parseEnvironmentTree, parseIniTree, parsePropertiesTree } from '../../scan/text/properties.ts';
import { getSourceEnd } from '../../scan/text/scalars.ts';
import { parseYamlTrees } from '../../scan/text/yamlTree.ts';
import type { LocatedName } from './locatedName.ts';

/** A setting whose value is a topic name. */
export interface TopicSetting {
  /** The dot-separated key. */
  readonly key: string;
  readonly name: string;
  readonly path: string;
  readonly line: number;
}

/** Returns the settings of a configuration file whose values contain the given names. */
export function findTopicSettings(
  path: string,
  text: string,
  names: readonly NameOccurrence[],
): readonly TopicSetting[] {
  if (names.length === 0 || isTestPath(path)) return [];
  const settings = parseConfigTrees(path, text)
    .flatMap((tree) => listSettings(tree))
    .sort((a, b) => a.text.start - b.text.start);
  const lines = new LineIndex(text);
  let index = 0;
  return names
    .toSorted((a, b) => a.start - b.start)
    .flatMap(({ name, start, end }) => {
      while ((settings[index + 1]?.text.start ?? Number.POSITIVE_INFINITY) <= start) index += 1;
      const setting = settings[index];
      if (setting === undefined || start < setting.text.start || end > getSourceEnd(setting.text)) return [];
      return [{ key: setting.path.join('.'), name, path, line: lines.lineAt(start) }];
    });
}

/**
 * Sets `defaultOf` on each name that is the default of a placeholder, such as `orders` in
 * `${app.topics.orders:orders}`.
 */
export function withSettingKeys(text: string, names: readonly LocatedName[]): readonly LocatedName[] {
  const lines = text.split('\n');
  return names.map((name) => {
    const defaultOf = /\$\{([^{}:]+):[^{}]*$/.exec(lines[name.line]?.slice(0, name.start) ?? '')?.[1]?.trim();
    return defaultOf === undefined ? name : { ...name, defaultOf };
  });
}

export function parseConfigTrees(path: string, text: string): readonly ConfigNode[] {
  if (/\.ya?ml/.test(path)) return parseYamlTrees(text);
  if (/\.json/.test(path)) return [parseJsonTree(text) ?? []].flat();
  if (/\.ini$/.test(path)) return [parseIniTree(text)];
  if (/\.toml$/.test(path)) return [parseBlocks(text)];
  if (/\.properties/.test(path)) return [parsePropertiesTree(text)];
  return /\.env|(?:^|\/)env\.\w+$/.test(path) ? [parseEnvironmentTree(text)] : [];
}
