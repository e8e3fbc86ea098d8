/** Finds the part of a large picture that shows the most nodes. */
import type { Point, Size } from './flowLayout.ts';

type Box = Point & Size;

/** Returns the centre of the largest set with `required` that fits into `view`. Ties go to the top left. */
export function findDensestArea(boxes: readonly Box[], view: Size, required?: Box): Point | undefined {
  const lefts = new Set(boxes.map(({ x }) => x).sort((a, b) => a - b));
  const tops = new Set(boxes.map(({ y }) => y).sort((a, b) => a - b));
  let best = required ? [required] : boxes.slice(0, 1);
  for (const left of lefts) {
    const strip = boxes.filter(({ x, width }) => x >= left && x + width <= left + view.width);
    for (const top of tops) {
      const inside = strip.filter(({ y, height }) => y >= top && y + height <= top + view.height);
      if (required && !inside.includes(required)) continue;
      if (inside.length > best.length) best = inside;
    }
  }
  if (best.length === 0) return undefined;
  return {
    x: getMiddle(best.flatMap(({ x, width }) => [x, x + width])),
    y: getMiddle(best.flatMap(({ y, height }) => [y, y + height])),
  };
}

function getMiddle(values: readonly number[]): number {
  return (Math.min(...values) + Math.max(...values)) / 2;
}
