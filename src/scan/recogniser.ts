/**
 * What a recogniser is: it finds the topic names in one kind of source file. It reads nothing but what it is
 * given, and it judges no name; `recognisers.ts` lists them all.
 */
import type { Language } from './code/codeRecogniser.ts';
import type { SyntaxTree } from './syntaxTree.ts';

/** Whether a program produces to a topic or consumes from it. */
export type TopicRole = 'writes' | 'reads';

/** A topic name where it is written. */
export interface NameOccurrence {
  readonly name: string;
  /**
   * Offsets in the text, in UTF-16 units, `end` exclusive: the name without its quotes. What lies between
   * them is the name itself unless the name is put together from parts or written with escapes; only then
   * must nobody replace it.
   */
  readonly start: number;
  readonly end: number;
  /** A name in documentation: worth no more than a hint. */
  readonly mention?: true;
  /** Set by configuration that declares the direction itself, such as a Spring Cloud Stream binding. */
  readonly role?: TopicRole | undefined;
  readonly tentative?: TentativeReason;
  /**
   * What makes a topic of it in another file: `Topics.ORDERS` in the one that sends to it, `Bus.publish` in
   * the one that has it.
   */
  readonly through?: { readonly name: string; readonly path: string } | undefined;
}

/**
 * The reason why a name counts only if the same topic is known from another place:
 * - `binding`: it names a Spring Cloud Stream binding, and is a topic itself only if the configuration has no
 *   such binding.
 * - `outbox`: it is stored in an outbox row that a connector may route by.
 * - `label`: only the name of its variable or key shows that it is a topic.
 */
export type TentativeReason = 'binding' | 'label' | 'outbox';

/** The grammars of the tree-sitter parsers that `lint/grammars.ts` can load. */
export type GrammarName =
  | 'c-sharp'
  | 'go'
  | 'java'
  | 'kotlin'
  | 'php'
  | 'python'
  | 'ruby'
  | 'rust'
  | 'scala'
  | 'tsx'
  | 'typescript';

/** What lies before a recogniser. */
export interface RecogniserInput {
  /** Relative to the folder that is looked through, with `/` between its parts. */
  readonly path: string;
  readonly text: string;
  /** The syntax tree, for recognisers with a grammar. */
  readonly tree?: SyntaxTree;
  /**
   * Keys of Spring's properties, such as `app.topics.orders`, whose values are topic names because code
   * elsewhere in the folder says `${app.topics.orders}` where a topic belongs.
   */
  readonly topicProperties: ReadonlySet<string>;
}

export interface RecogniserResult {
  readonly names: readonly NameOccurrence[];
  /** A limit ended the analysis early, so names may be missing. */
  readonly isIncomplete?: true;
  /** Programs within the text, such as the examples of a documentation; names in them are mentions. */
  readonly examples?: readonly CodeExample[];
  /** Keys that stand where a topic belongs, as `${key}` or `${key:default}`: see `RecogniserInput.topicProperties`. */
  readonly topicProperties?: readonly string[];
}

export interface CodeExample {
  /** What the file would be called if it were one: `example.java`. */
  readonly path: string;
  readonly text: string;
  /** Where it begins in the source. */
  readonly start: number;
}

export interface Recogniser {
  /** Which paths it reads: tested against `RecogniserInput.path`. */
  readonly paths: RegExp;
  /** Cheap test of the text before it is parsed: without a match there can be no name. */
  readonly prefilter: RegExp;
  /** A second test, for texts that pass the first. */
  readonly mayContainNames?: (text: string) => boolean;
  /** In UTF-16 units: a longer text is data that only looks like a source, and would take long to parse. */
  readonly maxLength?: number;
  /** Values of `topicProperties` are looked for even so: any text may hold one. */
  readonly readsProperties?: true;
  /** Is searched with `labelledLiterals`, like a program. */
  readonly hasLabels?: true;
  readonly grammar?: GrammarName;
  /** Of programs, which are read beside the others of their folder. */
  readonly language?: Language;
  readonly find: (source: RecogniserInput) => RecogniserResult;
}
