/** Tracks the partition whose row is pointed at or focused. The chart draws its lag. */
import { clusterLifetime } from '../page/lifetime.ts';

interface ActiveRow {
  readonly partition: number;
  readonly element: Element;
}

const pointedRow = clusterLifetime.signal<ActiveRow | undefined>(undefined);
const focusedRow = clusterLifetime.signal<ActiveRow | undefined>(undefined);

export function getHighlightedPartition(): number | undefined {
  // A row that is removed, for example when another tab opens, receives no final event.
  return [pointedRow.value, focusedRow.value].find((row) => row?.element.isConnected)?.partition;
}

/** Handles the pointer and focus events of a partition's row. */
export function trackPartitionRow(event: Event, partition: number): void {
  const row = { partition, element: event.currentTarget as Element };
  switch (event.type) {
    case 'pointerenter':
      pointedRow.value = row;
      break;
    case 'pointerleave':
      pointedRow.value = undefined;
      break;
    case 'focusin':
      // A resting pointer must not override the keyboard.
      pointedRow.value = undefined;
      focusedRow.value = row;
      break;
    case 'focusout':
      focusedRow.value = undefined;
  }
}
