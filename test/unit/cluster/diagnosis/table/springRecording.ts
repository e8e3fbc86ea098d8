/** The recording of the outcome table: one Spring program, with a listener for each way to handle errors. */
import type { MonitorInput } from './recording.ts';

export const springRecordingName = 'spring-setups';

/** Each name is also a topic and a group. */
export const setupNames = [
  'default-handler',
  'recoverer',
  'retryable-failure',
  'retryable-success',
  'deserializer',
  'wrapped-deserializer',
  'caught',
  'forgotten-ack',
  'batch',
  'transaction',
  'slow',
] as const;

export type SetupName = (typeof setupNames)[number];

/** This group reads every topic, and never fails. */
export const healthyGroup = 'audit';

/** The values in each topic, by offset: a valid message, an invalid one, and its correction. */
export const sentValues = ['5', 'seven', '7'] as const;

/** A line in the program's log. An attempt on a retry topic has the position of the original. */
export interface HandlerAttempt {
  readonly at: number;
  readonly group: string;
  readonly topic: string;
  readonly offset: number;
  readonly hasFailed: boolean;
}

export interface SpringRecording extends MonitorInput {
  readonly attempts: readonly HandlerAttempt[];
}
