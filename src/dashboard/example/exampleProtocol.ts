/** The messages between the example's status strip and the host. */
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
