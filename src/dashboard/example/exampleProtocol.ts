/** What the strip of the example and its host say to each other. Types only. */

/** From the webview. */
export interface ExampleRequest {
  readonly type: 'example';
  readonly action: ExampleAction;
}

export type ExampleAction = 'start' | 'stop' | 'remove' | 'connect';

/** To the webview. */
export interface ExampleNews {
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
