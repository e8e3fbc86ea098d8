/** The input of a recogniser. */
import type { SyntaxTree } from './syntaxTree.ts';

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
