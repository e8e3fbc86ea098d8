/**
 * The format-independent configuration tree that `yamlTree.ts`, `jsonTree.ts`, `properties.ts` and the other
 * parsers build.
 */
import { type ConfigObjectInfo, describeConfigMap } from './configObjectInfo.ts';

export type ConfigNode = ConfigMap | ConfigList | ConfigText;

export interface ConfigMap {
  readonly kind: 'map';
  readonly entries: readonly ConfigEntry[];
}

export interface ConfigEntry {
  readonly key: string;
  /** The source offset of the key. */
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
  /** The source offset of the value, after any opening quote. */
  readonly start: number;
  /**
   * Maps offsets in the value to offsets in the source. There is one mapping after each line break or escape
   * sequence.
   */
  readonly offsetMappings?: readonly OffsetMapping[];
}

export interface OffsetMapping {
  /** The offset in the decoded value. */
  readonly from: number;
  /** The corresponding offset in the source. */
  readonly source: number;
}

/** Returns all keys and values of a tree, one per line. Unlike the source text, this contains no comments. */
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

/** Returns true for a key whose value is free text, which may mention anything. */
export function isProseKey(key: string): boolean {
  return /^(?:title|slug|label|headline|subject|summary|description|text|message|body|comment)$/i.test(key);
}

/** Like `flattenToText`, but omits free text. */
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

/** A scalar value with its key path. The items of a list have the path of the list. */
export interface ConfigSetting {
  readonly path: readonly string[];
  readonly text: ConfigText;
  /** Information about the map that contains the value or its list. */
  readonly parent: ConfigObjectInfo | undefined;
}

/** Returns every scalar below the node. Dotted keys are split into their parts. */
export function listSettings(
  node: ConfigNode,
  path: readonly string[] = [],
  parent?: ConfigObjectInfo,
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
