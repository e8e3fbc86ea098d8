/**
 * Where the lines between partitions and their consumers run. Pure geometry: the rows have fixed heights, so
 * nothing is measured. The lines are decoration; the same is written in the rows.
 */
import type { ConsumerRow } from '../../src/dashboard/dashboardProtocol.ts';

/** Width of the drawing in its own units; it is stretched to the space between the tables. */
const width = 100;

export interface AssignmentLink {
  readonly partition: number;
  readonly path: string;
}

/** Consumers with work, in order of name, and those with none, which stand apart. */
export function splitConsumers(consumers: readonly ConsumerRow[]): {
  readonly active: readonly ConsumerRow[];
  readonly idle: readonly ConsumerRow[];
} {
  return { active: consumers.filter((consumer) => !isIdle(consumer)), idle: consumers.filter(isIdle) };
}

/** Standby tasks are work, too. */
export function isIdle({ partitions, otherTopicPartitions, tasks }: ConsumerRow): boolean {
  const passiveTasks = tasks === null ? 0 : tasks.standby.length + tasks.warmup.length;
  return partitions.length + otherTopicPartitions + passiveTasks === 0;
}

/** Height of one row: less when there are many, so that a dozen still fits. */
export function getRowHeight(partitions: number): number {
  return partitions <= 4 ? 44 : 30;
}

/** One line for each partition that an active consumer has, from row centre to row centre. */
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
