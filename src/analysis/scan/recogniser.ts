/**
 * A recogniser finds the topic names in one type of file. It does no I/O and does not validate the names.
 * `recognisers.ts` lists all recognisers.
 */
import type { Language } from './code/codeRecogniser.ts';
import type { SyntaxTree } from './syntaxTree.ts';

/** Whether a program produces to a topic or consumes from it. */
export type TopicRole = 'writes' | 'reads';

/** A topic name and its position in the text. */
export interface NameOccurrence {
  readonly name: string;
  /**
   * The offset of the name without quotes, in UTF-16 code units. `end` is exclusive. If the name is
   * concatenated or has escapes, the text in this range differs from the name, and a quick fix must not
   * replace it.
   */
  readonly start: number;
  readonly end: number;
  /** True for a name in documentation. Problems with such a name are reported with hint severity at most. */
  readonly mention?: true;
  /** Set by configuration that declares the direction itself, such as a Spring Cloud Stream binding. */
  readonly role?: TopicRole | undefined;
  readonly tentative?: TentativeReason;
  /**
   * Set if the name is a topic because of code in another file. `name` is the symbol that connects the two
   * files, and `path` is the other file. For example, the other file sends to the constant `Topics.ORDERS`,
   * or declares the wrapper `Bus.publish`.
   */
  readonly through?: { readonly name: string; readonly path: string } | undefined;
}

/**
 * The reason why a name counts as a topic only if the same topic is also found elsewhere:
 * - `binding`: the name refers to a Spring Cloud Stream binding. It is a topic only if the configuration has
 *   no such binding.
 * - `outbox`: the name is stored in an outbox row, and a connector may use it as the topic.
 * - `label`: the only evidence is the name of the variable or key, as in `TOPIC = "orders"`.
 */
export type TentativeReason = 'binding' | 'label' | 'outbox';

/** The grammars of the tree-sitter parsers that `workspace/analysis/grammars.ts` can load. */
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

/** The file that a recogniser analyses. */
export interface RecogniserInput {
  /** The path relative to the scanned folder, with forward slashes. */
  readonly path: string;
  readonly text: string;
  /** The syntax tree, for recognisers with a grammar. */
  readonly tree?: SyntaxTree;
  /**
   * The keys of the settings that code in the folder uses as topics, such as `app.topics.orders` for
   * `${app.topics.orders}`. Their values are topic names.
   */
  readonly topicProperties: ReadonlySet<string>;
  /** True if the file's module depends on a Spring Cloud Stream binder, but not on the one for Kafka. */
  readonly hasOtherBinder?: boolean;
}

export interface RecogniserResult {
  readonly names: readonly NameOccurrence[];
  /** True if a limit ended the analysis early, so names may be missing. */
  readonly isIncomplete?: true;
  /**
   * The code examples in the text, such as those in documentation. Topic names in them are marked with
   * `NameOccurrence.mention`.
   */
  readonly examples?: readonly CodeExample[];
  /**
   * The setting keys that are used as topics, as `${key}` or `${key:default}`. See
   * `RecogniserInput.topicProperties`.
   */
  readonly topicProperties?: readonly string[];
}

export interface CodeExample {
  /** A file name that selects the recogniser, such as `example.java`. */
  readonly path: string;
  readonly text: string;
  /** The offset of the example in the enclosing text. */
  readonly start: number;
}

export interface Recogniser {
  /** Matches the paths of the files that this recogniser reads. */
  readonly paths: RegExp;
  /** A cheap test before parsing. A text that does not match contains no name. */
  readonly prefilter: RegExp;
  /** A second test for the texts that pass `prefilter`. */
  readonly mayContainNames?: (text: string) => boolean;
  /** The maximum length in UTF-16 code units. A longer text is probably data, and would be slow to parse. */
  readonly maxLength?: number;
  /** If true, a text that fails `prefilter` is still searched for the settings in `topicProperties`. */
  readonly readsProperties?: true;
  /**
   * If true, the file is also searched for literals such as `TOPIC = "orders"`, as source code is. See
   * `findLabelledLiterals`.
   */
  readonly hasLabels?: true;
  readonly grammar?: GrammarName;
  /** Set for programs, which are analysed together with the other files of their folder. */
  readonly language?: Language;
  readonly find: (source: RecogniserInput) => RecogniserResult;
}
