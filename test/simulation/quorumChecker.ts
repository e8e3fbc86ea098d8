/**
 * Checks Raft's safety properties against what nodes persist, deliver and acknowledge. It shares no code with
 * the quorum, and throws at the first violation.
 */
import { createHash } from 'node:crypto';
import type { CommittedBatch } from '../../src/cluster/broker/quorum/metadataLog.ts';
import type { ElectionState } from '../../src/cluster/broker/quorum/quorumState.ts';
import type { Snapshot } from '../../src/cluster/broker/quorum/snapshot.ts';

export class SafetyViolation extends Error {
  override readonly name = 'SafetyViolation';
}

interface DeliveredBatch {
  readonly baseOffset: number;
  readonly epoch: number;
  readonly values: readonly string[];
  /** The digest of all batches up to and including this one. */
  readonly digest: string;
}

/** One run of a node, from its start to its crash. */
export interface Incarnation {
  readonly nodeId: number;
  /** The number of committed batches that it has delivered or loaded from a snapshot. */
  delivered: number;
  /** The digest of those batches. */
  digest: string;
  highWatermark: number;
}

export class QuorumChecker {
  /**
   * The batches that any node has delivered as committed, in order. Every node must deliver exactly these.
   */
  readonly #committed: DeliveredBatch[] = [];
  readonly #leaders = new Map<number, number>();
  readonly #saved = new Map<number, ElectionState>();
  readonly #acknowledged = new Map<number, string>();
  /** Snapshot bytes by end offset. They must be identical on all nodes. */
  readonly #snapshots = new Map<number, Buffer>();

  get committedBatches(): number {
    return this.#committed.length;
  }

  get epochsWithLeader(): number {
    return this.#leaders.size;
  }

  get acknowledgedRecords(): number {
    return this.#acknowledged.size;
  }

  onStart(nodeId: number): Incarnation {
    return { nodeId, delivered: 0, digest: '', highWatermark: -1 };
  }

  /** Checks that an epoch has at most one leader. */
  onLeader(nodeId: number, epoch: number): void {
    const other = this.#leaders.get(epoch);
    check(other === undefined || other === nodeId, `epoch ${epoch} is led by ${other} and by ${nodeId}`);
    this.#leaders.set(epoch, nodeId);
  }

  /** Checks that a node's epoch never decreases, even across restarts. */
  onStateSaved(nodeId: number, state: ElectionState): void {
    const before = this.#saved.get(nodeId);
    const isMonotonic = before === undefined || state.epoch >= before.epoch;
    check(isMonotonic, `node ${nodeId} went back from epoch ${before?.epoch} to ${state.epoch}`);
    this.#saved.set(nodeId, state);
  }

  /**
   * Checks that the high watermark never decreases within an incarnation and never exceeds the log end
   * offset.
   */
  onHighWatermark(incarnation: Incarnation, highWatermark: number, logEndOffset: number): void {
    check(
      highWatermark >= incarnation.highWatermark,
      `node ${incarnation.nodeId}: high watermark from ${incarnation.highWatermark} back to ${highWatermark}`,
    );
    check(
      highWatermark <= logEndOffset,
      `node ${incarnation.nodeId}: high watermark ${highWatermark} > ${logEndOffset}`,
    );
    incarnation.highWatermark = highWatermark;
  }

  /**
   * Checks that all nodes deliver the same batches in the same order.
   * @param holders The number of nodes with this batch in their log, including crashed ones.
   */
  onBatchDelivered(incarnation: Incarnation, batch: CommittedBatch, holders: number, nodes: number): void {
    const values = batch.records.map((record) => Buffer.from(record).toString());
    const actual = {
      baseOffset: batch.baseOffset,
      epoch: batch.epoch,
      values,
      digest: '',
    };
    const digest = createHash('sha256')
      .update(incarnation.digest + formatBatch(actual))
      .digest('hex');
    incarnation.digest = digest;
    const expected = this.#committed[incarnation.delivered];
    incarnation.delivered += 1;
    if (expected === undefined) {
      const last = this.#committed.at(-1);
      const end = last === undefined ? 0 : last.baseOffset + last.values.length;
      check(
        actual.baseOffset >= end,
        `node ${incarnation.nodeId} commits ${formatBatch(actual)} after ${formatBatch(last)}`,
      );
      check(
        holders > nodes / 2,
        `node ${incarnation.nodeId} commits ${formatBatch(actual)} on ${holders} of ${nodes} nodes`,
      );
      this.#committed.push({ ...actual, digest });
    } else {
      check(
        formatBatch(actual) === formatBatch(expected),
        `node ${incarnation.nodeId} delivers ${formatBatch(actual)}, others ${formatBatch(expected)}`,
      );
    }
  }

  /** Returns the state that a node stores in a snapshot: the count and digest of its delivered batches. */
  snapshotState(incarnation: Incarnation): string {
    return `${incarnation.delivered} ${incarnation.digest}`;
  }

  /**
   * Checks that a snapshot matches the committed batches up to its end offset and epoch, and does not move
   * the node backwards.
   */
  onSnapshotLoaded(incarnation: Incarnation, { offset, epoch, bytes }: Snapshot, state: string): void {
    const [delivered, digest = ''] = state.split(' ');
    const count = Number(delivered);
    const last = this.#committed[count - 1];
    const end = last === undefined ? -1 : last.baseOffset + last.values.length;
    const prefix = `node ${incarnation.nodeId} loads ${offset}@${epoch}`;
    check(last !== undefined && end === offset, `${prefix}, which ends with ${formatBatch(last)}`);
    check(last?.epoch === epoch, `${prefix} of ${formatBatch(last)}`);
    check(last?.digest === digest, `${prefix} with other records than were committed`);
    check(
      count >= incarnation.delivered,
      `${prefix} after ${incarnation.delivered} batches, only ${count} are in it`,
    );
    const known = this.#snapshots.get(offset);
    check(known === undefined || known.equals(bytes), `${prefix}, which has other bytes elsewhere`);
    this.#snapshots.set(offset, bytes);
    incarnation.delivered = count;
    incarnation.digest = digest;
  }

  /**
   * Checks that a new leader has delivered all batches of earlier epochs before it is notified of its
   * leadership.
   */
  onLeadershipStarted(incarnation: Incarnation, epoch: number): void {
    const missing = this.#committed.slice(incarnation.delivered).find((batch) => batch.epoch < epoch);
    check(
      missing === undefined,
      `leader ${incarnation.nodeId} of epoch ${epoch} has not delivered ${formatBatch(missing)}`,
    );
  }

  /** Records values that a leader reported as committed. The last one is at `lastOffset`. */
  onAcknowledged(lastOffset: number, values: readonly string[]): void {
    for (const [index, value] of values.entries()) {
      this.#acknowledged.set(lastOffset - values.length + 1 + index, value);
    }
  }

  /**
   * Checks that no acknowledged record is missing, none is duplicated, and all nodes have delivered
   * everything.
   */
  checkFinalState(incarnations: readonly Incarnation[]): void {
    const byOffset = new Map<number, string>();
    for (const { baseOffset, values } of this.#committed) {
      for (const [index, value] of values.entries()) byOffset.set(baseOffset + index, value);
    }
    check(new Set(byOffset.values()).size === byOffset.size, 'a record is committed twice');
    for (const [offset, value] of this.#acknowledged) {
      check(
        byOffset.get(offset) === value,
        `acknowledged ${value} at ${offset}, found ${byOffset.get(offset)}`,
      );
    }
    for (const incarnation of incarnations) {
      const hasDeliveredAll = incarnation.delivered === this.#committed.length;
      check(
        hasDeliveredAll,
        `node ${incarnation.nodeId} delivered ${incarnation.delivered} of ${this.#committed.length} batches`,
      );
    }
  }

  /** Checks that two replicas are byte-identical below the high watermark. */
  checkSameBytes(nodeId: number, bytes: Buffer, other: Buffer): void {
    check(bytes.equals(other), `the committed log of node ${nodeId} differs from another's`);
  }
}

function check(condition: boolean, message: string): void {
  if (!condition) throw new SafetyViolation(message);
}

function formatBatch(batch: DeliveredBatch | undefined): string {
  return batch === undefined ? 'nothing' : `${batch.baseOffset}@${batch.epoch}[${batch.values}]`;
}
