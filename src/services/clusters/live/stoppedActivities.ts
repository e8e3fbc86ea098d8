/**
 * Stores the list of running activities. After the window is closed or reloaded, the next window uses the
 * list to report which activities were stopped.
 */

import type { Disposable } from '../../../base/async/disposable.ts';
import type { StateStorage } from '../../../base/storedData/stateStorage.ts';
import type { Activities, Activity } from './activities.ts';

const storageKey = 'eddy.activities';

export class StoppedActivities {
  /** The activities that were running in the previous window. */
  readonly stopped: readonly Activity[];
  readonly #subscription: Disposable;

  constructor(activities: Activities, workspaceState: StateStorage) {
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

  /** Must be called before the activities are stopped at shutdown, or an empty list is stored. */
  dispose(): void {
    this.#subscription.dispose();
  }
}
