/**
 * What went on when the window closed or was reloaded, which ends it: the next window can say so. It knows no
 * VS Code.
 */

import type { Disposable } from '../../base/disposable.ts';
import type { Activities, Activity } from './activities.ts';

const storageKey = 'eddy.activities';

/** What a workspace remembers. */
interface WorkspaceState {
  get<Value>(storageKey: string): Value | undefined;
  update(storageKey: string, value: unknown): PromiseLike<void>;
}

export class StoppedActivities {
  /** Those of the window before. */
  readonly stopped: readonly Activity[];
  readonly #subscription: Disposable;

  constructor(activities: Activities, workspaceState: WorkspaceState) {
    this.stopped = workspaceState.get<readonly Activity[]>(storageKey) ?? [];
    let savedJson = JSON.stringify(this.stopped);
    const save = (): void => {
      const running = activities.running.map(({ activity }) => activity);
      const json = JSON.stringify(running);
      if (json === savedJson) return;
      savedJson = json;
      void workspaceState.update(storageKey, running);
    };
    save();
    this.#subscription = activities.onDidChange(save);
  }

  /** To be called before anything ends with the window. */
  dispose(): void {
    this.#subscription.dispose();
  }
}
