/** The time zone of the dashboard: local time or UTC. One setting selects it for all views. */

import { splitTime, type TimeParts } from '../../src/base/timeParts.ts';
import { pageLifetime } from '../page/lifetime.ts';

export const isUtc = pageLifetime.signal(false);

export function toTimeParts(at: number): TimeParts {
  return splitTime(at, isUtc.value);
}
