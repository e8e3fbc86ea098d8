/** Finds the here-documents of a shell script, from `<<EOF` to the line `EOF`. */
import type { TextSpan } from './names.ts';

export interface HereDocument extends TextSpan {
  /** The line that opens the document. */
  readonly opening: string;
}

const opening = /<<-?[ \t]*(["']?)(\w+)\1/g;

export function findHereDocuments(text: string): readonly HereDocument[] {
  const lines = splitLines(text);
  // Maps each line to its last position, to check in constant time whether a closing delimiter follows. The
  // check must be fast, because `1 << n` looks like the start of a here-document and may occur on every line.
  const lastLineIndex = new Map(lines.map(({ value }, index) => [value.trim(), index]));
  const documents: HereDocument[] = [];
  for (let index = 0; index < lines.length; index += 1) {
    const delimiters = [...(lines[index]?.value.matchAll(opening) ?? [])].map((match) => match[2] ?? '');
    const delimiter = delimiters.find((candidate) => (lastLineIndex.get(candidate) ?? 0) > index);
    if (delimiter === undefined) continue;
    const line = lines[index]?.value ?? '';
    const bodyStart = lines[index + 1]?.start ?? text.length;
    do index += 1;
    while (lines[index]?.value.trim() !== delimiter);
    documents.push({ value: text.slice(bodyStart, lines[index]?.start), start: bodyStart, opening: line });
  }
  return documents;
}

/**
 * Replaces the body of each plain `cat <<EOF` with spaces, because the script only prints that text (for
 * example, its usage). Offsets do not change.
 */
export function blankPrintedText(text: string): string {
  let result = '';
  let offset = 0;
  for (const { value, start, opening: line } of findHereDocuments(text)) {
    if (!/^\s*cat\s*<<-?\s*["']?\w+["']?\s*$/.test(line)) continue;
    result += text.slice(offset, start) + value.replace(/[^\n]/g, ' ');
    offset = start + value.length;
  }
  return result + text.slice(offset);
}

function splitLines(text: string): readonly TextSpan[] {
  return [...text.matchAll(/[^\n]+|(?<=\n)(?=\n)/g)].map((match) => ({
    value: match[0],
    start: match.index,
  }));
}
