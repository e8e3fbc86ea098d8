/** The state of a search beyond the loaded messages, as the host sends it to the Messages view. */

export type SearchPhase =
  /** The offsets and the size are being requested. */
  | 'planning'
  /** Nothing has been read, because the size is large or unknown. */
  | 'confirming'
  | 'running'
  /** The user or an error stopped the search. It can continue. */
  | 'stopped'
  /** The list has reached its limit. Continuing replaces it with the next matches. */
  | 'full'
  | 'ended';

export interface SearchState {
  readonly phase: SearchPhase;
  /** Later messages are not searched. */
  readonly startedAt: number;
  /** The number of offsets, which includes transaction markers and the gaps from compaction. */
  readonly searchedCount: number;
  readonly totalCount: number;
  readonly readBytes: number;
  /** null if the size is unknown or was not requested. */
  readonly estimatedBytes: number | null;
  /** Includes the matches that have been replaced in the list. */
  readonly matchCount: number;
  /** The number of offsets after the start of an open transaction. They are not searched. */
  readonly unstableCount: number;
  /** True if some messages were deleted before the search reached them. */
  readonly hasDeleted: boolean;
  /** The first errors that left messages unsearched. */
  readonly errors: readonly string[];
}
