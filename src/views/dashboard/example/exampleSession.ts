/**
 * The host side of the example's status strip, the bar in the dashboard that shows and controls the example.
 */
import type { Disposable } from '../../../base/async/disposable.ts';
import type { DashboardFrame, ViewSession } from '../viewSession.ts';
import type { Example } from './example.ts';
import { type ExampleAction, exampleRequest } from './exampleProtocol.ts';

export interface ExampleSessionDependencies {
  readonly example: Pick<Example, 'view' | 'onDidChange'>;
  /** Resolves when the action has finished. */
  exampleAction(action: ExampleAction): Promise<unknown>;
}

export class ExampleSession implements ViewSession {
  readonly #frame: DashboardFrame;
  readonly #deps: ExampleSessionDependencies;
  readonly #subscription: Disposable;

  constructor(frame: DashboardFrame, dependencies: ExampleSessionDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
    this.#subscription = dependencies.example.onDidChange(() => this.#post());
  }

  receive(message: unknown): Promise<void> | undefined {
    const request = exampleRequest.safeParse(message).data;
    return request && this.#deps.exampleAction(request.action).then(() => undefined);
  }

  sendInitialState(): void {
    this.#post();
  }

  reconnect(): void {
    this.#post();
  }

  async close(): Promise<void> {
    this.#subscription.dispose();
  }

  #post(): void {
    this.#frame.postIfChanged({ type: 'example', example: this.#deps.example.view });
  }
}
