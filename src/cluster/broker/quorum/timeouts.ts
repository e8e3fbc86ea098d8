/** The timeouts of a KRaft quorum in milliseconds, with the same ratios as in Kafka. */

export interface QuorumTimeouts {
  /**
   * `controller.quorum.election.timeout.ms`: a node without a leader waits a random time between this and
   * twice this value.
   */
  readonly electionTimeoutMs: number;
  /** `controller.quorum.fetch.timeout.ms`: how long a follower waits for an unresponsive leader. */
  readonly fetchTimeoutMs: number;
  /** How long the leader may delay a fetch when there are no new records. */
  readonly fetchMaxWaitMs: number;
  /** `controller.quorum.request.timeout.ms`: the time after which a request counts as lost. */
  readonly requestTimeoutMs: number;
  /** `controller.quorum.retry.backoff.ms`: the pause before a failed request is sent again. */
  readonly retryBackoffMs: number;
  /** `controller.quorum.election.backoff.max.ms`: the maximum backoff after a lost election. */
  readonly electionBackoffMaxMs: number;
}

/**
 * A leader resigns after this many fetch timeouts without fetches from a majority (Kafka's
 * CHECK_QUORUM_TIMEOUT_FACTOR).
 */
export const checkQuorumFactor = 1.5;

/**
 * Derives all timeouts from the election and fetch timeouts. The defaults are Kafka's. Nodes in one process
 * can use much shorter ones, such as `quorumTimeouts(300, 600)`.
 */
export function quorumTimeouts(electionTimeoutMs = 1000, fetchTimeoutMs = 2000): QuorumTimeouts {
  return {
    electionTimeoutMs,
    fetchTimeoutMs,
    fetchMaxWaitMs: Math.floor(fetchTimeoutMs / 4),
    requestTimeoutMs: fetchTimeoutMs,
    retryBackoffMs: 20,
    electionBackoffMaxMs: electionTimeoutMs,
  };
}
