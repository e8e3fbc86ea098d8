/**
 * Which blocks of a large file get links: to draw those of thousands would stop the editor at every
 * keystroke. Pure.
 */
import type { PositionedBlock } from '../../kafkaFile/syntax.ts';

/** Of files with more blocks only those about what is on the screen have links. */
export const mostBlocks = 500;
/**
 * So many have them then: more than the tallest screen shows, since the editor draws all anew at every pause
 * of scrolling.
 */
export const blocksInSight = 200;

/** The blocks about each of the offsets, in their order. */
export function blocksAround<Block extends PositionedBlock>(
  blocks: readonly Block[],
  offsets: readonly number[],
): readonly Block[] {
  const reach = Math.floor(blocksInSight / Math.max(offsets.length, 1) / 2);
  const middles = offsets.map((offset) => {
    const found = blocks.findIndex(({ end }) => end >= offset);
    return found === -1 ? blocks.length : found;
  });
  return blocks.filter((_, index) =>
    middles.some((middle) => index >= middle - reach && index < middle + reach),
  );
}
