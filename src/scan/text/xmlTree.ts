/**
 * XML as a configuration tree: attributes and children are entries of their element, which is a text if it
 * has neither.
 */
import type { ConfigEntry, ConfigMap, ConfigNode, ConfigText } from './configTree.ts';

/** Comments that are never closed take the rest, so that none is looked for in vain from each beginning. */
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

/** Deeper than anybody nests by hand. */
const maxDepth = 60;

function parseAttributes(raw: string, start: number): ConfigEntry[] {
  return [...raw.matchAll(attribute)].map(({ 0: matchedText, 1: key = '', 3: value = '', index }) => ({
    key,
    keyStart: start + index,
    value: { kind: 'text', value, start: start + index + matchedText.length - 1 - value.length },
  }));
}

/** The innermost element becomes an entry of the one around it. */
function closeElement(openElements: XmlElement[]): void {
  const element = openElements.pop();
  if (element !== undefined) openElements.at(-1)?.entries.push(toEntry(element));
}

/**
 * `<topic>a</topic>`; `<property name="topic" value="a"/>` and its like say a key and a value, not a property
 * and a name.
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
