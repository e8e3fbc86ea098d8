/**
 * Computes the time between the steps of a trace, and finds the parallel ones. Kafka does not record which
 * message caused another, so this uses only times and topics. Steps in different topics are parallel if they
 * are closer to each other than to the step before them.
 */
import type { StoredRecord } from '../../../messages/message.ts';
import type { StepTiming } from './traceProtocol.ts';

type Step = Pick<StoredRecord, 'topic' | 'timestamp'>;

/** @param steps In time order. */
export function timeSteps(steps: readonly Step[]): readonly StepTiming[] {
  let previousStage: readonly Step[] = [];
  let stage: readonly Step[] = [];
  return steps.map((step) => {
    const isParallel = belongsToStage(step, stage, previousStage);
    [previousStage, stage] = isParallel ? [previousStage, [...stage, step]] : [stage, [step]];
    const before = previousStage.at(-1);
    if (before === undefined || before.timestamp < 0) return { isParallel, after: null };
    return { isParallel, after: { topic: before.topic, elapsedMs: step.timestamp - before.timestamp } };
  });
}

function belongsToStage(step: Step, stage: readonly Step[], previousStage: readonly Step[]): boolean {
  const [first] = stage;
  const before = previousStage.at(-1);
  if (first === undefined || before === undefined || before.timestamp < 0) return false;
  // A return to the previous topic is a reply to the stage, not a part of it.
  if ([...previousStage, ...stage].some(({ topic }) => topic === step.topic)) return false;
  return step.timestamp - first.timestamp < first.timestamp - before.timestamp;
}
