/** Orders the steps of a trace by time. */
import type { TraceStep } from './traceValue.ts';

/**
 * Kafka Streams copies the timestamp of its input to its output, so ties are common. In a tie, a step that
 * returns to a topic comes after a step that reaches a topic for the first time.
 */
export function sortSteps(steps: readonly TraceStep[]): readonly TraceStep[] {
  const visitCounts = new Map<string, number>();
  return steps
    .toSorted(
      ({ record: a }, { record: b }) =>
        a.timestamp - b.timestamp ||
        a.topic.localeCompare(b.topic) ||
        a.partition - b.partition ||
        a.offset - b.offset,
    )
    .map((step) => {
      const visit = (visitCounts.get(step.record.topic) ?? 0) + 1;
      visitCounts.set(step.record.topic, visit);
      return { step, visit };
    })
    .sort((a, b) => a.step.record.timestamp - b.step.record.timestamp || a.visit - b.visit)
    .map(({ step }) => step);
}
