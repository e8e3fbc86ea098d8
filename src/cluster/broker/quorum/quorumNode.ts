/**
 * One voter in the KRaft quorum, which elects a leader and commits the metadata log. It handles Kafka's
 * requests as decoded objects and does not interpret the records. Time, randomness, storage and network are
 * injected.
 */
import { assert } from '../assert.ts';
import type { Log } from '../log/log.ts';
import type { Timers } from '../timers.ts';
import { CommitNotifier, type QuorumListener } from './commitNotifier.ts';
import { handleBeginQuorumEpoch, handleEndQuorumEpoch, handleVote } from './epochHandlers.ts';
import { FetchHandler } from './fetchHandler.ts';
import {
  type BeginQuorumEpochRequest,
  type EndQuorumEpochRequest,
  endQuorumEpochRequest,
  type FetchRequest,
  type FetchResponse,
  type FetchSnapshotRequest,
  type FetchSnapshotResponse,
  type LeaderResponse,
  type OffsetAndEpoch,
  type QuorumApi,
  type QuorumRequest,
  type QuorumRequests,
  type QuorumResponse,
  type VoteRequest,
  type VoteResponse,
} from './messages.ts';
import { MetadataLog, type SnapshotRetention } from './metadataLog.ts';
import { QuorumRequestManager, type QuorumTransport } from './quorumRequestManager.ts';
import { QuorumState, type QuorumStateStore, type Role } from './quorumState.ts';
import type { VoterState } from './replicaProgress.ts';
import { encodeSnapshot, type SnapshotContents } from './snapshot.ts';
import { handleFetchSnapshot } from './snapshotHandler.ts';
import type { SnapshotStore } from './snapshotStore.ts';
import { type QuorumTimeouts, quorumTimeouts } from './timeouts.ts';

export type { CommittedBatch } from './metadataLog.ts';

export interface QuorumOptions {
  readonly nodeId: number;
  /** All voters, including this node. The set is static (KIP-853 is not supported). */
  readonly voters: readonly number[];
  /** Written only by this node. Its contents are treated as durable. */
  readonly log: Log;
  /** Written only by this node, and also treated as durable. */
  readonly snapshots: SnapshotStore;
  readonly store: QuorumStateStore;
  readonly timers: Timers;
  /** Returns a number in [0, 1). */
  random(): number;
  /** Wall clock in milliseconds, for the timestamps of records and fetches. */
  now(): number;
  readonly send: QuorumTransport;
  readonly listener: QuorumListener;
  /** Defaults to Kafka's timeouts. */
  readonly timeouts?: QuorumTimeouts;
  /**
   * `controller.quorum.fetch.max.bytes` (KIP-1219). Defaults to 1 MiB, as in Kafka. A single batch may be
   * larger.
   */
  readonly fetchMaxBytes?: number;
  /** Defaults to unlimited retention. */
  readonly retention?: SnapshotRetention;
}

/** The data for DescribeQuorum. Values that only the leader knows are -1 on other nodes. */
export interface QuorumDescription {
  readonly leaderId: number;
  readonly epoch: number;
  readonly highWatermark: number;
  readonly voters: readonly VoterState[];
}

export class QuorumNode {
  readonly #options: QuorumOptions;
  readonly #log: MetadataLog;
  readonly #requests: QuorumRequestManager;
  readonly #commits: CommitNotifier;
  readonly #state: QuorumState;
  readonly #fetchHandler: FetchHandler;
  #running = false;

  constructor(options: QuorumOptions) {
    const { nodeId, voters, store, timers, timeouts = quorumTimeouts() } = options;
    assert(voters.includes(nodeId), `node ${nodeId} is not one of the voters ${voters}`);
    this.#options = options;
    this.#log = new MetadataLog(options.log, options.snapshots);
    this.#requests = new QuorumRequestManager(options.send, timers, timeouts.requestTimeoutMs);
    this.#commits = new CommitNotifier(nodeId, this.#log, options.listener);
    this.#state = new QuorumState({
      nodeId,
      voters,
      otherVoters: voters.filter((voter) => voter !== nodeId),
      timeouts,
      fetchMaxBytes: options.fetchMaxBytes ?? 1024 * 1024,
      timers,
      store,
      log: this.#log,
      requests: this.#requests,
      commits: this.#commits,
      now: () => options.now(),
      random: () => options.random(),
      onChange: () => this.#fetchHandler.touch(),
    });
    this.#fetchHandler = new FetchHandler(this.#state);
  }

  /** Loads the latest snapshot and joins the quorum. A single voter is the leader when this returns. */
  start(): void {
    this.#running = true;
    this.#commits.loadSnapshot();
    this.#state.start();
  }

  /**
   * Starts an election now, unless this node is the leader. This is safe at any time, because an election
   * timeout could have the same effect.
   */
  startElection(): void {
    if (this.#running) this.#state.startElection();
  }

  /**
   * Stops immediately without notifying other nodes, like a crash. The log and the saved election state
   * remain for the next start.
   */
  close(): void {
    this.#running = false;
    this.#commits.close();
    this.#fetchHandler.close();
    this.#state.stop();
  }

  /**
   * Stops gracefully. A leader first sends EndQuorumEpoch, and names the follower with the longest log as its
   * preferred successor.
   */
  shutdown(): void {
    const { leader, leaderAndEpoch } = this.#state;
    if (leader !== undefined) {
      const request = endQuorumEpochRequest(leaderAndEpoch, leader.progress.successors());
      for (const voterId of this.#state.environment.otherVoters)
        this.#options.send(voterId, request, () => {});
      this.#commits.leadershipLost();
    }
    this.close();
  }

  /** The known leader of the current epoch, or -1. */
  get leaderId(): number {
    return this.#state.leaderId;
  }

  get epoch(): number {
    return this.#state.epoch;
  }

  /** The name of the current role, for display. Undefined if the node is not running. */
  get role(): Role['name'] | undefined {
    return this.#state.role?.name;
  }

  get isLeader(): boolean {
    return this.#state.leader !== undefined;
  }

  /** The offset after the last record that this node knows to be committed, or -1. It never decreases. */
  get highWatermark(): number {
    return this.#commits.highWatermark;
  }

  get logEndOffset(): number {
    return this.#log.endOffset;
  }

  /**
   * Appends the values as one atomic batch. With a single voter, the batch is committed and delivered when
   * this returns.
   * @returns the offset of the last record, or undefined if this node is not the leader
   */
  append(records: readonly Buffer[]): number | undefined {
    assert(records.length > 0, 'a batch has records');
    return this.#state.leader?.append(records);
  }

  /**
   * Waits until the record at `offset` is committed. The offset must be one that `append` has just returned.
   * The callback receives true when the record is committed and delivered. It receives false if this node
   * loses the leadership first, in which case the outcome is unknown. A closed node never calls the callback.
   */
  whenCommitted(offset: number, callback: (ok: boolean) => void): void {
    if (!this.#running) return;
    if (this.isLeader || offset < this.highWatermark) this.#commits.wait(offset, callback);
    else callback(false);
  }

  /**
   * Stores a snapshot of all records before `id.offset`, then applies retention. The offset must be the end
   * of a delivered batch.
   */
  createSnapshot(id: OffsetAndEpoch, contents: SnapshotContents): void {
    this.#log.addSnapshot(encodeSnapshot(id, contents), this.highWatermark);
    this.#log.clean(this.#options.retention ?? unlimitedRetention, this.#options.now());
  }

  handleVote(request: VoteRequest, respond: (response: VoteResponse) => void): void {
    if (this.#running) respond(handleVote(this.#state, request));
  }

  handleBeginQuorumEpoch(
    request: BeginQuorumEpochRequest,
    respond: (response: LeaderResponse) => void,
  ): void {
    if (this.#running) respond(handleBeginQuorumEpoch(this.#state, request));
  }

  handleEndQuorumEpoch(request: EndQuorumEpochRequest, respond: (response: LeaderResponse) => void): void {
    if (this.#running) respond(handleEndQuorumEpoch(this.#state, request));
  }

  /** Handles a Fetch request. The response is delayed if there is nothing new (see `FetchHandler.handle`). */
  handleFetch(request: FetchRequest, respond: (response: FetchResponse) => void): void {
    if (this.#running) this.#fetchHandler.handle(request, respond);
  }

  handleFetchSnapshot(
    request: FetchSnapshotRequest,
    respond: (response: FetchSnapshotResponse) => void,
  ): void {
    if (this.#running) respond(handleFetchSnapshot(this.#state, request));
  }

  /** Dispatches a request to its handler. A node that is not running never responds. */
  handle<Api extends QuorumApi>(
    request: QuorumRequest<Api>,
    respond: (response: QuorumResponse<Api>) => void,
  ): void {
    this.#handlers[request.api](request.body, respond);
  }

  describe(): QuorumDescription {
    const { leader, leaderId, epoch } = this.#state;
    const { nodeId, voters } = this.#options;
    const now = this.#options.now();
    const localState = {
      replicaId: nodeId,
      logEndOffset: this.#log.endOffset,
      lastFetchTimestamp: leader === undefined ? -1 : now,
      lastCaughtUpTimestamp: leader === undefined ? -1 : now,
    };
    return {
      leaderId,
      epoch,
      highWatermark: leader === undefined ? this.highWatermark : leader.highWatermark,
      voters: voters.map((voter) =>
        voter === nodeId ? localState : (leader?.progress.state(voter) ?? unknownVoterState(voter)),
      ),
    };
  }

  readonly #handlers: Handlers = {
    Vote: (request, respond) => this.handleVote(request, respond),
    BeginQuorumEpoch: (request, respond) => this.handleBeginQuorumEpoch(request, respond),
    EndQuorumEpoch: (request, respond) => this.handleEndQuorumEpoch(request, respond),
    Fetch: (request, respond) => this.handleFetch(request, respond),
    FetchSnapshot: (request, respond) => this.handleFetchSnapshot(request, respond),
  };
}

type Handlers = {
  readonly [Api in QuorumApi]: (
    request: QuorumRequests[Api],
    respond: (response: QuorumResponse<Api>) => void,
  ) => void;
};

const unlimitedRetention: SnapshotRetention = { bytes: -1, ms: -1 };

function unknownVoterState(replicaId: number): VoterState {
  return { replicaId, logEndOffset: -1, lastFetchTimestamp: -1, lastCaughtUpTimestamp: -1 };
}
