/** Converts sampled points into chart columns, and decides which lines are drawn and where they break. */
import type { LagPoint } from '../../src/views/dashboard/dashboardProtocol.ts';

/**
 * If a topic has more partitions than this, the chart draws lines only for those with the highest lag, so
 * that it stays readable.
 */
const maxLines = 12;
const topLagLines = 5;
/** Lines break where two samples are further apart than this. */
const maxSampleGapMs = 3_000;

export interface LagColumns {
  /** Seconds since the epoch, as uPlot expects. */
  readonly x: readonly number[];
  readonly total: readonly (number | null)[];
  readonly lines: readonly { readonly partition: number; readonly values: readonly (number | null)[] }[];
  /**
   * The lowest and highest lag among the partitions that are not drawn as a line. undefined if every
   * partition has a line.
   */
  readonly others:
    | { readonly low: readonly (number | null)[]; readonly high: readonly (number | null)[] }
    | undefined;
  readonly produced: readonly (number | null)[];
  readonly consumed: readonly (number | null)[];
}

/** Replaces each lag with the time lag in seconds, and the total with their maximum. */
export function toTimeLagPoints(points: readonly LagPoint[]): readonly LagPoint[] {
  return points.map((point) => {
    const lags = point.ages.map((age) => (age === null ? null : age / 1_000));
    return {
      ...point,
      lags,
      total: pickOrNull(
        Math.max,
        lags.filter((age) => age !== null),
      ),
    };
  });
}

export function toLagColumns(points: readonly LagPoint[]): LagColumns {
  const rows = withBreaks(points);
  const partitions = rows.reduce((max, row) => Math.max(max, row.lags.length), 0);
  const drawnPartitions = selectDrawnPartitions(points, partitions);
  const otherPartitions = Array.from({ length: partitions }, (_, partition) => partition).filter(
    (partition) => !drawnPartitions.includes(partition),
  );
  const getOtherLags = (row: LagPoint): readonly number[] =>
    otherPartitions.map((partition) => row.lags[partition] ?? null).filter((lag) => lag !== null);
  return {
    x: rows.map((row) => row.at / 1_000),
    total: rows.map((row) => row.total),
    lines: drawnPartitions.map((partition) => ({
      partition,
      values: rows.map((row) => row.lags[partition] ?? null),
    })),
    others:
      otherPartitions.length === 0
        ? undefined
        : {
            low: rows.map((row) => pickOrNull(Math.min, getOtherLags(row))),
            high: rows.map((row) => pickOrNull(Math.max, getOtherLags(row))),
          },
    produced: rows.map((row) => row.produced),
    consumed: rows.map((row) => row.consumed),
  };
}

/**
 * Returns the partitions that get their own line, in ascending order: all of them, or the five with the
 * highest current lag.
 */
export function selectDrawnPartitions(points: readonly LagPoint[], partitions: number): readonly number[] {
  const all = Array.from({ length: partitions }, (_, partition) => partition);
  if (partitions <= maxLines) {
    return all;
  }
  const last = points.at(-1)?.lags ?? [];
  const byLag = [...all].sort((a, b) => (last[b] ?? -1) - (last[a] ?? -1) || a - b);
  return byLag.slice(0, topLagLines).sort((a, b) => a - b);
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
      rows.push({ at: previous.at + 1, lags: [], ages: [], total: null, produced: null, consumed: null });
    }
    rows.push(point);
  }
  return rows;
}

function pickOrNull(choose: (...values: number[]) => number, values: readonly number[]): number | null {
  return values.length === 0 ? null : choose(...values);
}
