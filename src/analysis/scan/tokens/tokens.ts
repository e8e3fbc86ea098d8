/**
 * Splits a program into words, strings, operators and bracketed groups, for languages whose grammar is not
 * bundled.
 */

/** The token patterns of a language. They must not contain capturing groups. */
export interface Lexicon {
  /** Comments, and other syntax that is irrelevant to topics. */
  readonly skipped: RegExp;
  /** Literals that cannot be names, such as characters and multi-line strings. */
  readonly opaque: RegExp;
  readonly text: RegExp;
  readonly word: RegExp;
}

export interface Token {
  readonly kind: 'word' | 'text' | 'sign' | 'opaque' | 'group';
  /** The source text. For a group, this is its opening bracket. */
  readonly text: string;
  readonly start: number;
  readonly startsLine: boolean;
  /** The tokens inside a group. */
  readonly children: readonly Token[];
  /**
   * The indented block that contains the token. A block ends at the closing bracket around it at the latest.
   */
  readonly block: { readonly end: number };
}

interface BracketLevel {
  readonly tokens: Token[];
  /** The open indentation blocks, outermost first. */
  readonly blocks: { readonly indent: number; end: number }[];
}

/**
 * The maximum nesting depth of brackets. Deeper nesting indicates generated code or unbalanced brackets, so
 * the rest of the text is skipped.
 */
const maxDepth = 100;
const kinds = ['opaque', 'text', 'word', 'group', 'sign'] as const;

export function tokenise(source: string, lexicon: Lexicon): readonly Token[] {
  const file: BracketLevel = { tokens: [], blocks: [] };
  const openLevels: BracketLevel[] = [];
  for (const { kind, text, start, startsLine, indent } of scanTokens(source, lexicon)) {
    if (openLevels.length > maxDepth) break;
    if (/^[)\]}]$/.test(text)) {
      endBlocks(openLevels.pop(), -1, start);
      continue;
    }
    const level = openLevels.at(-1) ?? file;
    endBlocks(level, indent, start);
    const last = level.blocks.at(-1);
    const block = last?.indent === indent ? last : { indent, end: source.length };
    if (block !== last) level.blocks.push(block);
    const children: Token[] = [];
    level.tokens.push({ kind, text, start, startsLine, children, block });
    if (kind === 'group') openLevels.push({ tokens: children, blocks: [] });
  }
  return file.tokens;
}

function endBlocks(level: BracketLevel | undefined, indent: number, offset: number): void {
  const blocks = level?.blocks ?? [];
  const openCount = blocks.findLastIndex((block) => block.indent <= indent) + 1;
  for (const block of blocks.splice(openCount)) block.end = offset - 1;
}

function* scanTokens(
  source: string,
  { skipped, opaque, text, word }: Lexicon,
): Generator<Omit<Token, 'children' | 'block'> & { readonly indent: number }> {
  const groups = [opaque, text, word, /[([{]/, /[-=|]>|::|[-+=!<>]=|\S/].map(
    (pattern) => `(${pattern.source})`,
  );
  let indent = 0;
  let startsLine = true;
  for (const match of source.matchAll(
    new RegExp([/\n[ \t]*/.source, skipped.source, ...groups].join('|'), 'g'),
  )) {
    const kind = kinds.find((_, index) => match[index + 1] !== undefined);
    if (kind !== undefined) {
      yield { kind, text: match[0], start: match.index, startsLine, indent };
      startsLine = false;
    } else if (match[0].startsWith('\n')) {
      indent = match[0].length - 1;
      startsLine = true;
    }
  }
}
