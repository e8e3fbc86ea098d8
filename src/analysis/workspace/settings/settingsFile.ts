/**
 * Parses a configuration file into flat documents. Secrets are dropped here, so that no placeholder can copy
 * one into a fact.
 */

import { addTo } from '../../../base/collections/multimap.ts';
import { credentialWord } from '../../../base/settings/credentialNames.ts';
import { parseProperties } from '../../../base/settings/properties.ts';
import {
  flattenSettings,
  relaxKey,
  type SettingChildren,
  toDottedKey,
} from '../../../base/settings/settingKeys.ts';
import { LineIndex } from '../../../base/text/lineIndex.ts';
import type { ConfigEntry, ConfigNode } from '../../scan/text/configTree.ts';
import { parseJsonTree } from '../../scan/text/jsonTree.ts';
import { parseEnvironmentTree, parseIniTree } from '../../scan/text/properties.ts';
import { parseYamlTrees } from '../../scan/text/yamlTree.ts';
import type { SourceLine } from '../model/fact.ts';
import type { Setting, SettingsDocument } from './serviceSettings.ts';

/** Aliases can make a YAML tree much larger than its text. */
const maxNodes = 50_000;
const maxTextLength = 512 * 1024;
const maxKeyLength = 1_000;
const secretKey = new RegExp(`${credentialWord}$`, 'i');
/** The key of a name can end like that of a secret, as in `topics.refresh-token` or `card-authorization`. */
const nameKey =
  /topic|group|destination|(?:(?:reset|forg[eo]t|change|update).?password|[a-z][-_]?(?:authorization|signature))$/i;
const loginKey = /sasl|ssl[._]|jaas|user.info/i;
const secretValue = /:\/\/[^\s/@:]*:[^\s/@]+@|password\s*=|^\{cipher\}|^ENC\(|PRIVATE KEY/i;

export function parseSettingsFile(path: string, text: string): readonly SettingsDocument[] {
  if (text.length > maxTextLength) return [toUnreadable([], { path, line: 0 })];
  const lines = new LineIndex(text);
  let remainingNodes = maxNodes;
  const errorLines: number[] = [];
  const trees = parseTrees(path, text, (offset) => errorLines.push(lines.lineAt(offset)));
  const documents = trees.map((tree) => {
    const document = new Map<string, Setting>();
    const leaves = flattenSettings<ConfigNode>(tree, (node, key) => {
      if (key.length > maxKeyLength) remainingNodes = 0;
      remainingNodes--;
      return remainingNodes < 0 ? [] : listChildren(node);
    });
    for (const [writtenKey, leaf] of leaves) {
      if (leaf.kind !== 'text') continue;
      const key = toDottedKey(writtenKey.replace(/^\[/, ''));
      const source = { path, line: lines.lineAt(leaf.start) };
      document.set(toLookupKey(key), { key, text: hideSecret(key, leaf.value.trim()), source });
    }
    return joinLists(document);
  });
  if (errorLines.length === 0 && remainingNodes >= 0) return documents;
  return [toUnreadable(documents, { path, line: errorLines[0] ?? 0 })];
}

/** Retains the keys, so that a binding or a topic becomes unknown instead of disappearing. */
function toUnreadable(documents: readonly SettingsDocument[], unreadable: SourceLine): SettingsDocument {
  const settings = new Map<string, Setting>();
  for (const document of documents)
    for (const [key, setting] of document) settings.set(key, { ...setting, text: undefined });
  return Object.assign(settings, { unreadable });
}

export function hideSecret(key: string, text: string): string | undefined {
  const isSecret = secretKey.test(key) && (loginKey.test(key) || !nameKey.test(key));
  return isSecret || secretValue.test(text) ? undefined : text;
}

/** Retains the profile prefix of Quarkus, as in `%dev.key`. */
function toLookupKey(key: string): string {
  return (/^%[^.]*\./.exec(key)?.[0] ?? '') + relaxKey(key);
}

function listChildren(node: ConfigNode): SettingChildren<ConfigNode> | undefined {
  if (node.kind === 'text') return undefined;
  if (node.kind === 'list') return [...node.items.entries()];
  return node.entries.map(({ key, value }) => [key, value]);
}

/** Adds each list of scalars under its own key, separated by commas. */
function joinLists(document: Map<string, Setting>): SettingsDocument {
  const listItems = [...document.values()].filter(({ key }) => /\.\d+$/.test(key));
  const lists = Map.groupBy(listItems, ({ key }) => key.replace(/\.\d+$/, ''));
  for (const [key, items] of lists) {
    const texts = items.map(({ text }) => text);
    const text = texts.includes(undefined) ? undefined : hideSecret(key, texts.join(','));
    if (items[0]?.key === `${key}.0`) document.set(toLookupKey(key), { ...items[0], key, text });
  }
  return document;
}

function parseTrees(path: string, text: string, onError: (offset: number) => void): readonly ConfigNode[] {
  if (/\.ya?ml$/.test(path)) return parseYamlTrees(text, { isComplete: true, onError });
  if (path.endsWith('.json')) return [parseJsonTree(text, onError) ?? []].flat();
  if (path.endsWith('.ini')) return [parseIniTree(text)];
  if (!path.endsWith('.properties')) return [parseEnvironmentTree(text)];
  const documents = new Map<number, ConfigEntry[]>();
  for (const { document, key, keyStart, value, valueStart } of parseProperties(text))
    addTo(documents, document, { key, keyStart, value: { kind: 'text', value, start: valueStart } });
  return [...documents.values()].map((entries) => ({ kind: 'map', entries }));
}
