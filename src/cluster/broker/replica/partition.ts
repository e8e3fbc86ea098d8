/**
 * One replica of a partition: its log, its role and, on the leader, the state of its followers. It computes
 * the high watermark and the ISR, but sends no requests. Modeled on Kafka's Partition.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { PartitionRegistration, TopicImage } from '../controller/metadataImage.ts';
import { type AppendResult, rejectedAppend } from '../log/appendResult.ts';
import type { Log } from '../log/log.ts';
import type { LogConfig } from '../log/logConfig.ts';
import type { AppendRejection } from '../log/validateRecords.ts';
import { partitionKey } from '../partitionKey.ts';
import { FollowerState } from './followerState.ts';

export interface PartitionHost {
  readonly nodeId: number;
  now(): number;
  /** Returns `Timers.activeMs`, which is used to measure follower lag. */
  activeMs(): number;
  /** `replica.lag.time.max.ms` */
  readonly replicaLagTimeMaxMs: number;
  /** Returns true if the broker may join the ISR: it is registered, not fenced and not shutting down. */
  isEligible(brokerId: number): boolean;
  /** Returns the epoch of the broker's latest known registration, or -1. */
  getBrokerEpoch(brokerId: number): number;
  /**
   * Returns the time (`activeMs`) of the given broker's last fetch from this broker, or -1. The fetch counts
   * for all partitions on which the given broker is caught up.
   */
  getLastFetchMs(brokerId: number): number;
  /** Frees memory for the records, or returns the reason why they do not fit. */
  admit(partition: Partition, records: Buffer, origin: 'client' | 'coordinator'): AppendRejection | undefined;
  /** Returns true if the broker is registered and not fenced. */
  isAlive(brokerId: number): boolean;
  /** Called when the high watermark, the log or the role changes, to complete delayed operations. */
  onChange(partition: Partition): void;
  /** Marks the high watermark for the next checkpoint. */
  onHighWatermarkChange(partition: Partition): void;
  /** Requests an ISR change from the controller. The result arrives through the metadata log. */
  alterIsr(partition: Partition, isr: readonly number[]): void;
}

export type ReplicaRole = 'leader' | 'follower' | 'none';

type RegistrationState = Pick<
  PartitionRegistration,
  'leader' | 'leaderEpoch' | 'partitionEpoch' | 'replicas' | 'isr'
>;

/** The state before the first registration arrives from the metadata log. */
const notRegistered: RegistrationState = {
  leader: -1,
  leaderEpoch: -1,
  partitionEpoch: -1,
  replicas: [],
  isr: [],
};

export class Partition {
  readonly topic: TopicImage;
  readonly index: number;
  /** The key that delayed operations watch in the purgatory. */
  readonly key: string;
  readonly log: Log;
  role: ReplicaRole = 'none';
  /** The state from the metadata log. Partitions with equal state share one object. */
  #registration: RegistrationState = notRegistered;
  readonly #host: PartitionHost;
  #highWatermark: number;
  /** The other replicas. Empty unless this replica is the leader. */
  #followers: readonly FollowerState[] = noFollowers;
  /**
   * The ISR proposed to the controller. The high watermark waits for its members too, but they do not count
   * toward min.insync.replicas.
   */
  #pendingIsr: readonly number[] | undefined;
  #epochStartOffset = 0;

  constructor(host: PartitionHost, topic: TopicImage, index: number, log: Log, highWatermark: number) {
    this.#host = host;
    this.topic = topic;
    this.index = index;
    this.key = partitionKey(topic.id, index);
    this.log = log;
    this.#highWatermark = Math.max(log.logStartOffset, Math.min(highWatermark, log.logEndOffset));
  }

  get leader(): number {
    return this.#registration.leader;
  }

  get leaderEpoch(): number {
    return this.#registration.leaderEpoch;
  }

  get partitionEpoch(): number {
    return this.#registration.partitionEpoch;
  }

  get replicas(): readonly number[] {
    return this.#registration.replicas;
  }

  get isr(): readonly number[] {
    return this.#registration.isr;
  }

  get highWatermark(): number {
    return this.#highWatermark;
  }

  /** The limit for read_committed consumers. */
  get lastStableOffset(): number {
    return this.log.lastStableOffset(this.#highWatermark);
  }

  /**
   * True on a new leader until the high watermark reaches the start of the leader's epoch. Until then, the
   * high watermark may be lower than the value that the previous leader reported (KIP-207).
   */
  get isHighWatermarkStale(): boolean {
    return this.role === 'leader' && this.#highWatermark < this.#epochStartOffset;
  }

  /** min.insync.replicas, capped at the number of replicas. */
  get effectiveMinIsr(): number {
    return Math.min(this.log.configs.minInsyncReplicas, this.replicas.length);
  }

  get underMinIsr(): boolean {
    return this.isr.length < this.effectiveMinIsr;
  }

  get isrChangePending(): boolean {
    return this.#pendingIsr !== undefined;
  }

  /**
   * Applies the partition's state from the metadata log. Returns true if the leader epoch or the role
   * changed.
   */
  applyRegistration(registration: PartitionRegistration): boolean {
    const isNewEpoch = registration.leaderEpoch !== this.leaderEpoch;
    const previousRole = this.role;
    this.#registration = registration;
    this.#pendingIsr = undefined;
    const isLeader = registration.leader === this.#host.nodeId;
    this.role = isLeader ? 'leader' : registration.leader === -1 ? 'none' : 'follower';
    if (isLeader && (isNewEpoch || previousRole !== 'leader')) this.#startLeading();
    if (isLeader) this.#updateFollowers();
    else this.#followers = noFollowers;
    if (isLeader) this.reevaluateFollowers();
    const awaitsAnyFollower = this.#followers.some(({ replica }) => this.awaitsFirstFetch(replica));
    if (isNewEpoch || previousRole !== this.role || awaitsAnyFollower) this.#host.onChange(this);
    return isNewEpoch || previousRole !== this.role;
  }

  /** Applies new configs. A lower min.insync.replicas can advance the high watermark. */
  updateConfigs(configs: LogConfig): void {
    this.log.updateConfigs(configs);
    this.#advanceHighWatermark();
    if (this.role === 'leader') this.#host.onChange(this);
  }

  /** Appends records from a client or a local coordinator. Leader only. */
  append(records: Buffer, origin: 'client' | 'coordinator'): AppendResult {
    const rejection = this.#host.admit(this, records, origin);
    if (rejection !== undefined) return rejectedAppend(rejection);
    const endBefore = this.log.logEndOffset;
    const result = this.log.appendAsLeader(records, this.leaderEpoch, this.#host.now(), origin);
    if (result.error === 0 && !result.duplicate) {
      for (const follower of this.#followers) {
        if (follower.logEndOffset === endBefore)
          follower.markCaughtUpAt(this.#host.getLastFetchMs(follower.replica));
      }
      this.#advanceHighWatermark();
      this.#host.onChange(this);
    }
    return result;
  }

  /**
   * Checks whether records that were appended in `leaderEpoch` are replicated.
   * @param requiredOffset the offset after the last record
   * @returns 0 if enough replicas have them, an error code, or undefined while replication is in progress
   */
  checkReplication(leaderEpoch: number, requiredOffset: number): number | undefined {
    if (this.role !== 'leader' || this.leaderEpoch !== leaderEpoch) return errorCodes.NOT_LEADER_OR_FOLLOWER;
    if (this.#highWatermark < requiredOffset) return undefined;
    return this.underMinIsr ? errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND : errorCodes.NONE;
  }

  /**
   * Records a follower's fetch, which acknowledges all records before `fetchOffset`. Leader only.
   * @param brokerEpoch the follower's broker epoch. Fetches that it sent before a restart are ignored,
   * because it may have lost the acknowledged records.
   */
  recordFollowerFetch(
    replica: number,
    brokerEpoch: number,
    fetchOffset: number,
    logStartOffset: number,
  ): void {
    const follower = this.#follower(replica);
    if (follower === undefined || brokerEpoch < follower.brokerEpoch) return;
    if (brokerEpoch < this.#host.getBrokerEpoch(replica)) return;
    const previousLogStart = follower.logStartOffset;
    follower.brokerEpoch = brokerEpoch;
    follower.recordFetch(fetchOffset, logStartOffset, this.log.logEndOffset, this.#host.activeMs());
    this.#maybeExpandIsr(replica);
    this.#advanceHighWatermark();
    // A DeleteRecords request may be waiting for the follower's log start offset to advance.
    if (logStartOffset > previousLogStart) this.#host.onChange(this);
  }

  /**
   * Returns true if this leader has not yet recorded the follower's fetch offset. The follower may already
   * have sent the offset earlier in its fetch session.
   */
  awaitsFirstFetch(replica: number): boolean {
    return this.#follower(replica)?.logEndOffset === -1;
  }

  /**
   * Recomputes the ISR and high watermark without a new fetch. It is called periodically, and after the
   * brokers or the ISR have changed. Leader only.
   */
  reevaluateFollowers(): void {
    if (this.role !== 'leader') return;
    this.#maybeExpandIsr();
    this.#advanceHighWatermark();
  }

  /**
   * Removes replicas from the ISR that have not caught up within replica.lag.time.max.ms. Called periodically
   * on the leader.
   */
  maybeShrinkIsr(): void {
    if (this.role !== 'leader' || this.#pendingIsr !== undefined) return;
    const remainingIsr = this.isr.filter(
      (replica) => replica === this.#host.nodeId || !this.#isLagging(replica),
    );
    if (remainingIsr.length < this.isr.length) this.#proposeIsr(remainingIsr);
  }

  /**
   * Clears the proposed ISR after the controller has rejected it. A later fetch or check may propose one
   * again.
   */
  onIsrRejected(): void {
    this.#pendingIsr = undefined;
    this.#advanceHighWatermark();
  }

  /** Appends fetched batches, and applies the leader's high watermark and log start offset. Follower only. */
  appendFetched(batches: readonly Buffer[], leaderHighWatermark: number, leaderLogStart: number): void {
    this.log.host.advanceTime(this.#host.now());
    if (batches.length > 0) this.log.appendAsFollower(batches);
    if (leaderLogStart > this.log.logStartOffset) this.log.advanceLogStartOffset(leaderLogStart);
    this.#setHighWatermark(Math.min(leaderHighWatermark, this.log.logEndOffset));
    if (batches.length > 0) this.#host.onChange(this);
  }

  /**
   * Removes the records that the leader does not have. Followers never truncate to the high watermark
   * (KIP-101).
   */
  truncateTo(offset: number): void {
    this.log.truncateTo(offset);
    this.#moveHighWatermark(Math.min(this.#highWatermark, this.log.logEndOffset));
  }

  /** Empties the log and restarts it at the leader's log start offset. Follower only. */
  truncateFullyAndStartAt(offset: number): void {
    this.log.truncateFullyAndStartAt(offset);
    this.#moveHighWatermark(offset);
  }

  /**
   * The lowest log start offset of the leader and its live followers. All earlier records are permanently
   * deleted. It is -1 until each of these followers has fetched.
   */
  get lowWatermark(): number {
    let lowest = this.log.logStartOffset;
    for (const follower of this.#followers) {
      const { replica } = follower;
      if (this.#host.isAlive(replica)) lowest = Math.min(lowest, follower.logStartOffset);
    }
    return lowest;
  }

  /**
   * Advances the log start offset to `offset`. Followers receive it with their next fetch. Leader only.
   * @returns an error code, which is also 0 if the log already starts at or after `offset`
   */
  deleteRecordsBefore(offset: number): number {
    const { cleanupPolicy } = this.log.configs;
    if (cleanupPolicy.includes('compact') && !cleanupPolicy.includes('delete')) {
      return errorCodes.POLICY_VIOLATION;
    }
    if (offset < 0 || offset > this.#highWatermark) return errorCodes.OFFSET_OUT_OF_RANGE;
    this.log.advanceLogStartOffset(offset, 'deleteRecords');
    this.#host.onChange(this);
    return errorCodes.NONE;
  }

  /** Deletes the committed records before `offset`, in any role. */
  dropBefore(offset: number): void {
    const previousLogStart = this.log.logStartOffset;
    this.log.advanceLogStartOffset(Math.min(offset, this.#highWatermark));
    if (this.log.logStartOffset !== previousLogStart) this.#host.onChange(this);
  }

  /** Continues at the end of the log after a reset has emptied all replicas, in any role. */
  onEmptied(): void {
    if (this.role === 'leader') this.log.epochs.assign(this.leaderEpoch, this.log.logEndOffset);
    this.#moveHighWatermark(this.log.logEndOffset);
    this.#host.onChange(this);
  }

  #startLeading(): void {
    this.#epochStartOffset = this.log.logEndOffset;
    this.log.epochs.assign(this.leaderEpoch, this.#epochStartOffset);
    this.#followers = noFollowers;
  }

  /** Updates the follower list. A reassignment can add and remove replicas without a leader change. */
  #updateFollowers(): void {
    const now = this.#host.activeMs();
    this.#followers = this.replicas
      .filter((replica) => replica !== this.#host.nodeId)
      .map(
        (replica) => this.#follower(replica) ?? new FollowerState(replica, now, this.isr.includes(replica)),
      );
  }

  #follower(replica: number): FollowerState | undefined {
    return this.#followers.find((follower) => follower.replica === replica);
  }

  /**
   * Advances the high watermark to the lowest log end offset of the ISR and the replicas about to join it. It
   * never decreases, and does not advance while the ISR is smaller than min.insync.replicas.
   */
  #advanceHighWatermark(): void {
    if (this.role !== 'leader' || this.underMinIsr) return;
    const end = this.log.logEndOffset;
    let lowest = end;
    for (const follower of this.#followers) {
      const { replica } = follower;
      const isCounted =
        this.isr.includes(replica) ||
        this.#pendingIsr?.includes(replica) === true ||
        (this.#host.isEligible(replica) && follower.isCaughtUp(end, this.#host));
      if (isCounted) lowest = Math.min(lowest, follower.logEndOffset);
    }
    if (lowest > this.#highWatermark) {
      this.#setHighWatermark(lowest);
      this.#host.onChange(this);
    }
  }

  #setHighWatermark(offset: number): void {
    this.#moveHighWatermark(Math.max(this.#highWatermark, this.log.logStartOffset, offset));
  }

  #moveHighWatermark(offset: number): void {
    if (offset === this.#highWatermark) return;
    this.#highWatermark = offset;
    this.#host.onHighWatermarkChange(this);
  }

  /**
   * Proposes to expand the ISR with a follower that has caught up.
   * @param fetchingReplica the replica that has just fetched. Any other replica may have stopped since its
   * last fetch, so it is added only if it is not lagging.
   */
  #maybeExpandIsr(fetchingReplica?: number): void {
    if (this.#pendingIsr !== undefined || this.isr.length === this.replicas.length) return;
    for (const follower of this.#followers) {
      const { replica } = follower;
      const caughtUp =
        follower.logEndOffset >= this.#highWatermark && follower.logEndOffset >= this.#epochStartOffset;
      if (this.isr.includes(replica) || !caughtUp || !this.#host.isEligible(replica)) continue;
      // Ignore progress that the follower made before its broker restarted (KIP-903).
      if (follower.brokerEpoch !== this.#host.getBrokerEpoch(replica)) continue;
      if (replica !== fetchingReplica && this.#isLagging(replica)) continue;
      this.#proposeIsr([...this.isr, replica]);
      return;
    }
  }

  #proposeIsr(isr: readonly number[]): void {
    this.#pendingIsr = isr;
    this.#host.alterIsr(this, isr);
  }

  #isLagging(replica: number): boolean {
    const follower = this.#follower(replica);
    return follower !== undefined && !follower.isCaughtUp(this.log.logEndOffset, this.#host);
  }
}

const noFollowers: readonly FollowerState[] = [];
