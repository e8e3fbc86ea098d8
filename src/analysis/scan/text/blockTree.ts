/**
 * Parses TOML, HOCON, HCL, and the settings of Telegraf, Logstash, Alloy, rsyslog and syslog-ng into a
 * configuration tree. One parser is enough, because they all use similar punctuation for keys, values, lists
 * and blocks. Unknown syntax yields no names.
 */
import { containsAny } from '../patterns.ts';
import type { ConfigEntry, ConfigMap, ConfigNode, ConfigText } from './configTree.ts';
import { decodeScalar } from './scalars.ts';

interface Token {
  readonly kind: 'text' | 'word' | 'mark';
  readonly raw: string;
  readonly start: number;
}

/** An unterminated string or comment consumes the remaining text, which avoids quadratic backtracking. */
const tokenPattern = containsAny(
  {
    lineComment: /#[^\n]*|(?<!\S)\/\/[^\n]*/,
    blockComment: /\/\*(?:[\s\S]*?\*\/|[\s\S]*)/,
    string: /(?<text>"""(?:[\s\S]*?"""|[\s\S]*)|'''(?:[\s\S]*?'''|[\s\S]*)|"(?:[^"\\\n]|\\.)*"?|'[^'\n]*'?)/,
    punctuation: /(?<mark>\n|=>|\+=|[=:,;()[\]{}])/,
    word: /(?<word>(?:\$\{[^{}\n]*\}|[^\s"'=:,;()[\]{}#])+)/,
  },
  'g',
);

export function parseBlocks(text: string): ConfigMap {
  const tokens = [...text.matchAll(tokenPattern)].flatMap(
    ({ groups = {}, 0: raw, index: start }): Token[] => {
      const kind = (['text', 'mark', 'word'] as const).find((candidate) => groups[candidate] !== undefined);
      return kind === undefined ? [] : [{ kind, raw, start }];
    },
  );
  return new BlockReader(text, tokens).readFile();
}

/** The maximum nesting depth. Handwritten files never reach it. */
const maxDepth = 60;
const maxLabels = 3;

class BlockReader {
  readonly #text: string;
  readonly #tokens: readonly Token[];
  #position = 0;

  constructor(text: string, tokens: readonly Token[]) {
    this.#text = text;
    this.#tokens = tokens;
  }

  /** Reads the top-level entries and the `[name]` sections. */
  readFile(): ConfigMap {
    const entries: ConfigEntry[] = [];
    let section = entries;
    while (this.#position < this.#tokens.length) {
      section.push(...this.#readEntries(0));
      const header = this.#isPunctuation(/^\[$/) ? this.#readHeader() : undefined;
      if (header !== undefined) {
        section = [];
        entries.push({ ...header, value: { kind: 'map', entries: section } });
      }
      this.#position += 1;
    }
    return { kind: 'map', entries };
  }

  /** Reads `[name]` or `[[name]]`, up to the end of the line. */
  #readHeader(): Omit<ConfigEntry, 'value'> {
    const names: ConfigText[] = [];
    for (; this.#position < this.#tokens.length && !this.#isPunctuation(/^\n$/); this.#position += 1) {
      const part = this.#tokens[this.#position];
      if (part !== undefined && part.kind !== 'mark') names.push(toConfigText(part));
    }
    return { key: names.map(({ value }) => value).join(''), keyStart: names[0]?.start ?? 0 };
  }

  /** Reads entries up to the end of the block or the next section header. */
  #readEntries(depth: number): ConfigEntry[] {
    const entries: ConfigEntry[] = [];
    while (this.#position < this.#tokens.length && !this.#isPunctuation(/^[\])}]$/)) {
      const isAtLineStart = this.#position === 0 || this.#isPunctuation(/^\n$/, -1);
      if (depth === 0 && isAtLineStart && this.#isPunctuation(/^\[$/)) break;
      const entry = this.#readEntry(depth);
      if (entry !== undefined) entries.push(entry);
    }
    return entries;
  }

  /** Reads `key = value`, `key => value`, `key: value`, `key { … }`, `key "label" { … }` or `key(…)`. */
  #readEntry(depth: number): ConfigEntry | undefined {
    const first = this.#tokens[this.#position];
    this.#position += 1;
    if (first === undefined || first.kind === 'mark') return undefined;
    if (/^(?:if|else|elsif)$/.test(first.raw)) {
      while (this.#position < this.#tokens.length && !this.#isPunctuation(/^[\n{]$/)) this.#position += 1;
    }
    let labelCount = 0;
    while (labelCount < maxLabels && (this.#tokens[this.#position + labelCount]?.kind ?? 'mark') !== 'mark')
      labelCount += 1;
    if (this.#isPunctuation(/^\{$/, labelCount)) this.#position += labelCount;
    else if (this.#isPunctuation(/^(?:=>?|\+=|:)$/)) this.#position += 1;
    else if (!this.#isPunctuation(/^\($/)) return undefined;
    const value = this.#readValue(depth + 1);
    const { value: key, start: keyStart } = toConfigText(first);
    return value === undefined ? undefined : { key, keyStart, value };
  }

  #readValue(depth: number): ConfigNode | undefined {
    const first = this.#tokens[this.#position];
    if (first === undefined || /^[\n,;)\]}]$/.test(first.raw)) return undefined;
    const isBracket = this.#isPunctuation(/^[({[]$/);
    if (isBracket && depth <= maxDepth) {
      this.#position += 1;
      const content = first.raw === '[' ? this.#readList(depth) : this.#readBlock(depth);
      this.#position += 1;
      return content;
    }
    let last = first;
    do {
      last = this.#skip();
    } while (!this.#isEndOfValue());
    if (last === first) return toConfigText(first);
    const end = last.start + last.raw.length;
    return { kind: 'text', value: this.#text.slice(first.start, end), start: first.start };
  }

  #readList(depth: number): ConfigNode {
    const items: ConfigNode[] = [];
    while (this.#position < this.#tokens.length && !this.#isPunctuation(/^[\])}]$/)) {
      const item = this.#readValue(depth + 1);
      if (item === undefined) this.#position += 1;
      else items.push(item);
    }
    return { kind: 'list', items };
  }

  /** Reads a block, or a single string in parentheses as in `topic("orders")`. */
  #readBlock(depth: number): ConfigNode {
    const token = this.#tokens[this.#position];
    if (token?.kind !== 'text' || !this.#isPunctuation(/^\)$/, 1))
      return { kind: 'map', entries: this.#readEntries(depth) };
    this.#position += 1;
    return toConfigText(token);
  }

  /** Skips one token or one bracketed group, and returns the last skipped token. */
  #skip(): Token {
    let depth = 0;
    do {
      if (this.#isPunctuation(/^[({[]$/)) depth += 1;
      else if (this.#isPunctuation(/^[)}\]]$/)) depth -= 1;
      this.#position += 1;
    } while (depth > 0 && this.#position < this.#tokens.length);
    return this.#tokens[this.#position - 1] as Token;
  }

  /**
   * A value ends at the end of the line, at a separator or closing bracket, or before the next key on the
   * line.
   */
  #isEndOfValue(): boolean {
    return (
      this.#position >= this.#tokens.length ||
      this.#isPunctuation(/^[\n,;)\]}]$/) ||
      (!this.#isPunctuation(/./) && this.#isPunctuation(/^(?:=>?|\+=)$/, 1))
    );
  }

  #isPunctuation(pattern: RegExp, lookahead = 0): boolean {
    const next = this.#tokens[this.#position + lookahead];
    return next?.kind === 'mark' && pattern.test(next.raw);
  }
}

function toConfigText({ kind, raw, start }: Token): ConfigText {
  const quote = kind === 'text' ? (/^(?:"""|'''|["'])/.exec(raw)?.[0] ?? '') : '';
  if (quote === '') return { kind: 'text', value: raw, start };
  const content = raw.slice(quote.length, raw.length - quote.length);
  return decodeScalar(content, start + quote.length, quote === '"' ? 'double' : 'plain');
}
