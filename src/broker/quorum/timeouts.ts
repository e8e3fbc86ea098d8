/** The timeouts of a KRaft quorum in milliseconds, with the same ratios as in Kafka. */

export interface QuorumTimeouts {
  /**
   * `controller.quorum.election.timeout.ms`: a node without a leader waits a random time between this and
   * twice this value.
   */
  readonly electionTimeout: number;
  /** `controller.quorum.fetch.timeout.ms`: how long a follower waits for an unresponsive leader. */
  readonly fetchTimeout: number;
  /** How long the leader may delay a fetch when there are no new records. */
  readonly fetchMaxWait: number;
  /** `controller.quorum.request.timeout.ms`: the time after which a request counts as lost. */
  readonly requestTimeout: number;
  /** `controller.quorum.retry.backoff.ms`: the pause before a failed request is sent again. */
  readonly retryBackoff: number;
  /** `controller.quorum.election.backoff.max.ms`: the maximum backoff after a lost election. */
  readonly electionBackoffMax: number;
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
export function quorumTimeouts(electionTimeout = 1000, fetchTimeout = 2000): QuorumTimeouts {
  return {
    electionTimeout,
    fetchTimeout,
    fetchMaxWait: Math.floor(fetchTimeout / 4),
    requestTimeout: fetchTimeout,
    retryBackoff: 20,
    electionBackoffMax: electionTimeout,
  };
}
