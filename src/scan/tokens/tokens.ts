/**
 * Cuts a program into words, texts, signs and brackets, for languages whose grammar the extension does not
 * carry.
 */

/** How a language is written. No pattern has a group that captures. */
export interface Lexicon {
  /** Comments, and what else says nothing of a topic. */
  readonly skipped: RegExp;
  /** Literals that are no names: characters, texts of several lines. */
  readonly opaque: RegExp;
  readonly text: RegExp;
  readonly word: RegExp;
}

export interface Token {
  readonly kind: 'word' | 'text' | 'sign' | 'opaque' | 'group';
  /** As it is written; of a group, its opening bracket. */
  readonly text: string;
  readonly start: number;
  readonly beginsLine: boolean;
  /** What stands in the brackets of a group. */
  readonly inside: readonly Token[];
  /** The lines around it that are indented as far as its own, within its brackets. */
  readonly block: { readonly end: number };
}

interface Level {
  readonly tokens: Token[];
  /** Those that have not ended, the outermost first. */
  readonly blocks: { readonly indent: number; end: number }[];
}

/** Deeper brackets are a machine's, or were never closed: the rest of the text is not read. */
const deepest = 100;
const kinds = ['opaque', 'text', 'word', 'group', 'sign'] as const;

export function tokensOf(source: string, lexicon: Lexicon): readonly Token[] {
  const file: Level = { tokens: [], blocks: [] };
  const open: Level[] = [];
  for (const { kind, text, start, beginsLine, indent } of cut(source, lexicon)) {
    if (open.length > deepest) break;
    if (/^[)\]}]$/.test(text)) {
      endBlocks(open.pop(), -1, start);
      continue;
    }
    const level = open.at(-1) ?? file;
    endBlocks(level, indent, start);
    const last = level.blocks.at(-1);
    const block = last?.indent === indent ? last : { indent, end: source.length };
    if (block !== last) level.blocks.push(block);
    const inside: Token[] = [];
    level.tokens.push({ kind, text, start, beginsLine, inside, block });
    if (kind === 'group') open.push({ tokens: inside, blocks: [] });
  }
  return file.tokens;
}

function endBlocks(level: Level | undefined, indent: number, at: number): void {
  const blocks = level?.blocks ?? [];
  const kept = blocks.findLastIndex((block) => block.indent <= indent) + 1;
  for (const block of blocks.splice(kept)) block.end = at - 1;
}

function* cut(
  source: string,
  { skipped, opaque, text, word }: Lexicon,
): Generator<Omit<Token, 'inside' | 'block'> & { readonly indent: number }> {
  const groups = [opaque, text, word, /[([{]/, /[-=|]>|::|[-+=!<>]=|\S/].map((one) => `(${one.source})`);
  let indent = 0;
  let beginsLine = true;
  for (const match of source.matchAll(
    new RegExp([/\n[ \t]*/.source, skipped.source, ...groups].join('|'), 'g'),
  )) {
    const kind = kinds.find((_, index) => match[index + 1] !== undefined);
    if (kind !== undefined) {
      yield { kind, text: match[0], start: match.index, beginsLine, indent };
      beginsLine = false;
    } else if (match[0].startsWith('\n')) {
      indent = match[0].length - 1;
      beginsLine = true;
    }
  }
}
