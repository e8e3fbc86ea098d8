/**
 * YAML as configuration trees, one for a document. Holes of templates (`{{ … }}`) do not break what is around
 * them.
 */
import { isAlias, isMap, isScalar, isSeq, type Node, type Pair, parseAllDocuments, Scalar } from 'yaml';
import type { ConfigEntry, ConfigNode, Line } from './configTree.ts';
import { type TextStyle, writtenText } from './writtenText.ts';

/** Deeper than anybody nests by hand, and aliases that stand for each other end here. */
const deepest = 60;

/** Only aliases of short scalars are resolved. Others could make the tree much larger than the text. */
const maxAliasLength = 300;

export function yamlTrees(text: string): readonly ConfigNode[] {
  const source = withoutHoles(text);
  const documents = parseAllDocuments(source, { logLevel: 'silent', uniqueKeys: false, strict: false });
  if (!Array.isArray(documents)) return [];
  return documents.flatMap((document) => {
    const anchored = new Map<string, ConfigNode>();
    const read = (node: Node | null | undefined, depth: number): ConfigNode | undefined => {
      if (node === null || node === undefined || depth > deepest) return undefined;
      if (isAlias(node)) return anchored.get(node.source);
      if (isScalar(node)) {
        const value = scalar(node, source);
        if (node.anchor !== undefined && value?.kind === 'text' && value.value.length <= maxAliasLength)
          anchored.set(node.anchor, value);
        return value;
      }
      if (isSeq(node)) {
        const items = node.items.map((item) => read(item as Node, depth + 1));
        return { kind: 'list', items: items.filter((item) => item !== undefined) };
      }
      if (!isMap(node)) return undefined;
      return {
        kind: 'map',
        entries: node.items.flatMap((pair) => entry(pair, (value) => read(value, depth + 1))),
      };
    };
    const root = read(document.contents as Node | null, 0);
    return root === undefined ? [] : [root];
  });
}

function entry(
  { key, value }: Pair,
  read: (node: Node | null) => ConfigNode | undefined,
): readonly ConfigEntry[] {
  if (!isScalar(key)) return [];
  const node = read(value as Node | null);
  const at = startOf(key);
  return node === undefined ? [] : [{ key: String(key.value), keyStart: at, value: node }];
}

function scalar(node: Scalar, source: string): ConfigNode | undefined {
  const [from, to] = node.range ?? [0, 0];
  if (node.value === null) return undefined;
  if (node.type === Scalar.BLOCK_LITERAL || node.type === Scalar.BLOCK_FOLDED) {
    return block(source, from, to, node.type === Scalar.BLOCK_FOLDED);
  }
  const style = styleOf(node);
  return style === 'plain'
    ? writtenText(source.slice(from, to), from, style)
    : writtenText(source.slice(from + 1, to - 1), from + 1, style);
}

function styleOf({ type }: Scalar): TextStyle {
  if (type === Scalar.QUOTE_DOUBLE) return 'double';
  return type === Scalar.QUOTE_SINGLE ? 'single' : 'plain';
}

function startOf(node: Scalar): number {
  return (node.range?.[0] ?? 0) + (styleOf(node) === 'plain' ? 0 : 1);
}

/** The lines of a block without their indentation; folded ones are one line, as in YAML. */
function block(source: string, from: number, to: number, isFolded: boolean): ConfigNode {
  const first = source.indexOf('\n', from) + 1;
  const raw = first === 0 || first > to ? [] : source.slice(first, to).split('\n');
  const indent = indentOf(raw);
  const lines: Line[] = [];
  let value = '';
  let at = first;
  for (const line of raw) {
    const cut = Math.min(indent, line.length);
    lines.push({ from: value.length, source: at + cut });
    // Folded, a comment would swallow the rest of a script. Its author means it to end with the line.
    const isJoined = isFolded && !/^\s*#/.test(line);
    value += `${line.slice(cut).replace(/\r$/, ' ')}${isJoined ? ' ' : '\n'}`;
    at += line.length + 1;
  }
  return { kind: 'text', value, start: first + indent, lines };
}

/** What all lines that say something are indented by; 0 when none does. */
function indentOf(lines: readonly string[]): number {
  let least = Number.POSITIVE_INFINITY;
  for (const line of lines) {
    if (line.trim() !== '') least = Math.min(least, line.length - line.trimStart().length);
  }
  return Number.isFinite(least) ? least : 0;
}

/**
 * Helm's and Jinja's actions become blanks or marks of the same length, so that offsets stay and no value is
 * a name.
 */
function withoutHoles(text: string): string {
  if (!/\{[{%]/.test(text)) return text;
  return text
    .replace(/^[ \t]*(?:\{\{[^\n]*\}\}|\{%[^\n]*%\})[ \t]*$/gm, (line) => ' '.repeat(line.length))
    .replace(/\{\{.*/g, (rest) => {
      // Only up to the last end: what is never closed would be followed to the end of its line from each
      // beginning.
      const end = rest.lastIndexOf('}}') + 2;
      const holes = end < 2 ? '' : rest.slice(0, end);
      return holes.replace(/\{\{.*?\}\}/g, filled) + rest.slice(holes.length);
    });
}

/**
 * Keeps the literal of `{{ .Values.topic | default "orders" }}` at its offset, in the form
 * `${______:orders }`.
 */
function filled(hole: string): string {
  const [, before, name] =
    /^(.{3,200}\| ?default[ (]["'])([\w.-]+)["']\)?(?: ?\| ?quote)? ?-?\}\}$/.exec(hole) ?? [];
  if (before === undefined || name === undefined) return '%'.repeat(hole.length);
  return `\${${'_'.repeat(before.length - 3)}:${name}`.padEnd(hole.length - 1).concat('}');
}
