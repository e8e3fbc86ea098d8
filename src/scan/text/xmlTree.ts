/**
 * XML as a configuration tree: attributes and children are entries of their element, which is a text if it
 * has neither.
 */
import type { ConfigEntry, ConfigMap, ConfigNode, ConfigText } from './configTree.ts';

/** Comments that are never closed take the rest, so that none is looked for in vain from each beginning. */
const token =
  /<!--(?:[\s\S]*?-->|[\s\S]*)|<[?!][^<>]*>|<(?<end>\/)?(?<tag>[\w:.-]+)(?<attributes>(?![\w:.-])(?:[^<>"']|"[^"<]*"|'[^'<]*')*)>|(?<text>[^<]+)/g;
const attribute = /(?<![\w:.-])([\w:.-]+)\s*=\s*(["'])([^"'<]*)\2/g;

interface Element {
  readonly tag: string;
  readonly start: number;
  readonly entries: ConfigEntry[];
  text?: ConfigText;
}

export function xmlTree(source: string): ConfigMap {
  const root: Element = { tag: '', start: 0, entries: [] };
  const open = [root];
  for (const { groups = {}, 0: whole, index } of source.matchAll(token)) {
    const { end, tag, attributes = '', text } = groups;
    const inside = open.at(-1) ?? root;
    if (text !== undefined && text.trim() !== '') {
      inside.text = { kind: 'text', value: text, start: index };
    } else if (end !== undefined) {
      if (open.length > 1 && inside.tag === tag) close(open);
    } else if (tag !== undefined) {
      const start = index + 1;
      open.push({ tag, start, entries: attributesOf(attributes, start + tag.length) });
      if (whole.endsWith('/>') || open.length > deepest) close(open);
    }
  }
  while (open.length > 1) close(open);
  return { kind: 'map', entries: root.entries };
}

/** Deeper than anybody nests by hand. */
const deepest = 60;

function attributesOf(written: string, start: number): ConfigEntry[] {
  return [...written.matchAll(attribute)].map(({ 0: whole, 1: key = '', 3: value = '', index }) => ({
    key,
    keyStart: start + index,
    value: { kind: 'text', value, start: start + index + whole.length - 1 - value.length },
  }));
}

/** The innermost element becomes an entry of the one around it. */
function close(open: Element[]): void {
  const element = open.pop();
  if (element !== undefined) open.at(-1)?.entries.push(entryOf(element));
}

/**
 * `<topic>a</topic>`; `<property name="topic" value="a"/>` and its like say a key and a value, not a property
 * and a name.
 */
function entryOf({ tag, start, entries, text }: Element): ConfigEntry {
  const textAt = (key: RegExp): ConfigText | undefined => {
    const value: ConfigNode | undefined = entries.find((entry) => key.test(entry.key))?.value;
    return value?.kind === 'text' ? value : undefined;
  };
  const key = textAt(/^(?:name|key)$/);
  const value = textAt(/^value$/) ?? text;
  if (key !== undefined && value !== undefined) return { key: key.value.trim(), keyStart: key.start, value };
  const isText = text !== undefined && entries.length === 0;
  return { key: tag, keyStart: start, value: isText ? text : { kind: 'map', entries } };
}
