/**
 * Configuration as a tree, whatever it is written in: what `yamlTree.ts`, `jsonTree.ts` and `properties.ts`
 * read.
 */
import { type ConfigMapInfo, describeConfigMap } from './holder.ts';

export type ConfigNode = ConfigMap | ConfigList | ConfigText;

export interface ConfigMap {
  readonly kind: 'map';
  readonly entries: readonly ConfigEntry[];
}

export interface ConfigEntry {
  readonly key: string;
  /** Where the key's text begins. */
  readonly keyStart: number;
  readonly value: ConfigNode;
}

export interface ConfigList {
  readonly kind: 'list';
  readonly items: readonly ConfigNode[];
}

export interface ConfigText {
  readonly kind: 'text';
  readonly value: string;
  /** Where the text begins, behind its quotes. */
  readonly start: number;
  /**
   * For a text over several lines, or with escapes: where what follows each of them begins, in the text and
   * in the source.
   */
  readonly offsetMappings?: readonly OffsetMapping[];
}

export interface OffsetMapping {
  readonly valueOffset: number;
  readonly sourceOffset: number;
}

/** All keys and values, one a line: what a tree says, without its comments. */
export function flattenToText(node: ConfigNode): string {
  switch (node.kind) {
    case 'text':
      return node.value;
    case 'list':
      return node.items.map(flattenToText).join('\n');
    case 'map':
      return node.entries.map(({ key, value }) => `${key}\n${flattenToText(value)}`).join('\n');
  }
}

/** What is said to people, who may speak of anything. */
export function isProseKey(key: string): boolean {
  return /^(?:title|slug|label|headline|subject|summary|description|text|message|body|comment)$/i.test(key);
}

/** The same without what is said to people. */
export function flattenWithoutProse(node: ConfigNode): string {
  switch (node.kind) {
    case 'text':
      return /^\S+(?: \S+){2,}$/.test(node.value) ? '' : node.value;
    case 'list':
      return node.items.map(flattenWithoutProse).join('\n');
    case 'map':
      return node.entries
        .map(({ key, value }) => `${key}\n${isProseKey(key) ? '' : flattenWithoutProse(value)}`)
        .join('\n');
  }
}

export function getEntry(node: ConfigNode | undefined, key: string): ConfigNode | undefined {
  return node?.kind === 'map' ? node.entries.find((entry) => entry.key === key)?.value : undefined;
}

export function getText(node: ConfigNode | undefined, key: string): ConfigText | undefined {
  const value = getEntry(node, key);
  return value?.kind === 'text' ? value : undefined;
}

/** A value at a path of keys; a list's items have the path of the list. */
export interface ConfigSetting {
  readonly path: readonly string[];
  readonly text: ConfigText;
  /** The map that holds it, or that holds its list. */
  readonly parent: ConfigMapInfo | undefined;
}

/** Every text below the node, with dotted keys taken apart. */
export function listSettings(
  node: ConfigNode,
  path: readonly string[] = [],
  parent?: ConfigMapInfo,
): readonly ConfigSetting[] {
  switch (node.kind) {
    case 'text':
      return [{ path, text: node, parent }];
    case 'list':
      return node.items.flatMap((item) => listSettings(item, path, parent));
    case 'map': {
      const extendsParent = /^(?:properties|parameters)$/i.test(path.at(-1) ?? '');
      const mapInfo = describeConfigMap(node, extendsParent ? parent : undefined);
      return node.entries.flatMap(({ key, value }) =>
        listSettings(value, [...path, ...key.split('.')], mapInfo),
      );
    }
  }
}
