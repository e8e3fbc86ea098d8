/**
 * TOML, HOCON, HCL, and the settings of Telegraf, Logstash, Alloy, rsyslog and syslog-ng as a configuration
 * tree. All of them write keys, values, lists and blocks by the same few marks, so one reader does. What it
 * does not understand becomes no name.
 */
import type { ConfigEntry, ConfigMap, ConfigNode, ConfigText } from './configTree.ts';
import { writtenText } from './writtenText.ts';

interface Token {
  readonly kind: 'text' | 'word' | 'mark';
  readonly written: string;
  readonly start: number;
}

/**
 * Texts and comments that are never closed take the rest, so that none is looked for in vain from each
 * beginning.
 */
const token =
  /#[^\n]*|(?<!\S)\/\/[^\n]*|\/\*(?:[\s\S]*?\*\/|[\s\S]*)|(?<text>"""(?:[\s\S]*?"""|[\s\S]*)|'''(?:[\s\S]*?'''|[\s\S]*)|"(?:[^"\\\n]|\\.)*"?|'[^'\n]*'?)|(?<mark>\n|=>|\+=|[=:,;()[\]{}])|(?<word>(?:\$\{[^{}\n]*\}|[^\s"'=:,;()[\]{}#])+)/g;

export function blockTree(text: string): ConfigMap {
  const tokens = [...text.matchAll(token)].flatMap(({ groups = {}, 0: written, index: start }): Token[] => {
    const kind = (['text', 'mark', 'word'] as const).find((one) => groups[one] !== undefined);
    return kind === undefined ? [] : [{ kind, written, start }];
  });
  return new BlockReader(text, tokens).file();
}

/** Deeper than anybody nests by hand. */
const deepest = 60;
const mostLabels = 3;

class BlockReader {
  readonly #text: string;
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(text: string, tokens: readonly Token[]) {
    this.#text = text;
    this.#tokens = tokens;
  }

  /** Entries, and the sections that `[name]` opens. */
  file(): ConfigMap {
    const entries: ConfigEntry[] = [];
    let section = entries;
    while (this.#at < this.#tokens.length) {
      section.push(...this.#entries(0));
      const header = this.#is(/^\[$/) ? this.#header() : undefined;
      if (header !== undefined) {
        section = [];
        entries.push({ ...header, value: { kind: 'map', entries: section } });
      }
      this.#at += 1;
    }
    return { kind: 'map', entries };
  }

  /** `[name]` and `[[name]]`, up to the end of the line. */
  #header(): Omit<ConfigEntry, 'value'> {
    const names: ConfigText[] = [];
    for (; this.#at < this.#tokens.length && !this.#is(/^\n$/); this.#at += 1) {
      const part = this.#tokens[this.#at];
      if (part !== undefined && part.kind !== 'mark') names.push(textOf(part));
    }
    return { key: names.map(({ value }) => value).join(''), keyStart: names[0]?.start ?? 0 };
  }

  /** Up to what closes the block, or up to the header of a section. */
  #entries(depth: number): ConfigEntry[] {
    const entries: ConfigEntry[] = [];
    while (this.#at < this.#tokens.length && !this.#is(/^[\])}]$/)) {
      const isFirst = this.#at === 0 || this.#is(/^\n$/, -1);
      if (depth === 0 && isFirst && this.#is(/^\[$/)) break;
      const entry = this.#entry(depth);
      if (entry !== undefined) entries.push(entry);
    }
    return entries;
  }

  /** `key = value`, `key => value`, `key: value`, `key { … }`, `key "label" { … }`, `key(…)`. */
  #entry(depth: number): ConfigEntry | undefined {
    const first = this.#tokens[this.#at];
    this.#at += 1;
    if (first === undefined || first.kind === 'mark') return undefined;
    if (/^(?:if|else|elsif)$/.test(first.written)) {
      while (this.#at < this.#tokens.length && !this.#is(/^[\n{]$/)) this.#at += 1;
    }
    let labels = 0;
    while (labels < mostLabels && (this.#tokens[this.#at + labels]?.kind ?? 'mark') !== 'mark') labels += 1;
    if (this.#is(/^\{$/, labels)) this.#at += labels;
    else if (this.#is(/^(?:=>?|\+=|:)$/)) this.#at += 1;
    else if (!this.#is(/^\($/)) return undefined;
    const value = this.#value(depth + 1);
    const { value: key, start: keyStart } = textOf(first);
    return value === undefined ? undefined : { key, keyStart, value };
  }

  #value(depth: number): ConfigNode | undefined {
    const first = this.#tokens[this.#at];
    if (first === undefined || /^[\n,;)\]}]$/.test(first.written)) return undefined;
    const isBracket = this.#is(/^[({[]$/);
    if (isBracket && depth <= deepest) {
      this.#at += 1;
      const inside = first.written === '[' ? this.#list(depth) : this.#block(depth);
      this.#at += 1;
      return inside;
    }
    let last = first;
    do {
      last = this.#skip();
    } while (!this.#isEndOfValue());
    if (last === first) return textOf(first);
    const end = last.start + last.written.length;
    return { kind: 'text', value: this.#text.slice(first.start, end), start: first.start };
  }

  #list(depth: number): ConfigNode {
    const items: ConfigNode[] = [];
    while (this.#at < this.#tokens.length && !this.#is(/^[\])}]$/)) {
      const item = this.#value(depth + 1);
      if (item === undefined) this.#at += 1;
      else items.push(item);
    }
    return { kind: 'list', items };
  }

  /** Between parentheses a text may stand alone: `topic("orders")`. */
  #block(depth: number): ConfigNode {
    const only = this.#tokens[this.#at];
    if (only?.kind !== 'text' || !this.#is(/^\)$/, 1)) return { kind: 'map', entries: this.#entries(depth) };
    this.#at += 1;
    return textOf(only);
  }

  /** Goes on behind the next token, or behind the bracket that it opens; gives the last one. */
  #skip(): Token {
    let open = 0;
    do {
      if (this.#is(/^[({[]$/)) open += 1;
      else if (this.#is(/^[)}\]]$/)) open -= 1;
      this.#at += 1;
    } while (open > 0 && this.#at < this.#tokens.length);
    return this.#tokens[this.#at - 1] as Token;
  }

  /** A value ends with its line, at a mark, or before the next key of the line. */
  #isEndOfValue(): boolean {
    return (
      this.#at >= this.#tokens.length ||
      this.#is(/^[\n,;)\]}]$/) ||
      (!this.#is(/./) && this.#is(/^(?:=>?|\+=)$/, 1))
    );
  }

  #is(mark: RegExp, further = 0): boolean {
    const next = this.#tokens[this.#at + further];
    return next?.kind === 'mark' && mark.test(next.written);
  }
}

function textOf({ kind, written, start }: Token): ConfigText {
  const quote = kind === 'text' ? (/^(?:"""|'''|["'])/.exec(written)?.[0] ?? '') : '';
  if (quote === '') return { kind: 'text', value: written, start };
  const inside = written.slice(quote.length, written.length - quote.length);
  return writtenText(inside, start + quote.length, quote === '"' ? 'double' : 'plain');
}
