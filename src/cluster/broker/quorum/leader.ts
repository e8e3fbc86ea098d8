/**
 * The Raft role that appends to the log. It announces its epoch, tracks the followers' progress, and resigns
 * if a majority stops fetching. Fetch requests are handled in `fetchHandler.ts`.
 */
import { Deadline } from './deadline.ts';
import { encodeLeaderChange } from './leaderChange.ts';
import { beginQuorumEpochRequest, findMetadataPartition } from './messages.ts';
import type { QuorumState } from './quorumState.ts';
import { ReplicaProgress } from './replicaProgress.ts';
import { checkQuorumFactor } from './timeouts.ts';

export class Leader {
  readonly name = 'leader';
  readonly electionTimeLeft = 0;
  readonly progress: ReplicaProgress;
  /**
   * The first offset of this epoch. The leader commits nothing until a record of its own epoch is replicated.
   */
  readonly epochStartOffset: number;
  readonly #state: QuorumState;
  readonly #grantingVoters: readonly number[];
  readonly #checkQuorumTimer: Deadline;
  readonly #announceTimer: Deadline;
  #highWatermark = -1;

  constructor(state: QuorumState, grantingVoters: readonly number[]) {
    const { log, otherVoters, timers } = state.environment;
    this.#state = state;
    this.#grantingVoters = grantingVoters;
    this.progress = new ReplicaProgress(otherVoters);
    this.epochStartOffset = log.endOffset;
    this.#checkQuorumTimer = new Deadline(timers, () => state.resign());
    this.#announceTimer = new Deadline(timers, () => this.#announceEpoch());
  }

  /**
   * The high watermark, or -1 until a record of this epoch is committed. Before that, the previous leader may
   * have reported a higher value than this node knows. A client would then see the high watermark move
   * backwards.
   */
  get highWatermark(): number {
    return this.#highWatermark;
  }

  enter(): void {
    const { log, nodeId, otherVoters, voters } = this.#state.environment;
    const change = encodeLeaderChange(nodeId, voters, this.#grantingVoters);
    log.appendLeaderChange(this.#state.epoch, this.#state.environment.now(), change);
    if (otherVoters.length > 0) {
      this.#restartCheckQuorum();
      this.#announceEpoch();
    }
    this.#advanceHighWatermark();
  }

  leave(): void {
    this.#checkQuorumTimer.cancel();
    this.#announceTimer.cancel();
  }

  /** Appends one batch and returns its last offset. */
  append(values: readonly Buffer[]): number {
    const { onChange, log, now } = this.#state.environment;
    const lastOffset = log.append(values, this.#state.epoch, now());
    onChange();
    this.#advanceHighWatermark();
    return lastOffset;
  }

  /** Records a fetch from a voter whose log matches this one up to `fetchOffset`. */
  recordFetch(replicaId: number, fetchOffset: number): void {
    const { log, now } = this.#state.environment;
    if (this.progress.recordFetch(replicaId, fetchOffset, log.endOffset, now())) this.#restartCheckQuorum();
    this.#advanceHighWatermark();
  }

  /** Records that a voter is alive without updating its offset. Used for FetchSnapshot. */
  recordContact(replicaId: number): void {
    if (this.progress.recordContact(replicaId)) this.#restartCheckQuorum();
  }

  /**
   * Advances the high watermark to the offset that a majority has reached. Records of older epochs are
   * committed only together with a record of this epoch (Raft §5.4.2; KIP-595).
   */
  #advanceHighWatermark(): void {
    const { onChange, commits, log } = this.#state.environment;
    const majorityOffset = this.progress.majorityEndOffset(log.endOffset);
    if (majorityOffset <= this.epochStartOffset || majorityOffset <= this.#highWatermark) return;
    this.#highWatermark = majorityOffset;
    onChange();
    commits.advance(majorityOffset);
  }

  #restartCheckQuorum(): void {
    this.#checkQuorumTimer.reset(this.#state.environment.timeouts.fetchTimeoutMs * checkQuorumFactor);
  }

  /**
   * Sends BeginQuorumEpoch to the voters that are not fetching. Repeats at an interval of half the fetch
   * timeout.
   */
  #announceEpoch(): void {
    const { now, timeouts } = this.#state.environment;
    const intervalMs = Math.floor(timeouts.fetchTimeoutMs / 2);
    for (const voterId of this.progress.idleSince(now() - intervalMs)) this.#sendBeginQuorumEpoch(voterId);
    this.#announceTimer.reset(intervalMs);
  }

  #sendBeginQuorumEpoch(voterId: number): void {
    const { nodeId, requests } = this.#state.environment;
    const request = beginQuorumEpochRequest(voterId, { leaderId: nodeId, epoch: this.#state.epoch });
    requests.send(voterId, request, (response) => {
      const partition = response === undefined ? undefined : findMetadataPartition(response.topics);
      if (partition !== undefined) this.#state.maybeTransition(partition.leaderEpoch, partition.leaderId);
    });
  }
}
