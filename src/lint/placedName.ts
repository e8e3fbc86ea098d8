/** A name by line and column, as editors and reports count: offsets mean nothing without the text. */

import { LineIndex } from '../base/lineIndex.ts';
import type { Occurrence, Role, Tentative } from '../scan/recogniser.ts';

export interface LocatedName {
  readonly name: string;
  /** From 0 on, in UTF-16 units; a name lies in one line. */
  readonly line: number;
  readonly start: number;
  /** Exclusive. */
  readonly end: number;
  /**
   * What stands there is the name itself and may be replaced: it is not put together from parts, nor escaped.
   */
  readonly isVerbatim: boolean;
  readonly mention: boolean;
  readonly through?: Occurrence['through'];
  readonly tentative?: Tentative;
  /** The key of the setting that it is the default of. */
  readonly defaultOf?: string;
  /** What the configuration has in place of that default, and where. */
  readonly configured?: { readonly name: string; readonly path: string };
}

export function locateNames(text: string, names: readonly Occurrence[]): readonly LocatedName[] {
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
export interface LocatedUse {
  /** Empty if only the running program knows it. */
  readonly name: string;
  readonly role: Role | undefined;
  /** The call creates, describes or deletes the topic. */
  readonly isAdministrative?: true;
  /** Relative to the folder, with `/`. */
  readonly path: string;
  /** From 0 on. */
  readonly line: number;
}
