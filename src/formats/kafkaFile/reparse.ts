/**
 * Supports incremental parsing. Finds the blocks above and below an edit that can be reused from the previous
 * parse.
 */
import { partitionPoint } from '../../base/collections/partitionPoint.ts';
import type { KafkaFile, PositionedBlock, Span } from './syntax.ts';

interface UnchangedBlocks {
  readonly above: readonly PositionedBlock[];
  /**
   * Returns the blocks from `start` on, at their new offsets. Returns undefined unless a block starts there
   * and the rest of the text is unchanged.
   */
  below(start: number): readonly PositionedBlock[] | undefined;
}

export function findUnchangedBlocks(previous: KafkaFile, text: string): UnchangedBlocks {
  const { blocks } = previous;
  const edit = findChangedRange(previous.text, text);
  const shift = text.length - previous.text.length;
  // A block ends at the keyword of the next block. It can therefore only be reused if that keyword is also
  // unchanged.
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

/** Returns the range of the old text that remains after removing the common prefix and suffix. */
function findChangedRange(oldText: string, newText: string): Span {
  const shorterLength = Math.min(oldText.length, newText.length);
  const start = commonLength(
    shorterLength,
    (from, to) => oldText.slice(from, to) === newText.slice(from, to),
  );
  const suffixLength = commonLength(
    shorterLength - start,
    (from, to) =>
      oldText.slice(oldText.length - to, oldText.length - from) ===
      newText.slice(newText.length - to, newText.length - from),
  );
  return { start, end: oldText.length - suffixLength };
}

/**
 * Finds the length of a common prefix or suffix by binary search. Comparing long slices is much faster than
 * comparing single characters.
 */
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

/** Returns the index of the first block that starts at or after the offset. */
function firstBlockIndexFrom(blocks: readonly PositionedBlock[], offset: number): number {
  return partitionPoint(blocks, ({ start }) => start < offset);
}
