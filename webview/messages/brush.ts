/**
 * The brush is the range of buckets that is selected in the histogram. This module converts between brushes
 * and time ranges, and moves a brush's edges.
 */
import type { Histogram, TimeRange } from '../../src/views/dashboard/dashboardProtocol.ts';

/** A range of bucket indexes. `from` is inclusive and `until` is exclusive. */
export interface Brush {
  readonly from: number;
  readonly until: number;
}

/**
 * Returns the brush that covers every bucket that the range touches, or undefined if the range is outside the
 * histogram.
 */
export function rangeToBrush({ from, stepMs, counts }: Histogram, range: TimeRange): Brush | undefined {
  const first = Math.max(0, Math.floor((range.from - from) / stepMs));
  const last = Math.min(counts.length, Math.floor((range.until - from) / stepMs) + 1);
  return first < last ? { from: first, until: last } : undefined;
}

export function brushToRange({ from, stepMs }: Histogram, brush: Brush): TimeRange {
  return { from: from + brush.from * stepMs, until: from + brush.until * stepMs };
}

/** Returns the brush between two pointer positions, each a fraction (0 to 1) of the width. */
export function brushBetween(count: number, fractionA: number, fractionB: number): Brush {
  const toBucket = (fraction: number): number => Math.min(count, Math.max(0, fraction * count));
  const from = Math.min(count - 1, Math.floor(toBucket(Math.min(fractionA, fractionB))));
  return { from, until: Math.max(from + 1, Math.ceil(toBucket(Math.max(fractionA, fractionB)))) };
}

/** Moves one edge by `delta` buckets. At least one bucket stays selected. */
export function moveEdge(brush: Brush, edge: keyof Brush, delta: number, count: number): Brush {
  return edge === 'from'
    ? { ...brush, from: Math.min(brush.until - 1, Math.max(0, brush.from + delta)) }
    : { ...brush, until: Math.max(brush.from + 1, Math.min(count, brush.until + delta)) };
}

/** Rounds the highest count up to a round number for the top of the axis. */
export function roundUpAxisMax(max: number): number {
  if (max <= 5) {
    return Math.max(1, max);
  }
  const magnitude = 10 ** Math.floor(Math.log10(max));
  return [1, 1.5, 2, 3, 4, 5, 6, 8, 10].map((factor) => factor * magnitude).find((top) => top >= max) ?? max;
}
