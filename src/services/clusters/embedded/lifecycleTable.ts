/**
 * The states of the editor's cluster, and the steps that each command takes in each state. Only the step
 * `deleteSaved` loses stored data, and only the commands whose title contains "Delete" have it.
 */

export type LifecycleState =
  /** No cluster runs. It may have saved data, and its last start may have met a port conflict. */
  | 'stopped'
  /** The cluster did not start, or has ended unexpectedly. Its saved data is unchanged. */
  | 'failed'
  | 'temporary'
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

export type LifecycleStep =
  /** Converts an earlier version's save, and starts the cluster. A port conflict leads to `stopped`. */
  | 'launch'
  /** Leads to `stopped`, also in the next window. */
  | 'stop'
  /** Leads to `stopped`. The next window starts a stored cluster again. */
  | 'suspend'
  /** Leads to `stopped`, even if the brokers do not respond. */
  | 'dismiss'
  /** Deletes the stored data, but no snapshot. */
  | 'deleteSaved';

type LifecycleTable = Readonly<
  Record<LifecycleCommand, Readonly<Record<LifecycleState, readonly LifecycleStep[]>>>
>;

// biome-ignore format: the columns are aligned
export const lifecycleTable: LifecycleTable = {
  start:             { stopped: ['launch'],                 temporary: [],
                       failed:  ['launch'],                 onDisk:    [] },
  stop:              { stopped: [],                         temporary: ['dismiss'],
                       failed:  ['dismiss'],                onDisk:    ['stop'] },
  restart:           { stopped: ['launch'],                 temporary: ['dismiss', 'launch'],
                       failed:  ['launch'],                 onDisk:    ['stop', 'launch'] },
  discardAndStop:    { stopped: [],                         temporary: ['dismiss'],
                       failed:  ['dismiss'],                onDisk:    ['dismiss', 'deleteSaved'] },
  discardAndRestart: { stopped: ['launch'],                 temporary: ['dismiss', 'launch'],
                       failed:  ['launch'],                 onDisk:    ['dismiss', 'deleteSaved', 'launch'] },
  // The stored data may have caused the failure.
  deleteSaved:       { stopped: ['deleteSaved'],            temporary: [],
                       failed:  ['deleteSaved', 'dismiss'], onDisk:    [] },
  // A start may be in progress while the state is still `stopped`.
  close:             { stopped: ['suspend'],                temporary: ['suspend'],
                       failed:  [],                         onDisk:    ['suspend'] },
};
