/**
 * What goes on until somebody stops it, whether its view is open or not: the one list that the tree and the
 * status bar show. Whoever begins something enters it here. It knows no VS Code.
 */
import { Emitter } from '../../base/emitter.ts';
import type { GroupProtocol } from '../../client/groups/membership.ts';

export type Activity =
  /** Publishing that repeats itself; the interval in milliseconds. */
  | { readonly kind: 'schedule'; readonly topic: string; readonly interval: number }
  | {
      readonly kind: 'practice';
      readonly group: string;
      readonly topic: string;
      readonly protocol: GroupProtocol;
      readonly consumers: number;
      readonly messagesPerSecond: number;
    }
  | { readonly kind: 'example'; readonly messagesPerSecond: number }
  /** A consumer of a `.kafka` file. */
  | { readonly kind: 'consumer'; readonly topic: string };

export interface RunningActivity {
  readonly id: string;
  readonly activity: Activity;
  stop(): void;
}

export class Activities {
  readonly #running = new Map<string, RunningActivity>();
  readonly #changed = new Emitter();
  readonly onDidChange = this.#changed.event;

  /** In the order in which they have begun. */
  get running(): readonly RunningActivity[] {
    return [...this.#running.values()];
  }

  /** Also when one that runs has changed: it keeps its place. */
  add(id: string, activity: Activity, stop: () => void): void {
    this.#running.set(id, { id, activity, stop });
    this.#fireChange();
  }

  remove(id: string): void {
    if (this.#running.delete(id)) this.#fireChange();
  }

  stop(id: string): void {
    this.#running.get(id)?.stop();
  }

  #fireChange(): void {
    this.#changed.fire();
  }
}
