/**
 * Pragmas outside of blocks: at the top of the file, between blocks, and below the last. Their offsets count
 * in the file.
 */
import { readPragma } from './parse.ts';
import type { KafkaFile, Pragma } from './syntax.ts';

/**
 * Those between the block of this index and the one before: 0 is the top of the file, `blocks.length` its
 * end.
 */
export function pragmasAbove({ text, blocks }: KafkaFile, index: number): readonly Pragma[] {
  const start = blocks[index - 1]?.end ?? (text.startsWith('\uFEFF') ? 1 : 0);
  const gap = text.slice(start, blocks[index]?.start);
  if (!gap.includes('@')) return [];
  return [...gap.matchAll(/[^\r\n]+/g)].flatMap(
    ({ index: at, 0: line }) => readPragma(text, start + at, start + at + line.length) ?? [],
  );
}
