/**
 * The messages between the host and the example's status strip, the bar in the dashboard that shows and
 * controls the example.
 */
import * as z from 'zod/mini';
import { type Infer, request } from '../requestSchema.ts';

/** A request from the status strip to the host. */
export type ExampleRequest = Infer<typeof exampleRequest>;
export const exampleRequest = request('example', { action: z.enum(['start', 'stop', 'remove', 'connect']) });

export type ExampleAction = ExampleRequest['action'];

/** A message from the host to the status strip. */
export interface ExampleUpdate {
  readonly type: 'example';
  /** null if the example has not run on the selected cluster. */
  readonly example: ExampleView | null;
}

export interface ExampleView {
  readonly topic: string;
  readonly group: string;
  readonly messagesPerSecond: number;
  /** False after publishing was stopped. */
  readonly isRunning: boolean;
}
