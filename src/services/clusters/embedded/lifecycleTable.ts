/**
 * The states of the editor's cluster, and the steps that each command takes in each state. Only the steps
 * `discard` and `deleteSaved` lose data, and only the commands whose title contains "Delete" have them.
 */

export type LifecycleState =
  /** No cluster runs. It may have saved data, and its last start may have met a port conflict. */
  | 'stopped'
  /** The cluster did not start, or has ended unexpectedly. Its saved data is unchanged. */
  | 'failed'
  | 'inMemory'
  | 'onDisk';

export type LifecycleCommand =
  | 'start'
  | 'stop'
  | 'restart'
  | 'discardAndStop'
  | 'discardAndRestart'
  | 'deleteSaved'
  /** The window closes or reloads, or another window takes the cluster over. */
  | 'close';

/** A step that the user cancels ends its command. */
export type LifecycleStep =
  /** Moves the saved data to the configured place, and starts with it. A port conflict leads to `stopped`. */
  | 'launch'
  /** Saves everything, and leads to `stopped`. If that is impossible, it prompts while the cluster runs. */
  | 'save'
  /** Saves what fits into a few seconds, and leads to `stopped`. The next window starts the cluster again. */
  | 'suspend'
  /** Deletes the data in memory together with its saved copy, and leads to `stopped`. */
  | 'discard'
  /** Deletes the saved data in both places, but no snapshot. */
  | 'deleteSaved'
  /** Leads from `failed` to `stopped`. */
  | 'dismiss';

type LifecycleTable = Readonly<
  Record<LifecycleCommand, Readonly<Record<LifecycleState, readonly LifecycleStep[]>>>
>;

// biome-ignore format: the columns are aligned
export const lifecycleTable: LifecycleTable = {
  start:             { stopped: ['launch'],      inMemory: [],
                       failed:  ['launch'],      onDisk:   [] },
  stop:              { stopped: [],              inMemory: ['save'],
                       failed:  ['dismiss'],     onDisk:   ['save'] },
  restart:           { stopped: ['launch'],      inMemory: ['save', 'launch'],
                       failed:  ['launch'],      onDisk:   ['save', 'launch'] },
  discardAndStop:    { stopped: [],              inMemory: ['discard'],
                       failed:  ['dismiss'],     onDisk:   ['save'] },
  discardAndRestart: { stopped: ['launch'],      inMemory: ['discard', 'launch'],
                       failed:  ['launch'],      onDisk:   ['save', 'launch'] },
  deleteSaved:       { stopped: ['deleteSaved'], inMemory: [],
                       failed:  ['deleteSaved'], onDisk:   [] },
  // A start may be in progress while the state is still `stopped`.
  close:             { stopped: ['suspend'],     inMemory: ['suspend'],
                       failed:  [],              onDisk:   ['suspend'] },
};
