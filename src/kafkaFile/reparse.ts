/** What an edit has left of an earlier parse: the blocks above it, and those below it at their new places. */
import type { KafkaFile, PositionedBlock, Span } from './syntax.ts';

interface UnchangedBlocks {
  readonly above: readonly PositionedBlock[];
  /** All blocks from an offset on, if everything from there on was read before; a block must start there. */
  below(start: number): readonly PositionedBlock[] | undefined;
}

export function findUnchangedBlocks(before: KafkaFile, text: string): UnchangedBlocks {
  const { blocks } = before;
  const edit = findChangedRange(before.text, text);
  const shift = text.length - before.text.length;
  // The keyword of the next block has shown where a block ends, so that must be unchanged, too.
  const next = firstBlockIndexFrom(blocks, edit.start - 'PRODUCER'.length + 1);
  return {
    above: blocks.slice(0, Math.max(next - 1, 0)),
    below(start) {
      if (start - shift < edit.end) return undefined;
      const first = firstBlockIndexFrom(blocks, start - shift);
      return blocks[first]?.start === start - shift
        ? blocks
            .slice(first)
            .map(({ start, end, block }) => ({ start: start + shift, end: end + shift, block }))
        : undefined;
    },
  };
}

/** The stretch of the old text outside of which both are the same. */
function findChangedRange(before: string, after: string): Span {
  const shortest = Math.min(before.length, after.length);
  const start = commonLength(shortest, (from, to) => before.slice(from, to) === after.slice(from, to));
  const suffixLength = commonLength(
    shortest - start,
    (from, to) =>
      before.slice(before.length - to, before.length - from) ===
      after.slice(after.length - to, after.length - from),
  );
  return { start, end: before.length - suffixLength };
}

/** How far two texts agree, by halves: long pieces are compared as fast as memory is read. */
function commonLength(limit: number, isSame: (from: number, to: number) => boolean): number {
  let low = 0;
  let high = limit;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (isSame(low, middle)) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Index of the first block that starts at the offset or behind it. */
function firstBlockIndexFrom(blocks: readonly PositionedBlock[], offset: number): number {
  let low = 0;
  let high = blocks.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((blocks[middle]?.start ?? 0) < offset) low = middle + 1;
    else high = middle;
  }
  return low;
}
