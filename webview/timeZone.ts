/** The time zone of the dashboard: local time or UTC. One setting selects it for all views. */
import { signal } from '@preact/signals-core';
import { splitTime, type TimeParts } from '../src/base/timeParts.ts';

export const isUtc = signal(false);

export function toTimeParts(at: number): TimeParts {
  return splitTime(at, isUtc.value);
}
