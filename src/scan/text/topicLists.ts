/**
 * Text files with one topic in each line, which a script reads to create the topics: `orders`,
 * `payments:3:1`.
 */
import type { RecogniserInput, RecogniserResult } from '../recogniser.ts';
import { toOccurrence } from './names.ts';

export function findInTopicList({ text }: RecogniserInput): RecogniserResult {
  const lines = [...text.matchAll(/^[^#\s].*/gm)];
  const names = lines.map(({ 0: line, index }) => ({
    value: /^[\w.-]+(?=$|\s*$|[\s:,;|]+\d)/.exec(line)?.[0],
    start: index,
  }));
  // A line of any other form makes the file a note.
  if (names.some(({ value }) => value === undefined)) return { names: [] };
  return { names: names.flatMap(({ value = '', start }) => toOccurrence({ value, start })) };
}
