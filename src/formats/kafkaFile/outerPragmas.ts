/**
 * Finds the pragmas outside of blocks: at the top of the file, between blocks and after the last one. Offsets
 * are relative to the file.
 */
import { readPragma } from './parse.ts';
import type { KafkaFile, Pragma } from './syntax.ts';

/**
 * Returns the pragmas between block `index` and the previous block. Use 0 for the top of the file and
 * `blocks.length` for its end.
 */
export function pragmasAbove({ text, blocks }: KafkaFile, index: number): readonly Pragma[] {
  const start = blocks[index - 1]?.end ?? (text.startsWith('\uFEFF') ? 1 : 0);
  const gap = text.slice(start, blocks[index]?.start);
  if (!gap.includes('@')) return [];
  return [...gap.matchAll(/[^\r\n]+/g)].flatMap(
    ({ index: at, 0: line }) => readPragma(text, start + at, start + at + line.length) ?? [],
  );
}
