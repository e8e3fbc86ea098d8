/** Lays out a topic name for a terminal: one `old → new` line, with the problems and locations below it. */
import { displayWidth, escapeUnprintable } from '../../../base/text/textWidth.ts';
import type { CheckedName } from './lintReport.ts';

export type TextStyle = 'red' | 'yellow' | 'cyan' | 'green' | 'dim' | 'bold' | undefined;

export interface ListedName {
  readonly name: string;
  readonly problems: readonly string[];
  readonly suggestion: string | undefined;
  readonly occurrences: readonly CheckedName[];
}

export interface TerminalLayout {
  readonly columns: number;
  readonly paint: (style: TextStyle, text: string) => string;
  /** The style of the names. */
  readonly style: TextStyle;
  /** Returns the shortest suffix of a path that distinguishes it from the other files. */
  readonly shortPath: (file: string) => string;
}

/** The maximum number of locations that are listed for one name. */
const maxOccurrences = 5;

export function formatNameLines(listed: ListedName, layout: TerminalLayout): readonly string[] {
  const { columns, paint } = layout;
  return [
    formatHeading(listed, layout),
    ...wrapParts(listed.problems, '; ', columns),
    ...formatLocations(listed.occurrences, layout).map((line) => paint('dim', line)),
  ];
}

/** This line is never split, so that both names can be copied together. */
function formatHeading({ name, suggestion }: ListedName, { paint, style }: TerminalLayout): string {
  const oldName = paint(style, escapeUnprintable(name));
  if (suggestion === undefined) return oldName;
  return `${oldName} → ${paint('green', escapeUnprintable(suggestion))}`;
}

/** Returns one line per file. If the name was found through a reference in another file, that follows. */
function formatLocations(occurrences: readonly CheckedName[], layout: TerminalLayout): readonly string[] {
  const byFile = Map.groupBy(occurrences.slice(0, maxOccurrences), ({ file }) => file);
  const lines = [...byFile.values()].flatMap((group) => {
    const location = `${escapeUnprintable(group[0]?.file ?? '')}:${group.map(formatPosition).join(', ')}`;
    const references = group.flatMap((occurrence) => formatReference(occurrence, layout));
    return wrapParts([location, ...references.slice(0, 1)], '  ', layout.columns);
  });
  if (occurrences.length > maxOccurrences) lines.push(`  and ${occurrences.length - maxOccurrences} more`);
  return lines;
}

function formatPosition({ location }: CheckedName): string {
  return `${location.line + 1}:${location.start + 1}`;
}

/** Describes the reference in another file that uses the name as a topic. */
function formatReference({ through }: CheckedName, { shortPath }: TerminalLayout): readonly string[] {
  return through === undefined
    ? []
    : [`through ${escapeUnprintable(through.name)} in ${escapeUnprintable(shortPath(through.file))}`];
}

/** Joins the parts into indented lines. A part that does not fit starts a new line. */
function wrapParts(parts: readonly string[], separator: string, columns: number): readonly string[] {
  const lines: string[] = [];
  for (const part of parts) {
    const joined = [lines.at(-1), part].join(separator);
    if (lines.length > 0 && displayWidth(joined) <= columns) lines[lines.length - 1] = joined;
    else lines.push(`  ${part}`);
  }
  return lines;
}
