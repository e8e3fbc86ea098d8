/**
 * One replica of one partition: its log, its role, and, while it leads, what it knows of its followers.
 * It decides the high watermark and who is in sync; it sends nothing itself (after Kafka's Partition).
 */
import { errorCodes } from '../../protocol/errors.ts';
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
  /** How long followers have been behind is a difference of this (`Timers.lived`). */
  lived(): number;
  /** `replica.lag.time.max.ms` */
  readonly replicaLagTimeMaxMs: number;
  /** Whether a broker may join the in-sync replicas: registered, not fenced, not shutting down. */
  isEligible(brokerId: number): boolean;
  /** Of the latest registration that is known of a broker; -1 without one. */
  getBrokerEpoch(brokerId: number): number;
  /**
   * When a broker last fetched anything from this one, in lived time, -1 for never: that goes for all that it
   * is level with.
   */
  getLastFetchMs(brokerId: number): number;
  /** Makes room in memory for records, or says why there is none. */
  admit(bytes: number, origin: 'client' | 'coordinator'): AppendRejection | undefined;
  /** Whether a broker is registered and not fenced. */
  isAlive(brokerId: number): boolean;
  /** The high watermark moved, records came, or the role changed: whoever waits is tried again. */
  onChange(partition: Partition): void;
  /** To be written down by and by. */
  onHighWatermarkChange(partition: Partition): void;
  /** Asks the controller for another ISR; the partition goes on when the metadata log tells the outcome. */
  alterIsr(partition: Partition, isr: readonly number[]): void;
}

export type ReplicaRole = 'leader' | 'follower' | 'none';

type RegistrationState = Pick<
  PartitionRegistration,
  'leader' | 'leaderEpoch' | 'partitionEpoch' | 'replicas' | 'isr'
>;

/** Until the metadata log has told. */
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
  /** What purgatories watch. */
  readonly key: string;
  readonly log: Log;
  role: ReplicaRole = 'none';
  /** What the metadata log says: one object for all partitions of which it says the same. */
  #registration: RegistrationState = notRegistered;
  readonly #host: PartitionHost;
  #highWatermark: number;
  /** As leader only: the other replicas. */
  #followers: readonly FollowerState[] = noFollowers;
  /** Asked of the controller and not settled: counts for the high watermark, not for min.insync.replicas. */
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

  /** Where read_committed readers stop. */
  get lastStableOffset(): number {
    return this.log.lastStableOffset(this.#highWatermark);
  }

  /**
   * As leader: whether some of what it found when it was elected is not known to be committed yet. Until then
   * its high watermark may be lower than what the leader before has told (KIP-207).
   */
  get isHighWatermarkStale(): boolean {
    return this.role === 'leader' && this.#highWatermark < this.#epochStartOffset;
  }

  /** min.insync.replicas, which cannot ask for more replicas than there are. */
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
   * Takes over what the metadata log says of this partition.
   * @returns whether the leader or its epoch changed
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

  /** Other settings hold from now on. Fewer replicas may be enough to commit what waits. */
  updateConfigs(configs: LogConfig): void {
    this.log.updateConfigs(configs);
    this.#advanceHighWatermark();
    if (this.role === 'leader') this.#host.onChange(this);
  }

  /** As leader: appends what a client or a coordinator of this node sent. */
  append(records: Buffer, origin: 'client' | 'coordinator'): AppendResult {
    // The log refuses larger ones by itself: no room is made for them.
    const bytes = Math.min(records.length, this.log.configs.maxMessageBytes);
    const rejection = this.#host.admit(bytes, origin);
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
   * What has become of records that this replica appended as leader of `leaderEpoch`.
   * @param requiredOffset the offset after the last of them
   * @returns an error number, 0 when enough replicas have them, undefined while they are still on their way
   */
  checkReplication(leaderEpoch: number, requiredOffset: number): number | undefined {
    if (this.role !== 'leader' || this.leaderEpoch !== leaderEpoch) return errorCodes.NOT_LEADER_OR_FOLLOWER;
    if (this.#highWatermark < requiredOffset) return undefined;
    return this.underMinIsr ? errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND : errorCodes.NONE;
  }

  /**
   * As leader: a follower asks for records from `fetchOffset`, which says that it holds all before it.
   * @param brokerEpoch of the start that asks: what an earlier one had may be lost, however late its request
   * arrives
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
    follower.recordFetch(fetchOffset, logStartOffset, this.log.logEndOffset, this.#host.lived());
    this.#maybeExpandIsr(replica);
    this.#advanceHighWatermark();
    // A request to delete records may have waited for this.
    if (logStartOffset > previousLogStart) this.#host.onChange(this);
  }

  /**
   * As leader: whether it has yet to hear how far a follower is, which may have been one before and said so
   * then.
   */
  awaitsFirstFetch(replica: number): boolean {
    return this.#follower(replica)?.logEndOffset === -1;
  }

  /**
   * As leader: followers may count otherwise although none of them has said anything new, since a broker came
   * or went, time passed, or another ISR holds.
   */
  reevaluateFollowers(): void {
    if (this.role !== 'leader') return;
    this.#maybeExpandIsr();
    this.#advanceHighWatermark();
  }

  /**
   * As leader, now and then: drops replicas from the ISR that have not caught up for replica.lag.time.max.ms.
   */
  maybeShrinkIsr(): void {
    if (this.role !== 'leader' || this.#pendingIsr !== undefined) return;
    const remainingIsr = this.isr.filter(
      (replica) => replica === this.#host.nodeId || !this.#isLagging(replica),
    );
    if (remainingIsr.length < this.isr.length) this.#proposeIsr(remainingIsr);
  }

  /** The controller refused the ISR that was asked for, for good; the next news or check may ask again. */
  onIsrRejected(): void {
    this.#pendingIsr = undefined;
    this.#advanceHighWatermark();
  }

  /** As follower: what a fetch brought, and how far the leader's high watermark and log start are. */
  appendFetched(batches: readonly Buffer[], leaderHighWatermark: number, leaderLogStart: number): void {
    if (batches.length > 0) this.log.appendAsFollower(batches);
    if (leaderLogStart > this.log.logStartOffset) this.log.advanceLogStartOffset(leaderLogStart);
    this.#setHighWatermark(Math.min(leaderHighWatermark, this.log.logEndOffset));
    if (batches.length > 0) this.#host.onChange(this);
  }

  /** As follower: removes what the leader does not have. Never by the high watermark (KIP-101). */
  truncateTo(offset: number): void {
    this.log.truncateTo(offset);
    this.#moveHighWatermark(Math.min(this.#highWatermark, this.log.logEndOffset));
  }

  /** As follower: the leader no longer has what this log ends with; begin anew where the leader begins. */
  restartAt(offset: number): void {
    this.log.truncateFullyAndStartAt(offset);
    this.#moveHighWatermark(offset);
  }

  /**
   * As leader: the least log start offset of this replica and of those followers whose broker is alive: all
   * before it is gone for good. -1 while one of them has not fetched yet.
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
   * As leader: nothing before `offset` is to be read any more. Followers learn it with their next fetch.
   * @returns an error number; 0 also when the log starts there or later already
   */
  deleteRecordsBefore(offset: number): number {
    const { cleanupPolicy } = this.log.configs;
    if (cleanupPolicy.includes('compact') && !cleanupPolicy.includes('delete')) {
      return errorCodes.POLICY_VIOLATION;
    }
    if (offset < 0 || offset > this.#highWatermark) return errorCodes.OFFSET_OUT_OF_RANGE;
    this.log.advanceLogStartOffset(offset);
    this.#host.onChange(this);
    return errorCodes.NONE;
  }

  /** Whatever the role: records before `offset` go, as far as they are known to be committed. */
  dropBefore(offset: number): void {
    const previousRole = this.log.logStartOffset;
    this.log.advanceLogStartOffset(Math.min(offset, this.#highWatermark));
    if (this.log.logStartOffset !== previousRole) this.#host.onChange(this);
  }

  #startLeading(): void {
    this.#epochStartOffset = this.log.logEndOffset;
    this.log.epochs.assign(this.leaderEpoch, this.#epochStartOffset);
    this.#followers = noFollowers;
  }

  /** A reassignment adds replicas, and takes some away, under a leader that stays. */
  #updateFollowers(): void {
    const now = this.#host.lived();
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
   * min(log end offset) over the in-sync replicas and those that are about to be; never back, never below min
   * ISR.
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
   * @param fetchingReplica has just fetched; of the others it is not known whether they still do, unless they are
   * level
   */
  #maybeExpandIsr(fetchingReplica?: number): void {
    if (this.#pendingIsr !== undefined || this.isr.length === this.replicas.length) return;
    for (const follower of this.#followers) {
      const { replica } = follower;
      const caughtUp =
        follower.logEndOffset >= this.#highWatermark && follower.logEndOffset >= this.#epochStartOffset;
      if (this.isr.includes(replica) || !caughtUp || !this.#host.isEligible(replica)) continue;
      // What an earlier start of the broker had says nothing of this one (KIP-903).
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
