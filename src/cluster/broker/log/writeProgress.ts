/** The progress of the file operations of all brokers, which are performed in order. */
export interface WriteProgress {
  /** The number of operations that were ever queued. */
  readonly operationCount: number;
  /** The number of operations that have been performed. */
  readonly writtenCount: number;
}
