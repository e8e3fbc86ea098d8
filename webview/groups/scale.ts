/**
 * Computes the axes of a live chart. The vertical axis grows immediately in round steps, but shrinks only
 * after 30 seconds, so that lines do not jump. This module also keeps labels from overlapping.
 */
import type { GroupEvent, LagPoint } from '../../src/views/dashboard/dashboardProtocol.ts';

const shrinkDelayMs = 30_000;
const maxTicks = 4;
/** One message in transit must not look like a backlog. */
const minLagTop = 4;
const minSpanMs = 20_000;
/** A new group's lag is known only some seconds after its first member has joined. */
const maxEventLeadMs = 10_000;
const timeStepsMs = [10_000, 30_000, 60_000, 120_000, 300_000];
/** The room for one and a half time labels, because a label at an end of the axis is not centred. */
const minTimeTickDistancePx = 100;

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
export function nextScale(
  previous: Scale | undefined,
  highest: number,
  now: number,
  minTop = minLagTop,
): Scale {
  const required = fitScale(Math.max(minTop, highest));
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

/** Returns the length of a time axis that starts at the first known lag, or at an event just before it. */
export function fitSpanMs(
  points: readonly Pick<LagPoint, 'at' | 'total' | 'lags'>[],
  now: number,
  events: readonly Pick<GroupEvent, 'at'>[] = [],
): number {
  const first = points.find(({ total, lags }) => total !== null || lags.some((lag) => lag !== null));
  const dataStart = first?.at ?? points[0]?.at ?? now;
  const eventTimes = events.map(({ at }) => at).filter((at) => at >= dataStart - maxEventLeadMs);
  return Math.max(minSpanMs, now - Math.min(dataStart, ...eventTimes));
}

/** Returns the round times that have room for a label between the ends of the time axis. */
export function listTimeTicks(from: number, to: number, widthPx: number): readonly number[] {
  const distanceMs = ((to - from) * minTimeTickDistancePx) / widthPx;
  const stepMs = timeStepsMs.find((candidate) => candidate >= distanceMs);
  if (stepMs === undefined) return [];
  const ticks: number[] = [];
  for (let at = Math.ceil((from + distanceMs) / stepMs) * stepMs; at <= to - distanceMs; at += stepMs) {
    ticks.push(at);
  }
  return ticks;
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

function fitScale(value: number): Scale {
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
