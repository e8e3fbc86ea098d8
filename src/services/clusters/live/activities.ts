/**
 * The list of background activities, such as a running consumer. An activity runs until it is stopped, even
 * if its view is closed. The tree and the status bar show this list. Each feature registers its own
 * activities.
 */
import { Emitter } from '../../../base/async/emitter.ts';
import type { GroupProtocol } from '../../../client/groups/membership.ts';

export type Activity =
  /** A producer that publishes repeatedly. `interval` is in milliseconds. */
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
  /** A consumer started from a `.kafka` file. */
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

  /** The activities in start order. */
  get running(): readonly RunningActivity[] {
    return [...this.#running.values()];
  }

  /** Adds an activity, or updates a running one without changing its position. */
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
