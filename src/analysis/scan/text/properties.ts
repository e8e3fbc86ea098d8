/** Parses the `key=value` lines of `.properties`, `.env` and INI files into configuration trees. */
import { parseProperties } from '../../../base/settings/properties.ts';
import type { ConfigEntry, ConfigMap, ConfigNode } from './configTree.ts';

/** Converts a `.properties` file. Trailing whitespace is not part of a name. */
export function parsePropertiesTree(text: string): ConfigMap {
  const entries = parseProperties(text).map(({ key, keyStart, value, valueStart, offsets }): ConfigEntry => {
    const node = { kind: 'text', value: value.trimEnd(), start: valueStart } as const;
    return { key, keyStart, value: offsets === undefined ? node : { ...node, offsetMappings: offsets } };
  });
  return { kind: 'map', entries };
}

/**
 * Parses the lines of one section. INI values have no escapes. Line continuations become spaces, which
 * preserves the offsets.
 */
function parseIniSection(text: string, start = 0): ConfigMap {
  const entries = parseProperties(text).map(({ key, keyStart, valueStart, valueEnd }): ConfigEntry => {
    const value = text
      .slice(valueStart, valueEnd)
      .replace(/\\\r?\n/g, (continuation) => ' '.repeat(continuation.length))
      .trimEnd();
    return { key, keyStart: start + keyStart, value: { kind: 'text', value, start: start + valueStart } };
  });
  return { kind: 'map', entries };
}

/**
 * Parses an INI file with `[section]` headers. A single word on an indented line is another value of the
 * previous key.
 */
export function parseIniTree(text: string): ConfigMap {
  const source = text.replace(/\r?\n(?=[ \t]+[^\s=:;#[\]]+[ \t]*\r?$)/gm, (lineEnd) =>
    ','.padEnd(lineEnd.length),
  );
  const headers = [...source.matchAll(/^[ \t]*\[([^\]\n]+)\][ \t]*\r?$/gm)];
  const topLevelSection = parseIniSection(source.slice(0, headers[0]?.index));
  const sections = headers.map(({ 0: matchedText, 1: key = '', index }, position): ConfigEntry => {
    const bodyStart = index + matchedText.length;
    const value = parseIniSection(source.slice(bodyStart, headers[position + 1]?.index), bodyStart);
    return { key, keyStart: index + matchedText.indexOf(key), value };
  });
  return { kind: 'map', entries: [...topLevelSection.entries, ...sections] };
}

/** Parses `KEY=value` and `export KEY="value"`. An unquoted value may be followed by a comment. */
export function parseEnvironmentTree(text: string): ConfigNode {
  const entries: ConfigEntry[] = [];
  const linePattern =
    /^[ \t]*(?:export[ \t]+)?([A-Za-z_][\w.]*)[ \t]*=[ \t]*("[^"\n]*"|'[^'\n]*'|[^\n#]*(?:(?<=\S)#[^\n#]*)*)/gm;
  for (const match of text.matchAll(linePattern)) {
    const [matchedText, key = '', raw = ''] = match;
    const isQuoted = /^["']/.test(raw);
    const start = match.index + matchedText.length - raw.length + (isQuoted ? 1 : 0);
    const value = isQuoted ? raw.slice(1, -1) : raw.trimEnd();
    entries.push({
      key,
      keyStart: match.index + matchedText.indexOf(key),
      value: { kind: 'text', value, start },
    });
  }
  return { kind: 'map', entries };
}
