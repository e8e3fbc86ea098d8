/**
 * The role that appends: it announces its epoch, counts how far its followers have copied, and gives up when
 * it has not heard of a majority for too long. Answering the fetches is left to `fetchHandler.ts`.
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
  /** Where this epoch's records begin; nothing is committed by this leader until one of them is. */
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
   * -1 until a record of this epoch is committed. What was known of it before is not told: a client could see
   * it go back, since the last leader may have been ahead.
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

  /** Appends one batch. @returns its last offset */
  append(values: readonly Buffer[]): number {
    const { onChange, log, now } = this.#state.environment;
    const lastOffset = log.append(values, this.#state.epoch, now());
    onChange();
    this.#advanceHighWatermark();
    return lastOffset;
  }

  /** A voter whose log is the same as this one up to `fetchOffset` asks for more. */
  recordFetch(replicaId: number, fetchOffset: number): void {
    const { log, now } = this.#state.environment;
    if (this.progress.recordFetch(replicaId, fetchOffset, log.endOffset, now())) this.#restartCheckQuorum();
    this.#advanceHighWatermark();
  }

  /** A voter fetches a snapshot: it lives, but its log says nothing yet. */
  recordContact(replicaId: number): void {
    if (this.progress.recordContact(replicaId)) this.#restartCheckQuorum();
  }

  /** Records of older epochs are committed only together with one of this epoch (Raft §5.4.2; KIP-595). */
  #advanceHighWatermark(): void {
    const { onChange, commits, log } = this.#state.environment;
    const majorityOffset = this.progress.majorityEndOffset(log.endOffset);
    if (majorityOffset <= this.epochStartOffset || majorityOffset <= this.#highWatermark) return;
    this.#highWatermark = majorityOffset;
    onChange();
    commits.advance(majorityOffset);
  }

  #restartCheckQuorum(): void {
    this.#checkQuorumTimer.reset(this.#state.environment.timeouts.fetchTimeout * checkQuorumFactor);
  }

  /** Tells whoever does not fetch who leads, now and every half fetch timeout. */
  #announceEpoch(): void {
    const { now, timeouts } = this.#state.environment;
    const intervalMs = Math.floor(timeouts.fetchTimeout / 2);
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
