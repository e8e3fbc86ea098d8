/** Here-documents of a shell script: `<<EOF` and all lines down to `EOF`. */
import type { Piece } from './names.ts';

export interface HereDocument extends Piece {
  /** The line that opens it. */
  readonly opening: string;
}

const opening = /<<-?[ \t]*(["']?)(\w+)\1/g;

export function hereDocuments(text: string): readonly HereDocument[] {
  const lines = linesOf(text);
  // Tells at once that a document never ends: `1 << n` looks like the beginning of one, and may stand in
  // every line.
  const lastAt = new Map(lines.map(({ value }, index) => [value.trim(), index]));
  const documents: HereDocument[] = [];
  for (let index = 0; index < lines.length; index += 1) {
    const ends = [...(lines[index]?.value.matchAll(opening) ?? [])].map((match) => match[2] ?? '');
    const end = ends.find((one) => (lastAt.get(one) ?? 0) > index);
    if (end === undefined) continue;
    const line = lines[index]?.value ?? '';
    const first = lines[index + 1]?.start ?? text.length;
    do index += 1;
    while (lines[index]?.value.trim() !== end);
    documents.push({ value: text.slice(first, lines[index]?.start), start: first, opening: line });
  }
  return documents;
}

/** The script without what it only shows, such as how it is called: `cat <<EOF` by itself. Offsets stay. */
export function withoutPrinted(text: string): string {
  let kept = '';
  let at = 0;
  for (const { value, start, opening: line } of hereDocuments(text)) {
    if (!/^\s*cat\s*<<-?\s*["']?\w+["']?\s*$/.test(line)) continue;
    kept += text.slice(at, start) + value.replace(/[^\n]/g, ' ');
    at = start + value.length;
  }
  return kept + text.slice(at);
}

function linesOf(text: string): readonly Piece[] {
  return [...text.matchAll(/[^\n]+|(?<=\n)(?=\n)/g)].map((match) => ({
    value: match[0],
    start: match.index,
  }));
}
