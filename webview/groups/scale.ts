/**
 * Computes the vertical axis of a live chart. The axis grows immediately in round steps, but shrinks only
 * after 30 seconds, so that lines do not jump. This module also keeps labels from overlapping.
 */

const shrinkDelayMs = 30_000;
const maxTicks = 4;
const minTop = 10;

export interface Scale {
  readonly top: number;
  /** The distance between ticks: 1, 2 or 5 times a power of ten. */
  readonly step: number;
  /**
   * The time at which the data became small enough for a smaller scale. undefined while the data needs the
   * current scale.
   */
  readonly tooLargeSince: number | undefined;
}

/** Returns the scale for the highest value, given the previous scale. */
export function nextScale(previous: Scale | undefined, highest: number, now: number): Scale {
  const required = fitScale(highest);
  if (previous === undefined || required.top >= previous.top) {
    return required;
  }
  const since = previous.tooLargeSince ?? now;
  return now - since >= shrinkDelayMs ? required : { ...previous, tooLargeSince: since };
}

/** Returns the multiples of `step` from 0 to `top`. */
export function listTicks(scale: Scale): readonly number[] {
  const count = Math.round(scale.top / scale.step);
  return Array.from({ length: count + 1 }, (_, index) => index * scale.step);
}

/**
 * Moves labels apart so that they do not overlap. Returns positions close to the preferred ones, in the same
 * order. The positions are between 0 and `height`, and at least `distance` apart. If the labels do not fit,
 * the distance is reduced evenly.
 */
export function spreadLabels(
  preferred: readonly number[],
  distance: number,
  height: number,
): readonly number[] {
  const order = preferred.map((_, index) => index).sort((a, b) => (preferred[a] ?? 0) - (preferred[b] ?? 0));
  const spacing = Math.min(distance, preferred.length > 1 ? height / (preferred.length - 1) : distance);
  const positions = new Array<number>(preferred.length).fill(0);
  let lowest = 0;
  for (const index of order) {
    positions[index] = Math.max(preferred[index] ?? 0, lowest);
    lowest = (positions[index] ?? 0) + spacing;
  }
  let highest = height;
  for (const index of order.toReversed()) {
    positions[index] = Math.min(positions[index] ?? 0, highest);
    highest = (positions[index] ?? 0) - spacing;
  }
  return positions;
}

function fitScale(highest: number): Scale {
  const value = Math.max(minTop, highest);
  let power = 10 ** Math.floor(Math.log10(value / maxTicks));
  for (;;) {
    for (const factor of [1, 2, 5]) {
      const step = factor * power;
      if (step >= 1 && step * maxTicks >= value) {
        return { top: Math.ceil(value / step) * step, step, tooLargeSince: undefined };
      }
    }
    power *= 10;
  }
}
