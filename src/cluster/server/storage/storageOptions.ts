/** The options of a cluster on disk. `control.ts` exports them to the host. */

/**
 * When files are flushed to disk. `os` leaves it to the operating system, as Kafka does; data survives a
 * process crash but not a power failure. `always` flushes before any response that depends on the data.
 */
export type FlushPolicy = 'os' | 'always';

/**
 * What happened to stored data that could not be used: either the data was lost, or its directory was moved
 * aside.
 */
export type StorageLoss = 'lost' | 'movedAside';

export interface StorageOptions {
  /** The parent of the brokers' directories. It is created if needed. */
  readonly directory: string;
  readonly flush: FlushPolicy;
  /**
   * If true, restores the stray directories that earlier starts moved aside. A stray is a partition directory
   * that the cluster metadata does not list.
   */
  readonly restoresStrays?: boolean;
}
