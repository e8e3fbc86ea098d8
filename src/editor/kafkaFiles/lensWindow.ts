/**
 * Selects the blocks of a large file that get code lenses. Rendering thousands of lenses would freeze the
 * editor on every keystroke.
 */
import type { PositionedBlock } from '../../formats/kafkaFile/syntax.ts';

/** In a file with more blocks than this, only those near the visible ranges get lenses. */
export const maxBlocksWithLenses = 500;
/**
 * The number of blocks that get lenses in a large file. This is more than fit on the tallest screen. It must
 * stay small, because VS Code renders all lenses again after each scroll.
 */
export const lensWindowSize = 200;

/** Returns the blocks near any of the offsets, in file order. */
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
