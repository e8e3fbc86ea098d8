/**
 * Parses XML into a configuration tree. Attributes and children become the entries of their element, and an
 * element without either becomes a scalar.
 */
import type { ConfigEntry, ConfigMap, ConfigNode, ConfigText } from './configTree.ts';

/** An unterminated comment consumes the remaining text, which avoids quadratic backtracking. */
const tokenPattern =
  /<!--(?:[\s\S]*?-->|[\s\S]*)|<[?!][^<>]*>|<(?<end>\/)?(?<tag>[\w:.-]+)(?<attributes>(?![\w:.-])(?:[^<>"']|"[^"<]*"|'[^'<]*')*)>|(?<text>[^<]+)/g;
const attribute = /(?<![\w:.-])([\w:.-]+)\s*=\s*(["'])([^"'<]*)\2/g;

interface XmlElement {
  readonly tag: string;
  readonly start: number;
  readonly entries: ConfigEntry[];
  text?: ConfigText;
}

export function parseXmlTree(source: string): ConfigMap {
  const root: XmlElement = { tag: '', start: 0, entries: [] };
  const openElements = [root];
  for (const { groups = {}, 0: matchedText, index } of source.matchAll(tokenPattern)) {
    const { end, tag, attributes = '', text } = groups;
    const parent = openElements.at(-1) ?? root;
    if (text !== undefined && text.trim() !== '') {
      parent.text = { kind: 'text', value: text, start: index };
    } else if (end !== undefined) {
      if (openElements.length > 1 && parent.tag === tag) closeElement(openElements);
    } else if (tag !== undefined) {
      const start = index + 1;
      openElements.push({ tag, start, entries: parseAttributes(attributes, start + tag.length) });
      if (matchedText.endsWith('/>') || openElements.length > maxDepth) closeElement(openElements);
    }
  }
  while (openElements.length > 1) closeElement(openElements);
  return { kind: 'map', entries: root.entries };
}

/** The maximum nesting depth. Handwritten files never reach it. */
const maxDepth = 60;

function parseAttributes(raw: string, start: number): ConfigEntry[] {
  return [...raw.matchAll(attribute)].map(({ 0: matchedText, 1: key = '', 3: value = '', index }) => ({
    key,
    keyStart: start + index,
    value: { kind: 'text', value, start: start + index + matchedText.length - 1 - value.length },
  }));
}

/** Closes the innermost element, and adds it to its parent. */
function closeElement(openElements: XmlElement[]): void {
  const element = openElements.pop();
  if (element !== undefined) openElements.at(-1)?.entries.push(toEntry(element));
}

/**
 * Converts an element such as `<topic>a</topic>`. `<property name="topic" value="a"/>` and similar forms also
 * become the entry `topic: a`.
 */
function toEntry({ tag, start, entries, text }: XmlElement): ConfigEntry {
  const findText = (key: RegExp): ConfigText | undefined => {
    const value: ConfigNode | undefined = entries.find((entry) => key.test(entry.key))?.value;
    return value?.kind === 'text' ? value : undefined;
  };
  const key = findText(/^(?:name|key)$/);
  const value = findText(/^value$/) ?? text;
  if (key !== undefined && value !== undefined) return { key: key.value.trim(), keyStart: key.start, value };
  const isText = text !== undefined && entries.length === 0;
  return { key: tag, keyStart: start, value: isText ? text : { kind: 'map', entries } };
}
