/** Converts sampled points into chart columns, and decides where the lines break. */
import type { LagPoint } from '../../src/views/dashboard/dashboardProtocol.ts';

/** Lines break where two samples are further apart than this. */
const maxSampleGapMs = 3_000;

export interface LagColumns {
  /** Seconds since the epoch, as uPlot expects. */
  readonly x: readonly number[];
  readonly total: readonly (number | null)[];
  readonly received: readonly (number | null)[];
  /** The lag of the highlighted partition. */
  readonly highlighted:
    | { readonly partition: number; readonly values: readonly (number | null)[] }
    | undefined;
  readonly produced: readonly (number | null)[];
  readonly consumed: readonly (number | null)[];
}

/** Replaces each lag with the time lag in seconds, and the total with their maximum. */
export function toTimeLagPoints(points: readonly LagPoint[]): readonly LagPoint[] {
  return points.map((point) => {
    const ages = point.ages.map((age) => (age === null ? null : age / 1_000));
    const lags = ages.slice(0, point.lags.length);
    const known = ages.filter((age) => age !== null);
    const hasMaximum = point.total !== null && known.length > 0;
    return { ...point, lags, total: hasMaximum ? Math.max(...known) : null, received: null };
  });
}

/** @param partition the highlighted partition */
export function toLagColumns(points: readonly LagPoint[], partition?: number): LagColumns {
  const rows = withBreaks(points);
  return {
    x: rows.map((row) => row.at / 1_000),
    total: rows.map((row) => row.total),
    received: rows.map((row) => row.received),
    highlighted:
      partition === undefined
        ? undefined
        : { partition, values: rows.map((row) => row.lags[partition] ?? null) },
    produced: rows.map((row) => row.produced),
    consumed: rows.map((row) => row.consumed),
  };
}

/** Returns the partitions with the most lag, sorted by partition number. */
export function listTopPartitions({ lags }: LagPoint, maxCount: number): readonly number[] {
  const byLag = [...lags.keys()].sort((a, b) => (lags[b] ?? -1) - (lags[a] ?? -1));
  return byLag.slice(0, maxCount).sort((a, b) => a - b);
}

/** Returns the point nearest to a time, or undefined if the time is more than two seconds into a gap. */
export function findNearestPoint(points: readonly LagPoint[], at: number): LagPoint | undefined {
  let nearest: LagPoint | undefined;
  for (const point of points) {
    if (nearest === undefined || Math.abs(point.at - at) < Math.abs(nearest.at - at)) {
      nearest = point;
    }
  }
  if (points.find((point) => point.at > at)?.isConnected) return nearest;
  return nearest !== undefined && Math.abs(nearest.at - at) <= 2_000 ? nearest : undefined;
}

/** Inserts an empty row into each gap between samples, so that the lines break there. */
function withBreaks(points: readonly LagPoint[]): readonly LagPoint[] {
  const rows: LagPoint[] = [];
  for (const point of points) {
    const previous = rows.at(-1);
    if (previous !== undefined && !point.isConnected && point.at - previous.at > maxSampleGapMs) {
      rows.push({
        at: previous.at + 1,
        lags: [],
        ages: [],
        total: null,
        received: null,
        produced: null,
        consumed: null,
      });
    }
    rows.push(point);
  }
  return rows;
}
