/**
 * A recogniser finds the topic names in one type of file. It does no I/O and does not validate the names.
 * `recognisers.ts` lists all recognisers.
 */
import type { Language } from './code/language.ts';
import type { RecogniserInput } from './recogniserInput.ts';
import type { RecogniserResult } from './recogniserResult.ts';
import type { GrammarName } from './syntaxTree.ts';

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
