/**
 * Notifies other components when the high watermark of the metadata log advances. First, it delivers the
 * committed batches to the listener, once and in order. Next, it calls the callbacks that wait for those
 * offsets. Finally, if this node has become the leader, it reports that to the listener.
 */
import type { LeaderAndEpoch } from './messages.ts';
import type { CommittedBatch, MetadataLog } from './metadataLog.ts';
import type { Snapshot } from './snapshot.ts';

export interface QuorumListener {
  /**
   * Receives committed batches of metadata records in log order. Each batch is delivered once per run of the
   * node.
   */
  handleCommit(batches: readonly CommittedBatch[]): void;
  /**
   * Replaces all earlier state with a snapshot. Called at startup, and when the leader no longer has the
   * records that this node needs. Delivery continues after the snapshot.
   */
  handleLoadSnapshot(snapshot: Snapshot): void;
  /**
   * Reports a new leader or epoch. `leaderId` is -1 if there is no leader. If this node is the new leader,
   * the call comes only after the first record of its epoch is committed and delivered. The node's metadata
   * image is then up to date.
   */
  handleLeaderChange(leaderId: number, epoch: number): void;
}

interface CommitWaiter {
  readonly offset: number;
  readonly callback: (ok: boolean) => void;
}

export class CommitNotifier {
  readonly #log: MetadataLog;
  readonly #nodeId: number;
  readonly #listener: QuorumListener;
  #highWatermark = -1;
  #nextOffset = 0;
  #waiters: CommitWaiter[] = [];
  #delivering = false;
  #closed = false;
  #lastAnnouncedLeader: LeaderAndEpoch = { leaderId: -1, epoch: 0 };
  /**
   * Set while this node is the leader but the listener has not been notified yet. The listener is notified
   * after all earlier records are delivered.
   */
  #pendingLeadership: (LeaderAndEpoch & { readonly epochStartOffset: number }) | undefined;

  constructor(nodeId: number, log: MetadataLog, listener: QuorumListener) {
    this.#nodeId = nodeId;
    this.#log = log;
    this.#listener = listener;
  }

  /** The highest known high watermark, or -1. It never decreases. */
  get highWatermark(): number {
    return this.#highWatermark;
  }

  /** Delivers the records before `highWatermark`, which must be committed and present in this node's log. */
  advance(highWatermark: number): void {
    if (highWatermark <= this.#highWatermark) return;
    this.#highWatermark = highWatermark;
    this.#deliver();
  }

  /**
   * Delivers the latest snapshot as committed. Called at startup, and after a snapshot has replaced the log.
   */
  loadSnapshot(): void {
    const { latest } = this.#log.snapshots;
    if (latest === undefined || latest.offset <= this.#nextOffset) return;
    this.#nextOffset = latest.offset;
    this.#listener.handleLoadSnapshot(latest);
    this.advance(latest.offset);
  }

  /**
   * Calls back with true once the record at `offset` is committed and delivered, which may be immediately.
   */
  wait(offset: number, callback: (ok: boolean) => void): void {
    if (offset < this.#nextOffset) callback(true);
    else this.#waiters.push({ offset, callback });
  }

  /**
   * Calls all waiting callbacks with false, because a former leader cannot know whether their records will be
   * committed.
   */
  leadershipLost(): void {
    const waiters = this.#waiters;
    this.#waiters = [];
    for (const { callback } of waiters) callback(false);
  }

  /** Notifies the listener of the current leader. `epochStartOffset` is set if this node is the leader. */
  announce(leadership: LeaderAndEpoch, epochStartOffset: number | undefined): void {
    const { leaderId, epoch } = leadership;
    this.#pendingLeadership = undefined;
    if (leaderId === this.#lastAnnouncedLeader.leaderId && epoch === this.#lastAnnouncedLeader.epoch) return;
    if (leaderId === this.#nodeId && epochStartOffset !== undefined) {
      this.#pendingLeadership = { leaderId, epoch, epochStartOffset };
      this.#deliver();
    } else {
      this.#notifyLeaderChange(leadership);
    }
  }

  close(): void {
    this.#closed = true;
    this.#waiters = [];
  }

  /**
   * Delivers all pending records. The listener may append records in its callback. The resulting nested call
   * returns immediately, and the outer call delivers the new records too.
   */
  #deliver(): void {
    if (this.#delivering) return;
    this.#delivering = true;
    while (!this.#closed && this.#deliverNext());
    this.#delivering = false;
  }

  #deliverNext(): boolean {
    if (this.#nextOffset < this.#highWatermark) {
      const { batches, nextOffset } = this.#log.readCommitted(this.#nextOffset, this.#highWatermark);
      this.#nextOffset = nextOffset;
      if (batches.length > 0) this.#listener.handleCommit(batches);
      this.#completeWaiters();
      return true;
    }
    const pending = this.#pendingLeadership;
    if (pending === undefined || this.#nextOffset <= pending.epochStartOffset) return false;
    this.#pendingLeadership = undefined;
    this.#notifyLeaderChange(pending);
    return true;
  }

  #completeWaiters(): void {
    const completedWaiters = this.#waiters.filter(({ offset }) => offset < this.#nextOffset);
    this.#waiters = this.#waiters.filter(({ offset }) => offset >= this.#nextOffset);
    for (const { callback } of completedWaiters) callback(true);
  }

  #notifyLeaderChange({ leaderId, epoch }: LeaderAndEpoch): void {
    this.#lastAnnouncedLeader = { leaderId, epoch };
    if (!this.#closed) this.#listener.handleLeaderChange(leaderId, epoch);
  }
}
