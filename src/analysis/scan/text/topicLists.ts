/**
 * Reads text files that list the topics for a script to create. Each line has one topic, such as `orders` or
 * `payments:3:1`.
 */
import type { RecogniserInput } from '../recogniserInput.ts';
import type { RecogniserResult } from '../recogniserResult.ts';
import { toOccurrence } from './names.ts';

export function findInTopicList({ text }: RecogniserInput): RecogniserResult {
  const lines = [...text.matchAll(/^[^#\s].*/gm)];
  const names = lines.map(({ 0: line, index }) => ({
    value: /^[\w.-]+(?=$|\s*$|[\s:,;|]+\d)/.exec(line)?.[0],
    start: index,
  }));
  // If any line has a different form, the file is not a topic list.
  if (names.some(({ value }) => value === undefined)) return { names: [] };
  return { names: names.flatMap(({ value = '', start }) => toOccurrence({ value, start })) };
}
