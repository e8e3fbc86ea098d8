/**
 * What went on when the window closed or was reloaded, which ends it: the next window can say so. It knows no
 * VS Code.
 */

import type { Disposable } from '../../base/disposable.ts';
import type { Activities, Activity } from './activities.ts';

const key = 'eddy.activities';

/** What a workspace remembers. */
interface Memory {
  get<Value>(key: string): Value | undefined;
  update(key: string, value: unknown): PromiseLike<void>;
}

export class StoppedActivities {
  /** Those of the window before. */
  readonly stopped: readonly Activity[];
  readonly #listening: Disposable;

  constructor(activities: Activities, memory: Memory) {
    this.stopped = memory.get<readonly Activity[]>(key) ?? [];
    let kept = JSON.stringify(this.stopped);
    const keep = (): void => {
      const running = activities.running.map(({ activity }) => activity);
      const now = JSON.stringify(running);
      if (now === kept) return;
      kept = now;
      void memory.update(key, running);
    };
    keep();
    this.#listening = activities.onDidChange(keep);
  }

  /** To be called before anything ends with the window. */
  dispose(): void {
    this.#listening.dispose();
  }
}
