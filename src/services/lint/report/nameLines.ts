/**
 * Lays out topic names for a terminal, each with its problems and locations. If several names occur only in
 * one and the same file, they are grouped under the path of that file. Redundant details are omitted if a
 * line would otherwise wrap.
 */
import { displayWidth, escapeUnprintable } from '../../../base/textWidth.ts';
import type { CheckedName } from './lintReport.ts';

export type TextStyle = 'red' | 'yellow' | 'cyan' | 'green' | 'dim' | 'bold' | undefined;

export interface ListedName {
  readonly name: string;
  readonly problems: readonly NameProblem[];
  readonly suggestion: string | undefined;
  readonly occurrences: readonly CheckedName[];
}

export interface NameProblem {
  readonly text: string;
  /** True if the suggested name already makes this problem obvious. */
  readonly isImpliedBySuggestion: boolean;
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

/** A part of a line that is never wrapped. */
interface LineSegment {
  /** The whitespace between this segment and the previous one. */
  readonly gap: string;
  readonly style: TextStyle;
  readonly text: string;
}

/** The levels of detail, from most to least detailed. */
const detailLevels = [
  { showsReferences: true, showsImplied: true },
  { showsReferences: false, showsImplied: true },
  { showsReferences: false, showsImplied: false },
] as const;
type DetailLevel = (typeof detailLevels)[number];

export function formatNameLines(names: readonly ListedName[], layout: TerminalLayout): readonly string[] {
  const blocks = groupBy(names, ({ name, occurrences }) => {
    const [file, ...others] = new Set(occurrences.map((occurrence) => occurrence.file));
    return others.length === 0 ? `in ${file}` : `of ${name}`;
  });
  return blocks.flatMap((block) => {
    const [first] = block;
    return block.length === 1 && first !== undefined
      ? formatName(first, layout)
      : formatFileBlock(block, layout);
  });
}

/**
 * Formats a name that is not in a file group. Its locations follow on the same line, or below if they are in
 * several files.
 */
function formatName(listed: ListedName, layout: TerminalLayout): readonly string[] {
  const { name, occurrences } = listed;
  const files = groupBy(occurrences.slice(0, maxOccurrences), ({ file }) => file).map((group) => {
    const location = `${escapeUnprintable(group[0]?.file ?? '')}:${group.map(formatPosition).join(', ')}`;
    return {
      location,
      reference: group.flatMap((occurrence) => formatReference(occurrence, layout)).slice(0, 1),
    };
  });
  const moreLabel =
    occurrences.length > maxOccurrences ? [`and ${occurrences.length - maxOccurrences} more`] : [];
  const [singleFile] = files.length === 1 ? files : [];
  const summary =
    singleFile === undefined ? `${occurrences.length} places` : [singleFile.location, ...moreLabel].join(' ');
  const { lines, detail } = fitToWidth(layout, (detail) => [
    [
      { gap: '', style: layout.style, text: escapeUnprintable(name) },
      { gap: '  ', style: 'dim', text: summary },
      ...formatProblems(listed, detail),
      ...(detail.showsReferences && singleFile !== undefined ? singleFile.reference.map(dimSegment) : []),
    ],
  ]);
  const locationLines = [...files.map(({ location, reference }) => [location, ...reference]), moreLabel];
  const linesBelow =
    singleFile === undefined ? locationLines : detail.showsReferences ? [] : [singleFile.reference];
  return [...lines, ...linesBelow.flatMap((texts) => formatLocationLines(texts, layout))];
}

/**
 * Formats a location on its own line below a topic name. If the name was found through a reference in another
 * file, that reference follows.
 */
function formatLocationLines(
  [first, ...others]: readonly string[],
  { columns, paint }: TerminalLayout,
): readonly string[] {
  if (first === undefined) return [];
  return wrapSegments(
    [{ gap: '', style: 'dim', text: `  ${first}` }, ...others.map(dimSegment)],
    columns,
    paint,
  );
}

/** Formats the names of one file: the path, and then one line per name in aligned columns. */
function formatFileBlock(names: readonly ListedName[], layout: TerminalLayout): readonly string[] {
  const rows = [...names].sort((a, b) => byPosition(a.occurrences[0], b.occurrences[0]));
  const getMaxWidth = (getText: (listed: ListedName) => string): number =>
    rows.reduce((maxWidth, listed) => Math.max(maxWidth, displayWidth(getText(listed))), 0);
  const positionWidth = getMaxWidth(({ occurrences }) =>
    occurrences.slice(0, 1).map(formatPosition).join(''),
  );
  const nameWidth = getMaxWidth(({ name }) => escapeUnprintable(name));
  const references = rows.map(({ occurrences }) =>
    occurrences.flatMap((occurrence) => formatReference(occurrence, layout)).slice(0, 1),
  );
  const { lines, detail } = fitToWidth(layout, (detail) =>
    rows.map((listed, index) => {
      const [first = '', ...others] = listed.occurrences.map(formatPosition);
      const name = escapeUnprintable(listed.name);
      const otherPositions = others.slice(0, maxOccurrences - 1).join(', ');
      const moreLabel =
        others.length >= maxOccurrences ? ` and ${others.length - maxOccurrences + 1} more` : '';
      const [next, ...rest] = [
        ...formatProblems(listed, detail),
        ...(otherPositions === '' ? [] : [dimSegment(`also ${otherPositions}${moreLabel}`)]),
        ...(detail.showsReferences ? (references[index] ?? []).map(dimSegment) : []),
      ];
      const gap = ' '.repeat(nameWidth - displayWidth(name) + 2);
      return [
        { gap: '', style: 'dim', text: `  ${first.padEnd(positionWidth)}` },
        { gap: '  ', style: layout.style, text: name },
        ...(next === undefined ? [] : [{ ...next, gap }, ...rest]),
      ];
    }),
  );
  const [reference, ...otherReferences] = detail.showsReferences ? [] : references.flat();
  const moreLabel = otherReferences.length === 0 ? '' : ` and ${otherReferences.length} more`;
  return [
    escapeUnprintable(rows[0]?.occurrences[0]?.file ?? ''),
    ...lines,
    ...formatLocationLines(reference === undefined ? [] : [`${reference}${moreLabel}`], layout),
  ];
}

function groupBy<Item>(items: readonly Item[], getKey: (item: Item) => string): readonly (readonly Item[])[] {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const group = groups.get(getKey(item));
    if (group === undefined) groups.set(getKey(item), [item]);
    else group.push(item);
  }
  return [...groups.values()];
}

function formatPosition({ location }: CheckedName): string {
  return `${location.line + 1}:${location.start + 1}`;
}

function byPosition(a: CheckedName | undefined, b: CheckedName | undefined): number {
  if (a === undefined || b === undefined) return 0;
  return a.location.line - b.location.line || a.location.start - b.location.start;
}

function dimSegment(text: string): LineSegment {
  return { gap: '  ', style: 'dim', text };
}

function formatProblems(
  { problems, suggestion }: ListedName,
  { showsImplied }: DetailLevel,
): readonly LineSegment[] {
  const visibleProblems = problems.filter(
    ({ isImpliedBySuggestion }) => showsImplied || !isImpliedBySuggestion,
  );
  return [
    ...visibleProblems.map(({ text }, index) => ({
      gap: index === 0 ? '  ' : ' ',
      style: undefined,
      text: index < visibleProblems.length - 1 ? `${text};` : text,
    })),
    ...(suggestion === undefined
      ? []
      : [
          {
            gap: visibleProblems.length === 0 ? '  ' : ' ',
            style: 'green',
            text: `→ ${suggestion}`,
          } as const,
        ]),
  ];
}

/** Describes the reference in another file that uses the name as a topic. */
function formatReference({ through }: CheckedName, { shortPath }: TerminalLayout): readonly string[] {
  return through === undefined
    ? []
    : [`through ${escapeUnprintable(through.name)} in ${escapeUnprintable(shortPath(through.file))}`];
}

/** Builds the lines at the highest level of detail at which all of them fit. */
function fitToWidth(
  { columns, paint }: TerminalLayout,
  buildLines: (detail: DetailLevel) => readonly (readonly LineSegment[])[],
): { readonly lines: readonly string[]; readonly detail: DetailLevel } {
  const measureWidth = (segments: readonly LineSegment[]) =>
    segments.reduce((sum, { gap, text }) => sum + gap.length + displayWidth(text), 0);
  const detail =
    detailLevels.find((level) => buildLines(level).every((segments) => measureWidth(segments) <= columns)) ??
    detailLevels[2];
  return { detail, lines: buildLines(detail).flatMap((segments) => wrapSegments(segments, columns, paint)) };
}

/** Wraps segments that do not fit. Continuation lines are indented more than locations. */
function wrapSegments(
  segments: readonly LineSegment[],
  columns: number,
  paint: TerminalLayout['paint'],
): readonly string[] {
  const lines: string[] = [];
  let remainingWidth = 0;
  for (const { gap, style, text } of segments) {
    remainingWidth -= gap.length + displayWidth(text);
    if (remainingWidth >= 0) lines.push(lines.pop() + gap + paint(style, text));
    else {
      const indentation = lines.length === 0 ? '' : '    ';
      lines.push(indentation + paint(style, text));
      remainingWidth = columns - indentation.length - displayWidth(text);
    }
  }
  return lines;
}
