/** The messages between the example's status strip and the host. */
import * as z from 'zod/mini';
import { type Infer, request } from '../requestSchema.ts';

/** From the webview. */
export type ExampleRequest = Infer<typeof exampleRequest>;
export const exampleRequest = request('example', { action: z.enum(['start', 'stop', 'remove', 'connect']) });

export type ExampleAction = ExampleRequest['action'];

/** To the webview. */
export interface ExampleUpdate {
  readonly type: 'example';
  /** null = there is none on the cluster that is worked with. */
  readonly example: ExampleView | null;
}

export interface ExampleView {
  readonly topic: string;
  readonly group: string;
  readonly messagesPerSecond: number;
  /** Messages arrive; else they did until somebody stopped them. */
  readonly isRunning: boolean;
}
