/** `.properties`, `.env` and INI files as configuration trees: lines of `key=value`. */
import type { ConfigEntry, ConfigMap, ConfigNode } from './configTree.ts';

/** Java's format: `=`, `:` or a blank between key and value, `\` before what belongs to the next line. */
export function propertiesTree(text: string, start = 0): ConfigMap {
  const entries: ConfigEntry[] = [];
  const line = /^[ \t]*(?![#!\s])((?:\\.|[^\s:=\\])+)[ \t]*[:=]?[ \t]*((?:\\\r?\n|[^\n])*)/gm;
  for (const match of text.matchAll(line)) {
    const [whole, key = '', written = ''] = match;
    const at = start + match.index;
    const value = written.replace(/\\\r?\n[ \t]*/g, (gap) => ' '.repeat(gap.length)).trimEnd();
    entries.push({
      key: key.replace(/\\(.)/g, '$1'),
      keyStart: at + whole.indexOf(key),
      value: { kind: 'text', value, start: at + whole.length - written.length },
    });
  }
  return { kind: 'map', entries };
}

/** The same below `[section]`; a word alone in a line that is indented is one more value of the key above. */
export function iniTree(text: string): ConfigMap {
  const source = text.replace(/\n(?=[ \t]+[^\s=:;#[\]]+[ \t]*\r?$)/gm, ',');
  const headers = [...source.matchAll(/^[ \t]*\[([^\]\n]+)\][ \t]*\r?$/gm)];
  const top = propertiesTree(source.slice(0, headers[0]?.index));
  const sections = headers.map(({ 0: whole, 1: key = '', index }, at): ConfigEntry => {
    const from = index + whole.length;
    const value = propertiesTree(source.slice(from, headers[at + 1]?.index), from);
    return { key, keyStart: index + whole.indexOf(key), value };
  });
  return { kind: 'map', entries: [...top.entries, ...sections] };
}

/** `KEY=value`, `export KEY="value"`; a comment may follow what is not quoted. */
export function environmentTree(text: string): ConfigNode {
  const entries: ConfigEntry[] = [];
  const line =
    /^[ \t]*(?:export[ \t]+)?([A-Za-z_][\w.]*)[ \t]*=[ \t]*("[^"\n]*"|'[^'\n]*'|[^\n#]*(?:(?<=\S)#[^\n#]*)*)/gm;
  for (const match of text.matchAll(line)) {
    const [whole, key = '', written = ''] = match;
    const isQuoted = /^["']/.test(written);
    const start = match.index + whole.length - written.length + (isQuoted ? 1 : 0);
    const value = isQuoted ? written.slice(1, -1) : written.trimEnd();
    entries.push({ key, keyStart: match.index + whole.indexOf(key), value: { kind: 'text', value, start } });
  }
  return { kind: 'map', entries };
}
