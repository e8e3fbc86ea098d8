/**
 * Programs that say a topic by the key of a setting, `${app.topics.orders}`, and the configuration that says its name. A key holds
 * within a service: two services may well have the same key and other topics.
 */
import { Services } from '../naming/services.ts';
import { settingMark } from '../naming/source/code/findNames.ts';
import type { Occurrence } from '../naming/source/recogniser.ts';
import { type ConfigNode, settingsOf } from '../naming/source/text/configTree.ts';
import { jsonTree } from '../naming/source/text/jsonTree.ts';
import { environmentTree, propertiesTree } from '../naming/source/text/properties.ts';
import { relaxed } from '../naming/source/text/settings.ts';
import { yamlTrees } from '../naming/source/text/yamlTree.ts';
import { isTest } from '../naming/topicMap.ts';
import type { FoundInFile } from './namesInFile.ts';
import { lineFinder, type PlacedName, type PlacedUse, placedNames, placedUses } from './placedName.ts';

/** A topic's name as the value of a setting. */
export interface TopicSetting {
  /** As `relaxed` has it. */
  readonly key: string;
  readonly name: string;
  readonly path: string;
  readonly line: number;
}

/** What a file says by line and column, before settings are looked up. */
export interface Placed {
  readonly names: readonly PlacedName[];
  readonly uses: readonly PlacedUse[];
  readonly settings: readonly TopicSetting[];
}

/** @param keys those that programs of the folder have for topics */
export function placedIn(
  path: string,
  text: string,
  { names, uses, topicProperties = [] }: FoundInFile,
  keys: ReadonlySet<string>,
): Placed {
  const placed = placedNames(text, names);
  if (uses !== undefined) {
    const defaults = topicProperties.length === 0 ? placed : withKeys(text, placed);
    return { names: defaults, uses: placedUses(path, text, uses), settings: [] };
  }
  const settings = topicSettings(path, text, names, keys);
  const lineAt = lineFinder(text);
  const usedByPrograms = new Set(settings.map(({ name, line }) => `${line} ${name}`));
  // A setting without a direction of its own gets it from the programs that use the setting.
  const ownUses = names
    .filter(({ mention }) => mention !== true)
    .map(({ name, start, role }) => ({ name, line: lineAt(start), path, role }))
    .filter(({ name, line, role }) => role !== undefined || !usedByPrograms.has(`${line} ${name}`));
  return { names: placed, uses: ownUses, settings };
}

/** The settings of a folder that are topics' names, for the programs that use them. */
export class Settings {
  readonly #byKey = new Map<string, TopicSetting[]>();
  readonly #services: Services;

  /** @param projects folders with a build file, relative with `/` */
  constructor(settings: readonly TopicSetting[], projects: readonly string[]) {
    for (const setting of settings) {
      const same = this.#byKey.get(setting.key) ?? [];
      this.#byKey.set(setting.key, [...same, setting]);
    }
    this.#services = new Services(['', ...projects.filter((one) => one !== '.').map((one) => `/${one}`)]);
  }

  /** The uses by their topics' names; '' where no setting has one, or several others say it differently. */
  named(uses: readonly PlacedUse[]): readonly PlacedUse[] {
    return uses.flatMap(({ name, role, path, line }) => {
      const use = { name, role, path, line };
      if (!use.name.startsWith(settingMark)) return [use];
      const { own, others } = this.#of(use.name.slice(settingMark.length), use.path);
      const names = new Set((own.length > 0 ? own : others).map(({ name }) => name));
      const isKnown = own.length > 0 || names.size === 1;
      return isKnown ? [...names].map((name) => ({ ...use, name })) : [{ ...use, name: '' }];
    });
  }

  /** The names, with those that the service's own configuration has in place of a default. */
  compared(path: string, names: readonly PlacedName[]): readonly PlacedName[] {
    return names.map((name) => {
      if (name.defaultOf === undefined) return name;
      const { own } = this.#of(name.defaultOf, path);
      const [other] = own;
      const isSame = other === undefined || own.some((setting) => setting.name === name.name);
      return isSame ? name : { ...name, configured: { name: other.name, path: other.path } };
    });
  }

  #of(key: string, path: string): Readonly<Record<'own' | 'others', readonly TopicSetting[]>> {
    const same = this.#byKey.get(relaxed(key)) ?? [];
    const service = this.#services.of(`/${path}`);
    const isOwn = (setting: TopicSetting) => this.#services.of(`/${setting.path}`) === service;
    return { own: same.filter(isOwn), others: same.filter((setting) => !isOwn(setting)) };
  }
}

/** The settings of a configuration, among its names, whose keys programs use. */
function topicSettings(
  path: string,
  text: string,
  names: readonly Occurrence[],
  keys: ReadonlySet<string>,
): readonly TopicSetting[] {
  if (names.length === 0 || keys.size === 0 || isTest(path)) return [];
  const wanted = new Set([...keys].map(relaxed));
  const trees = treesOf(path, text);
  const lineAt = lineFinder(text);
  return trees
    .flatMap((tree) => settingsOf(tree))
    .flatMap(({ path: keysAbove, text: { start, value } }) => {
      // A variable of the environment is the same wherever it is set.
      const key = [keysAbove.join('.'), keysAbove.at(-1) ?? ''].map(relaxed).find((one) => wanted.has(one));
      if (key === undefined) return [];
      return names
        .filter((name) => name.start >= start && name.end <= start + value.length)
        .map((name) => ({ key, name: name.name, path, line: lineAt(name.start) }));
    });
}

function treesOf(path: string, text: string): readonly ConfigNode[] {
  if (/\.ya?ml/.test(path)) return yamlTrees(text);
  if (/\.json/.test(path)) return [jsonTree(text) ?? []].flat();
  if (/\.properties/.test(path)) return [propertiesTree(text)];
  return /\.env/.test(path) ? [environmentTree(text)] : [];
}

/** Defaults with their keys: `orders` in `${app.topics.orders:orders}`. */
function withKeys(text: string, names: readonly PlacedName[]): readonly PlacedName[] {
  const lines = text.split('\n');
  return names.map((name) => {
    const defaultOf = /\$\{([^{}:]+):[^{}]*$/.exec(lines[name.line]?.slice(0, name.start) ?? '')?.[1]?.trim();
    return defaultOf === undefined ? name : { ...name, defaultOf };
  });
}
