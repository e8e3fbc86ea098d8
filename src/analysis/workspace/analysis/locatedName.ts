/**
 * Topic names and uses with line and column positions. Editors and reports need these, because an offset is
 * useless without the text.
 */

import { LineIndex } from '../../../base/text/lineIndex.ts';
import type { NameHint } from '../../../formats/naming/nameHint.ts';
import type { NameOccurrence, TentativeReason, TopicRole } from '../../scan/recogniserResult.ts';
import type { UseIds } from '../model/ids.ts';

export interface LocatedName {
  readonly name: string;
  /**
   * The zero-based line. A name never spans lines. `start` and `end` are zero-based columns in UTF-16 code
   * units.
   */
  readonly line: number;
  readonly start: number;
  /** The end column, exclusive. */
  readonly end: number;
  /**
   * True if the source text is exactly the name, without concatenation or escapes, so that a fix can replace
   * it.
   */
  readonly isVerbatim: boolean;
  readonly mention: boolean;
  readonly through?: NameOccurrence['through'];
  readonly tentative?: TentativeReason;
  /**
   * Set if this name is the default value of a setting, as in `${app.topic:orders}`. It holds the key of that
   * setting.
   */
  readonly defaultOf?: string;
  /** The name that the configuration sets instead of this default, and the file that sets it. */
  readonly configured?: { readonly name: string; readonly path: string };
}

export function locateNames(text: string, names: readonly NameOccurrence[]): readonly LocatedName[] {
  const lines = new LineIndex(text);
  const sorted = [...names].sort((a, b) => a.start - b.start);
  return sorted.map(({ name, start, end, mention = false, through, tentative }) => {
    const { line, column } = lines.positionAt(start);
    const isVerbatim = text.slice(start, end) === name;
    const located = { name, line, start: column, end: column + end - start, isVerbatim, mention };
    return { ...located, ...(through && { through }), ...(tentative && { tentative }) };
  });
}

/** A use of a topic, with its file and line. */
export interface LocatedUse extends UseIds {
  /** The topic name. It is empty if it is known only at run time. */
  readonly name: string;
  readonly role: TopicRole | undefined;
  /** The service that runs this code. Code in a library has one use for each service. */
  readonly serviceFolder: string;
  /** True if the service contains this library code, but Eddy could not decide whether it runs the code. */
  readonly isServiceInferred?: true;
  /** True if the call creates, describes or deletes the topic. */
  readonly isAdministrative?: true;
  /** Set only if the topic is unknown. */
  readonly nameHint?: NameHint;
  /** The path relative to the folder, with forward slashes. */
  readonly path: string;
  /** The zero-based line. */
  readonly line: number;
}
