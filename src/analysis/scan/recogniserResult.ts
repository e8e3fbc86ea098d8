/** The topic names that a recogniser finds in one file. */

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

export interface CodeExample {
  /** A file name that selects the recogniser, such as `example.java`. */
  readonly path: string;
  readonly text: string;
  /** The offset of the example in the enclosing text. */
  readonly start: number;
}
