/**
 * A test harness for one quorum node. The test advances its clock, captures its requests and acts as its
 * peers.
 */
import assert from 'node:assert/strict';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import {
  beginQuorumEpochRequest,
  endQuorumEpochRequest,
  type FetchResponse,
  type FetchSnapshotResponse,
  fetchRequest,
  fetchResponse,
  type LeaderResponse,
  type OffsetAndEpoch,
  type QuorumApi,
  type QuorumRequest,
  type QuorumResponse,
  type VoteResponse,
  voteRequest,
  voteResponse,
} from '../../../../../src/cluster/broker/quorum/messages.ts';
import { QuorumNode } from '../../../../../src/cluster/broker/quorum/quorumNode.ts';
import type { ElectionState } from '../../../../../src/cluster/broker/quorum/quorumState.ts';
import { decodeSnapshot, type Snapshot } from '../../../../../src/cluster/broker/quorum/snapshot.ts';
import {
  fetchSnapshotRequest,
  fetchSnapshotResponse,
  type SnapshotChunk,
} from '../../../../../src/cluster/broker/quorum/snapshotMessages.ts';
import { SnapshotStore } from '../../../../../src/cluster/broker/quorum/snapshotStore.ts';
import { quorumTimeouts } from '../../../../../src/cluster/broker/quorum/timeouts.ts';
import { Timers } from '../../../../../src/cluster/broker/timers.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';

export interface HarnessOptions {
  readonly nodeId?: number;
  readonly voters?: readonly number[];
  /** The election state that a previous run saved. */
  readonly saved?: ElectionState;
  /** The epochs of the records in the initial log, one per record. */
  readonly logEpochs?: readonly number[];
  /** The snapshot that a previous run saved. */
  readonly snapshot?: Snapshot;
  readonly fetchMaxBytes?: number;
  readonly random?: () => number;
}

interface SentRequest {
  readonly to: number;
  readonly request: QuorumRequest;
  readonly reply: (response: unknown) => void;
}

type PartitionOf<Response extends { topics: readonly { partitions: readonly unknown[] }[] }> =
  Response['topics'][number]['partitions'][number];
export type FetchPartitionResponse = FetchResponse['responses'][number]['partitions'][number];

/**
 * The election timeout is 100 to 200 ms and the fetch timeout is 200 ms. A leader without a majority resigns
 * after 300 ms.
 */
export const timeouts = quorumTimeouts(100, 200);

export class QuorumHarness {
  readonly timers = new Timers(1000);
  readonly log: Log;
  /** Only the latest snapshot is retained. */
  readonly snapshots = new SnapshotStore();
  readonly node: QuorumNode;
  /** The listener calls, in order. */
  readonly events: string[] = [];
  saved: ElectionState | undefined;
  #sent: SentRequest[] = [];

  constructor(options: HarnessOptions = {}) {
    const { nodeId = 1, voters = [1, 2, 3], logEpochs = [], random = () => 0 } = options;
    const { fetchMaxBytes = 1024 * 1024 } = options;
    if (options.snapshot !== undefined) this.snapshots.add(options.snapshot);
    this.saved = options.saved;
    this.log = createEpochLog(logEpochs);
    this.node = new QuorumNode({
      nodeId,
      voters,
      log: this.log,
      snapshots: this.snapshots,
      retention: { bytes: 0, ms: -1 },
      fetchMaxBytes,
      store: {
        load: () => this.saved,
        save: (state) => {
          this.saved = state;
        },
      },
      timers: this.timers,
      timeouts,
      random,
      now: () => this.timers.now,
      send: (to, request, reply) =>
        this.#sent.push({ to, request, reply: reply as (response: unknown) => void }),
      listener: {
        handleCommit: (batches) => {
          for (const { baseOffset, epoch, records } of batches) {
            this.events.push(`${baseOffset}@${epoch} ${records.map((record) => Buffer.from(record))}`);
          }
        },
        handleLoadSnapshot: (snapshot) => {
          const { records } = decodeSnapshot(snapshot);
          this.events.push(`snapshot ${snapshot.offset}@${snapshot.epoch} ${records.map(String)}`);
        },
        handleLeaderChange: (leaderId, epoch) => this.events.push(`leader ${leaderId} epoch ${epoch}`),
      },
    });
  }

  start(): this {
    this.node.start();
    return this;
  }

  /** Advances the clock, and fires each timer at its deadline. */
  advance(durationMs: number): void {
    const end = this.timers.now + durationMs;
    for (
      let at = this.timers.nextDeadline();
      at !== undefined && at <= end;
      at = this.timers.nextDeadline()
    ) {
      this.timers.advanceTo(at);
    }
    this.timers.advanceTo(end);
  }

  /** Returns and clears the captured requests, formatted as `to: api`. */
  drainSent(): readonly string[] {
    const sent = this.#sent.map(({ to, request }) => `${to}: ${requestName(request)}`);
    this.#sent = [];
    return sent;
  }

  /** Removes and returns the oldest captured request of the given API. */
  takeRequest<Api extends QuorumApi>(
    api: Api,
  ): {
    to: number;
    body: QuorumRequest<Api>['body'];
    reply(response: QuorumResponse<Api> | undefined): void;
  } {
    const match = this.#sent.find(({ request }) => request.api === api);
    assert.ok(
      match !== undefined,
      `no ${api} was sent, only ${this.#sent.map(({ request }) => request.api)}`,
    );
    this.#sent = this.#sent.filter((sent) => sent !== match);
    return { to: match.to, body: match.request.body as QuorumRequest<Api>['body'], reply: match.reply };
  }

  /** Starts an election at the first timeout and wins it with the vote of node 2. */
  becomeLeader(): this {
    this.#sent = [];
    this.advance(timeouts.electionTimeoutMs);
    this.respondToVote(true);
    // Discard the remaining requests of the finished pre-vote round.
    while (this.#sent.length > 2) this.#sent.shift();
    this.respondToVote(true);
    return this;
  }

  becomeFollower(leaderId: number, epoch: number): this {
    this.beginQuorumEpoch(leaderId, epoch);
    return this;
  }

  /** Responds to the oldest Vote request, using the epoch of that request. */
  respondToVote(granted: boolean): void {
    const { body, reply } = this.takeRequest('Vote');
    const epoch = body.topics[0]?.partitions[0]?.replicaEpoch ?? -1;
    reply(voteResponse({ leaderId: -1, epoch }, errorCodes.NONE, granted));
  }

  /** Responds to the oldest Fetch request. */
  respondToFetch(
    leader: { leaderId: number; epoch: number },
    overrides: Partial<FetchPartitionResponse> = {},
  ): void {
    this.takeRequest('Fetch').reply(
      fetchResponse(leader, { errorCode: errorCodes.NONE, highWatermark: -1, records: [], ...overrides }),
    );
  }

  /** Sends a Vote request to the node. */
  vote(options: {
    from: number;
    epoch: number;
    log: OffsetAndEpoch;
    preVote?: boolean;
    to?: number;
  }): PartitionOf<VoteResponse> {
    const { from, epoch, log, preVote = false, to = 1 } = options;
    const { body } = voteRequest(to, { leaderId: from, epoch, log, preVote });
    return firstPartition(captureResponse<VoteResponse>((respond) => this.node.handleVote(body, respond)));
  }

  beginQuorumEpoch(leaderId: number, epoch: number, to = 1): PartitionOf<LeaderResponse> {
    const { body } = beginQuorumEpochRequest(to, { leaderId, epoch });
    return firstPartition(
      captureResponse<LeaderResponse>((respond) => this.node.handleBeginQuorumEpoch(body, respond)),
    );
  }

  endQuorumEpoch(
    leaderId: number,
    epoch: number,
    successors: readonly number[],
  ): PartitionOf<LeaderResponse> {
    const { body } = endQuorumEpochRequest({ leaderId, epoch }, successors);
    return firstPartition(
      captureResponse<LeaderResponse>((respond) => this.node.handleEndQuorumEpoch(body, respond)),
    );
  }

  /** Sends a FetchSnapshot request to the node. */
  fetchSnapshot(options: {
    from: number;
    epoch: number;
    id: OffsetAndEpoch;
    position?: number;
    maxBytes?: number;
  }): SnapshotChunk {
    const { from, epoch, id, position = 0, maxBytes = 1024 * 1024 } = options;
    const { body } = fetchSnapshotRequest(from, epoch, id, position, maxBytes);
    const response = captureResponse<FetchSnapshotResponse>((respond) =>
      this.node.handleFetchSnapshot(body, respond),
    );
    return firstPartition(response);
  }

  /**
   * Responds to the oldest FetchSnapshot request with the requested chunk of `snapshot`. `overrides` replaces
   * fields of the response.
   */
  respondToFetchSnapshot(
    leader: { leaderId: number; epoch: number },
    snapshot: Snapshot,
    overrides: Partial<SnapshotChunk> = {},
  ): void {
    const { body, reply } = this.takeRequest('FetchSnapshot');
    const position = body.topics[0]?.partitions[0]?.position ?? -1;
    reply(
      fetchSnapshotResponse(leader, {
        errorCode: errorCodes.NONE,
        snapshotId: { endOffset: snapshot.offset, epoch: snapshot.epoch },
        size: snapshot.bytes.length,
        position,
        unalignedRecords: snapshot.bytes.subarray(position, position + body.maxBytes),
        ...overrides,
      }),
    );
  }

  /** Sends a Fetch request to the node. The response is added to the returned array, immediately or later. */
  fetch(options: {
    from: number;
    epoch: number;
    log: OffsetAndEpoch;
    highWatermark?: number;
    maxWaitMs?: number;
  }): FetchPartitionResponse[] {
    const { from, epoch, log, highWatermark = -1, maxWaitMs = 50 } = options;
    const responses: FetchPartitionResponse[] = [];
    const localLog = { ...log, startOffset: 0, highWatermark };
    const { body } = fetchRequest(from, epoch, localLog, { maxWaitMs, maxBytes: 1024 * 1024 });
    this.node.handleFetch(body, (response) => {
      const partition = response.responses[0]?.partitions[0];
      assert.ok(partition !== undefined);
      responses.push(partition);
    });
    return responses;
  }
}

/** Creates one single-record batch for each leader epoch, starting at `baseOffset`. */
export function createEpochBatches(epochs: readonly number[], baseOffset = 0): readonly Buffer[] {
  return epochs.map((leaderEpoch, index) => {
    const value = Buffer.from(`record ${baseOffset + index}`);
    const records = [{ key: null, value, timestamp: 0 }];
    return encodeBatch({ records, baseOffset: baseOffset + index, leaderEpoch });
  });
}

/** Creates a log with one segment per batch, so that each batch can be deleted separately. */
export function createEpochLog(epochs: readonly number[]): Log {
  const log = new Log({ configs: { ...defaultLogConfig, segmentBytes: 1 } });
  log.appendAsFollower(createEpochBatches(epochs));
  return log;
}

function captureResponse<Response>(handle: (respond: (response: Response) => void) => void): Response {
  const responses: Response[] = [];
  handle((response) => responses.push(response));
  const [result] = responses;
  assert.ok(result !== undefined && responses.length === 1, 'expected exactly one response');
  return result;
}

function firstPartition<Partition>(response: {
  topics: readonly { partitions: readonly Partition[] }[];
}): Partition {
  const partition = response.topics[0]?.partitions[0];
  assert.ok(partition !== undefined, 'the response has a partition');
  return partition;
}

function requestName(request: QuorumRequest): string {
  if (request.api !== 'Vote') return request.api;
  const body = request.body as QuorumRequest<'Vote'>['body'];
  return body.topics[0]?.partitions[0]?.preVote === true ? 'PreVote' : 'Vote';
}
