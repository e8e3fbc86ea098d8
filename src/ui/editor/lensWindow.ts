/**
 * Which blocks of a large file get links: to draw those of thousands would stop the editor at every
 * keystroke. Pure.
 */
import type { PositionedBlock } from '../../kafkaFile/syntax.ts';

/** Of files with more blocks only those about what is on the screen have links. */
export const maxBlocksWithLenses = 500;
/**
 * So many have them then: more than the tallest screen shows, since the editor draws all anew at every pause
 * of scrolling.
 */
export const lensWindowSize = 200;

/** The blocks about each of the offsets, in their order. */
export function blocksAround<Block extends PositionedBlock>(
  blocks: readonly Block[],
  offsets: readonly number[],
): readonly Block[] {
  const radius = Math.floor(lensWindowSize / Math.max(offsets.length, 1) / 2);
  const centers = offsets.map((offset) => {
    const index = blocks.findIndex(({ end }) => end >= offset);
    return index === -1 ? blocks.length : index;
  });
  return blocks.filter((_, index) =>
    centers.some((center) => index >= center - radius && index < center + radius),
  );
}
