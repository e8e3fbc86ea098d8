/**
 * The lines of names in a terminal: each with what is to be said of it and where it stands. Names that stand
 * in one file alone share its path. What would break lines is left out where something else tells it.
 */
import { displayWidth, escapeUnprintable } from '../../base/textWidth.ts';
import type { JudgedName } from './judgedName.ts';

export type Style = 'red' | 'yellow' | 'cyan' | 'green' | 'dim' | 'bold' | undefined;

export interface ListedName {
  readonly name: string;
  /** What is wrong with it. */
  readonly reasons: readonly Reason[];
  readonly suggestion: string | undefined;
  readonly places: readonly JudgedName[];
}

export interface Reason {
  readonly text: string;
  /** The suggestion tells it, too. */
  readonly isPlain: boolean;
}

export interface Layout {
  readonly columns: number;
  readonly paint: (style: Style, text: string) => string;
  /** What names are painted in. */
  readonly style: Style;
  /** As much of a file's path as tells it from others. */
  readonly shortPath: (file: string) => string;
}

/** Places that are listed of a name. */
const mostPlaces = 5;

/** A piece of a line, which is not broken. */
interface Part {
  /** Between it and the one before. */
  readonly gap: string;
  readonly style: Style;
  readonly text: string;
}

/** What lines have, from most to least. */
const details = [
  { ways: true, plain: true },
  { ways: false, plain: true },
  { ways: false, plain: false },
] as const;
type Detail = (typeof details)[number];

export function nameLines(names: readonly ListedName[], layout: Layout): readonly string[] {
  const blocks = grouped(names, ({ name, places }) => {
    const [file, ...others] = new Set(places.map((place) => place.file));
    return others.length === 0 ? `in ${file}` : `of ${name}`;
  });
  return blocks.flatMap((block) => {
    const [first] = block;
    return block.length === 1 && first !== undefined ? linesOf(first, layout) : linesOfFile(block, layout);
  });
}

/** A name that shares no file: beside it its places, or below it where they are in several files. */
function linesOf(one: ListedName, layout: Layout): readonly string[] {
  const { name, places } = one;
  const files = grouped(places.slice(0, mostPlaces), ({ file }) => file).map((same) => {
    const at = `${escapeUnprintable(same[0]?.file ?? '')}:${same.map(position).join(', ')}`;
    return { at, way: same.flatMap((place) => wayOf(place, layout)).slice(0, 1) };
  });
  const more = places.length > mostPlaces ? [`and ${places.length - mostPlaces} more`] : [];
  const [only] = files.length === 1 ? files : [];
  const where = only === undefined ? `${places.length} places` : [only.at, ...more].join(' ');
  const { lines, detail } = fitted(layout, (detail) => [
    [
      { gap: '', style: layout.style, text: escapeUnprintable(name) },
      { gap: '  ', style: 'dim', text: where },
      ...said(one, detail),
      ...(detail.ways && only !== undefined ? only.way.map(dim) : []),
    ],
  ]);
  const listed = [...files.map(({ at, way }) => [at, ...way]), more];
  const below = only === undefined ? listed : detail.ways ? [] : [only.way];
  return [...lines, ...below.flatMap((texts) => placeLines(texts, layout))];
}

/** What stands below a name's line: a place, and how it was found there. */
function placeLines([first, ...others]: readonly string[], { columns, paint }: Layout): readonly string[] {
  if (first === undefined) return [];
  return broken([{ gap: '', style: 'dim', text: `  ${first}` }, ...others.map(dim)], columns, paint);
}

/** Names that stand in one file: its path, and below it a line each, in columns. */
function linesOfFile(names: readonly ListedName[], layout: Layout): readonly string[] {
  const rows = [...names].sort((a, b) => byPosition(a.places[0], b.places[0]));
  const widest = (textOf: (one: ListedName) => string): number =>
    rows.reduce((most, one) => Math.max(most, displayWidth(textOf(one))), 0);
  const left = widest(({ places }) => places.slice(0, 1).map(position).join(''));
  const middle = widest(({ name }) => escapeUnprintable(name));
  const ways = rows.map(({ places }) => places.flatMap((place) => wayOf(place, layout)).slice(0, 1));
  const { lines, detail } = fitted(layout, (detail) =>
    rows.map((one, index) => {
      const [first = '', ...others] = one.places.map(position);
      const name = escapeUnprintable(one.name);
      const also = others.slice(0, mostPlaces - 1).join(', ');
      const more = others.length >= mostPlaces ? ` and ${others.length - mostPlaces + 1} more` : '';
      const [next, ...rest] = [
        ...said(one, detail),
        ...(also === '' ? [] : [dim(`also ${also}${more}`)]),
        ...(detail.ways ? (ways[index] ?? []).map(dim) : []),
      ];
      const gap = ' '.repeat(middle - displayWidth(name) + 2);
      return [
        { gap: '', style: 'dim', text: `  ${first.padEnd(left)}` },
        { gap: '  ', style: layout.style, text: name },
        ...(next === undefined ? [] : [{ ...next, gap }, ...rest]),
      ];
    }),
  );
  const [way, ...otherWays] = detail.ways ? [] : ways.flat();
  const more = otherWays.length === 0 ? '' : ` and ${otherWays.length} more`;
  return [
    escapeUnprintable(rows[0]?.places[0]?.file ?? ''),
    ...lines,
    ...placeLines(way === undefined ? [] : [`${way}${more}`], layout),
  ];
}

function grouped<Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly (readonly Item[])[] {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const same = groups.get(keyOf(item));
    if (same === undefined) groups.set(keyOf(item), [item]);
    else same.push(item);
  }
  return [...groups.values()];
}

function position({ place }: JudgedName): string {
  return `${place.line + 1}:${place.start + 1}`;
}

function byPosition(a: JudgedName | undefined, b: JudgedName | undefined): number {
  if (a === undefined || b === undefined) return 0;
  return a.place.line - b.place.line || a.place.start - b.place.start;
}

function dim(text: string): Part {
  return { gap: '  ', style: 'dim', text };
}

function said({ reasons, suggestion }: ListedName, { plain }: Detail): readonly Part[] {
  const told = reasons.filter(({ isPlain }) => plain || !isPlain);
  return [
    ...told.map(({ text }, index) => ({
      gap: index === 0 ? '  ' : ' ',
      style: undefined,
      text: index < told.length - 1 ? `${text};` : text,
    })),
    ...(suggestion === undefined
      ? []
      : [{ gap: told.length === 0 ? '  ' : ' ', style: 'green', text: `→ ${suggestion}` } as const]),
  ];
}

/** What makes a topic of it in another file. */
function wayOf({ through }: JudgedName, { shortPath }: Layout): readonly string[] {
  return through === undefined
    ? []
    : [`through ${escapeUnprintable(through.name)} in ${escapeUnprintable(shortPath(through.file))}`];
}

/** Lines with as much detail as fits all of them. */
function fitted(
  { columns, paint }: Layout,
  make: (detail: Detail) => readonly (readonly Part[])[],
): { readonly lines: readonly string[]; readonly detail: Detail } {
  const width = (parts: readonly Part[]) =>
    parts.reduce((sum, { gap, text }) => sum + gap.length + displayWidth(text), 0);
  const detail = details.find((one) => make(one).every((parts) => width(parts) <= columns)) ?? details[2];
  return { detail, lines: make(detail).flatMap((parts) => broken(parts, columns, paint)) };
}

/** What does not fit goes on below, deeper than the places. */
function broken(parts: readonly Part[], columns: number, paint: Layout['paint']): readonly string[] {
  const lines: string[] = [];
  let left = 0;
  for (const { gap, style, text } of parts) {
    left -= gap.length + displayWidth(text);
    if (left >= 0) lines.push(lines.pop() + gap + paint(style, text));
    else {
      const indentation = lines.length === 0 ? '' : '    ';
      lines.push(indentation + paint(style, text));
      left = columns - indentation.length - displayWidth(text);
    }
  }
  return lines;
}
