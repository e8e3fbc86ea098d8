/**
 * Computes the lines between partitions and their consumers. Rows have fixed heights, so no DOM element has
 * to be measured. The lines are decorative, because the rows contain the same information.
 */
import type { ConsumerRow } from '../../src/views/dashboard/dashboardProtocol.ts';
import { isIdle } from '../../src/views/dashboard/groups/isIdle.ts';

/** The width of the SVG view box. It is stretched to fill the space between the tables. */
const width = 100;

export interface AssignmentLink {
  readonly partition: number;
  readonly path: string;
}

/** Splits the consumers into active and idle ones, preserving their order. */
export function splitConsumers(consumers: readonly ConsumerRow[]): {
  readonly active: readonly ConsumerRow[];
  readonly idle: readonly ConsumerRow[];
} {
  return { active: consumers.filter((consumer) => !isIdle(consumer)), idle: consumers.filter(isIdle) };
}

/**
 * Returns the row height in pixels. With more than four partitions, rows are smaller, so that a dozen still
 * fit.
 */
export function getRowHeight(partitions: number): number {
  return partitions <= 4 ? 44 : 30;
}

/** Returns a line from each assigned partition's row to its consumer's row. */
export function buildLinks(
  partitions: readonly number[],
  active: readonly ConsumerRow[],
  height: number,
): readonly AssignmentLink[] {
  return active.flatMap((consumer, row) =>
    consumer.partitions.flatMap((partition): readonly AssignmentLink[] => {
      const from = partitions.indexOf(partition);
      const start = getRowCentre(from, height);
      const end = getRowCentre(row, height);
      const bend = width / 2;
      return from < 0
        ? []
        : [{ partition, path: `M0 ${start}C${bend} ${start} ${bend} ${end} ${width} ${end}` }];
    }),
  );
}

function getRowCentre(row: number, height: number): number {
  return row * height + height / 2;
}
