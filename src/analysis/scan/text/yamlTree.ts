/**
 * Parses YAML into one configuration tree per document. Helm and Jinja template expressions (`{{ … }}`) are
 * masked first, so that they do not break the YAML structure.
 */
import { isAlias, isMap, isScalar, isSeq, type Node, type Pair, parseAllDocuments, Scalar } from 'yaml';
import type { ConfigEntry, ConfigNode, OffsetMapping } from './configTree.ts';
import { decodeScalar, type QuoteStyle } from './scalars.ts';

/** The maximum nesting depth. Handwritten files never reach it. */
const maxDepth = 60;

/**
 * A YAML alias is resolved only if it refers to a scalar of at most this length. Resolving other aliases
 * could make the tree much larger than the text.
 */
const maxAliasLength = 300;

interface YamlOptions {
  /**
   * Also resolves all aliases and merge keys, and reads null as ''. Nodes are then shared, so the caller must
   * limit its traversal.
   */
  readonly isComplete?: boolean;
  /** Receives the first syntax error of each document. The tree is then only an approximation. */
  readonly onError?: (offset: number) => void;
}

export function parseYamlTrees(
  text: string,
  { isComplete, onError }: YamlOptions = {},
): readonly ConfigNode[] {
  const source = maskTemplates(text);
  const documents = parseAllDocuments(source, { logLevel: 'silent', uniqueKeys: false, strict: false });
  if (!Array.isArray(documents)) return [];
  return documents.flatMap((document) => {
    // Maven's `@name@` and masked templates begin with a reserved character, which the build replaces.
    const error = document.errors.find(({ code }) => code !== 'BAD_SCALAR_START');
    if (error !== undefined) onError?.(error.pos[0]);
    const anchors = new Map<string, ConfigNode>();
    const read = (node: Node | null | undefined, depth: number): ConfigNode | undefined => {
      if (node === null || node === undefined || depth > maxDepth) return undefined;
      if (isAlias(node)) return anchors.get(node.source);
      const value = readValue(node, depth);
      const isShort = value?.kind === 'text' && value.value.length <= maxAliasLength;
      if (node.anchor !== undefined && value && (isComplete || isShort)) anchors.set(node.anchor, value);
      return value;
    };
    const readValue = (node: Node, depth: number): ConfigNode | undefined => {
      if (isComplete && isScalar(node) && node.value === null)
        return { kind: 'text', value: '', start: getContentStart(node) };
      if (isScalar(node)) return readScalar(node, source);
      if (isSeq(node)) {
        const items = node.items.map((item) => read(item as Node, depth + 1));
        return { kind: 'list', items: items.filter((item) => item !== undefined) };
      }
      if (!isMap(node)) return undefined;
      const entries = node.items.flatMap((pair) => readEntry(pair, (value) => read(value, depth + 1)));
      return { kind: 'map', entries: isComplete ? applyMergeKeys(entries) : entries };
    };
    const root = read(document.contents as Node | null, 0);
    return root === undefined ? [] : [root];
  });
}

/** The map's own keys have precedence, followed by the first merged map. */
function applyMergeKeys(entries: readonly ConfigEntry[]): readonly ConfigEntry[] {
  const merged = entries.find(({ key }) => key === '<<')?.value;
  if (merged === undefined) return entries;
  const maps = merged.kind === 'list' ? merged.items.toReversed() : [merged];
  const all = [...maps.flatMap((map) => (map.kind === 'map' ? map.entries : [])), ...entries];
  return [...new Map(all.map((entry) => [entry.key, entry])).values()].filter(({ key }) => key !== '<<');
}

function readEntry(
  { key, value }: Pair,
  read: (node: Node | null) => ConfigNode | undefined,
): readonly ConfigEntry[] {
  if (!isScalar(key)) return [];
  const node = read(value as Node | null);
  const keyStart = getContentStart(key);
  return node === undefined ? [] : [{ key: String(key.value), keyStart, value: node }];
}

function readScalar(node: Scalar, source: string): ConfigNode | undefined {
  const [from, to] = node.range ?? [0, 0];
  if (node.value === null) return undefined;
  if (node.type === Scalar.BLOCK_LITERAL || node.type === Scalar.BLOCK_FOLDED) {
    return readBlockScalar(source, from, to, node.type === Scalar.BLOCK_FOLDED);
  }
  const style = getQuoteStyle(node);
  return style === 'plain'
    ? decodeScalar(source.slice(from, to), from, style)
    : decodeScalar(source.slice(from + 1, to - 1), from + 1, style);
}

function getQuoteStyle({ type }: Scalar): QuoteStyle {
  if (type === Scalar.QUOTE_DOUBLE) return 'double';
  return type === Scalar.QUOTE_SINGLE ? 'single' : 'plain';
}

function getContentStart(node: Scalar): number {
  return (node.range?.[0] ?? 0) + (getQuoteStyle(node) === 'plain' ? 0 : 1);
}

/** Reads a block scalar without its indentation. The lines of a folded scalar are joined, as in YAML. */
function readBlockScalar(source: string, from: number, to: number, isFolded: boolean): ConfigNode {
  const contentStart = source.indexOf('\n', from) + 1;
  const lines = contentStart === 0 || contentStart > to ? [] : source.slice(contentStart, to).split('\n');
  const indent = getCommonIndent(lines);
  const offsetMappings: OffsetMapping[] = [];
  let value = '';
  let lineStart = contentStart;
  for (const line of lines) {
    const indentLength = Math.min(indent, line.length);
    offsetMappings.push({ from: value.length, source: lineStart + indentLength });
    // Do not join a comment line with the next line. That would comment out the rest of the script, which its
    // author did not intend.
    const isJoined = isFolded && !/^\s*#/.test(line);
    value += `${line.slice(indentLength).replace(/\r$/, ' ')}${isJoined ? ' ' : '\n'}`;
    lineStart += line.length + 1;
  }
  return { kind: 'text', value, start: contentStart + indent, offsetMappings };
}

/** Returns the smallest indentation of the non-blank lines, or 0 if there are none. */
function getCommonIndent(lines: readonly string[]): number {
  let minIndent = Number.POSITIVE_INFINITY;
  for (const line of lines) {
    if (line.trim() !== '') minIndent = Math.min(minIndent, line.length - line.trimStart().length);
  }
  return Number.isFinite(minIndent) ? minIndent : 0;
}

/**
 * Replaces Helm and Jinja template expressions with filler of the same length. This preserves the offsets,
 * and the filler never looks like a topic name.
 */
function maskTemplates(text: string): string {
  if (!/\{[{%]/.test(text)) return text;
  return text
    .replace(/^[ \t]*(?:\{\{[^\n]*\}\}|\{%[^\n]*%\})[ \t]*$/gm, (line) => ' '.repeat(line.length))
    .replace(/\{\{.*/g, (rest) => {
      // Stop at the last `}}`. Otherwise each unterminated `{{` would be scanned to the end of the line.
      const end = rest.lastIndexOf('}}') + 2;
      const templates = end < 2 ? '' : rest.slice(0, end);
      return templates.replace(/\{\{.*?\}\}/g, maskTemplate) + rest.slice(templates.length);
    });
}

/**
 * Masks one template expression. `{{ .Values.topic | default "orders" }}` becomes a placeholder like
 * `${______:orders }`, in which the default value keeps its offset.
 */
function maskTemplate(template: string): string {
  const [, prefix, name] =
    /^(.{3,200}\| ?default[ (]["'])([\w.-]+)["']\)?(?: ?\| ?quote)? ?-?\}\}$/.exec(template) ?? [];
  if (prefix === undefined || name === undefined) return '%'.repeat(template.length);
  return `\${${'_'.repeat(prefix.length - 3)}:${name}`.padEnd(template.length - 1).concat('}');
}
