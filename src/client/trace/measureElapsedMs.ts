/** Measures a trace's delays in time order. Kafka does not record which message caused another. */
import type { TraceStep } from './traceValue.ts';

/**
 * Returns the time since the previous step, or undefined if there is none or it has no timestamp. Steps that
 * are possibly unrelated have no delay, and are skipped.
 */
export function measureElapsedMs(steps: readonly TraceStep[], index: number): number | undefined {
  if (steps[index]?.isPossiblyUnrelated) return undefined;
  const previous =
    steps.slice(0, index).findLast((step) => !step.isPossiblyUnrelated)?.record.timestamp ?? -1;
  return previous < 0 ? undefined : (steps[index]?.record.timestamp ?? previous) - previous;
}
