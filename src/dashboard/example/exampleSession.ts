/** The host's side of the strip that says what the example does. */
import type { Disposable } from '../../base/disposable.ts';
import type { PanelFrame, ViewSession } from '../viewSession.ts';
import type { Example } from './example.ts';
import { type ExampleAction, exampleRequest } from './exampleProtocol.ts';

export interface ExampleSessionDependencies {
  readonly example: Pick<Example, 'view' | 'onDidChange' | 'stop'>;
  /** By the commands that everybody has. */
  exampleAction(action: ExampleAction): Promise<unknown>;
}

export class ExampleSession implements ViewSession {
  readonly #frame: PanelFrame;
  readonly #to: ExampleSessionDependencies;
  readonly #listening: Disposable;

  constructor(frame: PanelFrame, dependencies: ExampleSessionDependencies) {
    this.#frame = frame;
    this.#to = dependencies;
    this.#listening = dependencies.example.onDidChange(() => this.#post());
  }

  receive(arrived: unknown): Promise<void> | undefined {
    const request = exampleRequest.safeParse(arrived).data;
    return request && this.#to.exampleAction(request.action).then(() => undefined);
  }

  greet(): void {
    this.#post();
  }

  reconnect(): void {
    this.#post();
  }

  async close(): Promise<void> {
    this.#listening.dispose();
    this.#to.example.stop();
  }

  #post(): void {
    this.#frame.postChanges({ type: 'example', example: this.#to.example.view });
  }
}
