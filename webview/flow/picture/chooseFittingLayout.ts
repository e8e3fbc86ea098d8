/** Chooses the layout that suits the available space. */
import type { FlowLayout, Size } from './flowLayout.ts';

/** At a smaller scale, the 12 px texts are hard to read. */
export const readableScale = 0.8;
/** A picture that needs a smaller scale opens at the readable scale, and scrolls. */
export const minFittingScale = 0.6;
/** A folded layout is harder to follow, so its scale must be larger by this factor. */
const minFoldingGain = 1.1;

export function getFittingScale({ width, height }: Size, space: Size): number {
  return Math.floor(100 * Math.min(1, space.width / width, space.height / height)) / 100;
}

/** Folds as little as a readable scale requires. A picture that scrolls in any case is not folded. */
export function chooseFittingLayout(layout: FlowLayout, space: Size): FlowLayout {
  let best = layout;
  for (const folded of layout.foldedLayouts ?? []) {
    const scale = getFittingScale(best, space);
    if (scale >= readableScale) break;
    const requiredScale = scale < minFittingScale ? minFittingScale : scale * minFoldingGain;
    if (getFittingScale(folded, space) >= requiredScale) best = folded;
  }
  return best;
}
