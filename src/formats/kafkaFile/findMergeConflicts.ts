/** Finds the unresolved Git conflicts of a `.kafka` file. A conflict can span several blocks. */
import { createProblem, type KafkaFileProblem, type Span } from './syntax.ts';

/** `=======` is no evidence, because it also underlines a heading. */
const markerLine = /^\uFEFF?(?:(<{7})|>{7})(?: .*)?$/gm;
const template = 'The file has an unresolved merge conflict. Resolve it, and remove its markers.';

/** Each problem extends from the opening marker to the closing one, or covers a leftover marker. */
export function findMergeConflicts(text: string): readonly KafkaFileProblem[] {
  if (!text.includes('<<<<<<<') && !text.includes('>>>>>>>')) return [];
  const endsByStart = new Map<number, number>();
  let openStart: number | undefined;
  for (const { index, 0: line, 1: opening } of text.matchAll(markerLine)) {
    endsByStart.set(opening ? index : (openStart ?? index), index + line.length);
    openStart = opening ? index : undefined;
  }
  return [...endsByStart].map(([start, end]) =>
    createProblem('merge-conflict', 'error', { start, end }, template),
  );
}

export function findOverlappingConflict(
  conflicts: readonly KafkaFileProblem[],
  block: Span,
): KafkaFileProblem | undefined {
  return conflicts.find(({ start, end }) => start < block.end && end > block.start);
}
