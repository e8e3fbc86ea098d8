/**
 * What a `.kafka` file consists of, every part with its place in the text. Offsets count UTF-16 units and
 * `end` is exclusive, as in VS Code. Those inside a block count from its start: an edit elsewhere leaves the
 * block as it is.
 */

export interface Span {
  readonly start: number;
  readonly end: number;
}

/** A trimmed part of a text; when it is empty its span is, too. */
export interface Text extends Span {
  readonly text: string;
}

export interface Property extends Span {
  readonly name: Text;
  /** Offset of the ":"; undefined when a consumer's line has none. */
  readonly colon: number | undefined;
  readonly value: Text;
}

/** `-- @partition: 2`: an instruction to us inside a comment, which other tools pass over. */
export interface Pragma extends Span {
  readonly name: Text;
  readonly value: Text;
}

interface Block {
  /** The word PRODUCER or CONSUMER. */
  readonly keyword: Span;
  /** The rest of the header line. */
  readonly label: Text;
  readonly properties: readonly Property[];
  readonly pragmas: readonly Pragma[];
  /**
   * Set by `examine`, which remembers here what it has found: a map of all blocks of a large file is slow.
   */
  examined?: Examined;
}

export interface Examined {
  /** The template functions it was examined with. */
  readonly functions: unknown;
  readonly problems: readonly Problem[];
}

export interface ProducerBlock extends Block {
  readonly kind: 'producer';
  readonly value: Text | undefined;
  /** Where the value's first line starts; the value itself is trimmed. */
  readonly valueLine: number | undefined;
  /** An empty line stands directly above the value. */
  readonly isSetOff: boolean;
}

/** `label` is the group's id; it may be empty. */
export interface ConsumerBlock extends Block {
  readonly kind: 'consumer';
}

export type KafkaFileBlock = ProducerBlock | ConsumerBlock;

/** A block at its place in the file. */
export interface PlacedBlock extends Span {
  readonly block: KafkaFileBlock;
}

export interface KafkaFile {
  readonly text: string;
  readonly blocks: readonly PlacedBlock[];
}

export type ProblemSeverity = 'error' | 'warning' | 'information';

/** An edit that repairs a problem; its title has `{0}` placeholders like the problem's text. */
export interface Fix extends Span {
  readonly title: string;
  readonly values: readonly string[];
  readonly newText: string;
}

/** Something to tell the author. `template` is an English sentence with `{0}` placeholders for `values`. */
export interface Problem extends Span {
  readonly code: ProblemCode;
  readonly severity: ProblemSeverity;
  readonly template: string;
  readonly values: readonly string[];
  readonly fix?: Fix;
  /** An edit that says that all is meant as it is. */
  readonly keep?: Fix;
}

export type ProblemCode =
  | 'block-keyword'
  | 'block-not-separated'
  | 'comment-misplaced'
  | 'encoding'
  | 'format'
  | 'from'
  | 'header'
  | 'interval'
  | 'messages'
  | 'partitions'
  | 'pragma'
  | 'pragma-in-value'
  | 'pragma-unused'
  | 'property-colon'
  | 'property-duplicate'
  | 'property-misplaced'
  | 'property-name'
  | 'property-unknown'
  | 'schema'
  | 'schema-value'
  | 'template'
  | 'tombstone-value'
  | 'topic-missing'
  | 'value-encoding'
  | 'value-missing'
  | 'value-quotes'
  | 'variable';

/** A problem of a piece of text that does not know its place in the file: offsets count within the piece. */
export function problem(
  code: ProblemCode,
  severity: ProblemSeverity,
  span: Span,
  template: string,
  ...values: readonly string[]
): Problem {
  return { code, severity, start: span.start, end: span.end, template, values };
}

export function changeTo({ start, end }: Span, newText: string): Fix {
  return { start, end, newText, title: 'Change to {0}', values: [newText] };
}

/** The same, for a piece of text that starts at `offset`. */
export function placed<Part extends Span>(part: Part, offset: number): Part {
  return { ...part, start: part.start + offset, end: part.end + offset };
}

/** The same problem, with its fix, for a piece of text that starts at `offset`. */
export function shifted(found: Problem, offset: number): Problem {
  const { fix, keep } = found;
  return {
    ...placed(found, offset),
    ...(fix === undefined ? {} : { fix: placed(fix, offset) }),
    ...(keep === undefined ? {} : { keep: placed(keep, offset) }),
  };
}

/** Whether it stands in the file letter for letter, and not as JSON in a comment. */
export function isVerbatim({ text, start, end }: Text): boolean {
  return text.length === end - start;
}

/** As much of a text as a sentence about it needs. */
export function shortened(text: string): string {
  return text.length > 40 ? `${text.slice(0, 40)}…` : text;
}

/** A value read from text, or why it could not be. */
export type Read<T> = { readonly value: T } | { readonly problem: Problem };

/** The property that counts when one is given several times: the last; one without ":" does not count. */
export function propertyOf({ properties }: KafkaFileBlock, name: string): Property | undefined {
  for (let index = properties.length - 1; index >= 0; index -= 1) {
    const property = properties[index];
    if (property?.name.text === name && property.colon !== undefined) return property;
  }
  return undefined;
}

export function pragmaOf(block: KafkaFileBlock, name: string): Pragma | undefined {
  return block.pragmas.findLast((pragma) => pragma.name.text === name);
}
