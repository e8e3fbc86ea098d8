/**
 * The Raft role that replicates the leader's log. It sends one Fetch at a time, and each one acknowledges the
 * previous response. If the leader no longer has the next records, it downloads a snapshot in chunks
 * (KIP-630).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { assert } from '../assert.ts';
import { Deadline } from './deadline.ts';
import {
  type FetchPartitionResponse,
  type FetchResponse,
  type FetchSnapshotResponse,
  fetchRequest,
} from './messages.ts';
import type { QuorumState } from './quorumState.ts';
import { SnapshotDownload } from './snapshotDownload.ts';
import { fetchSnapshotRequest, type SnapshotChunk } from './snapshotMessages.ts';

export class Follower {
  readonly name = 'follower';
  readonly leaderId: number;
  readonly electionTimeLeft = 0;
  readonly #state: QuorumState;
  readonly #fetchTimeout: Deadline;
  /** The time without a successful fetch after which this node starts an election. */
  readonly #fetchTimeoutMs: number;
  #hasFetchedFromLeader = false;
  #download: SnapshotDownload | undefined;

  constructor(state: QuorumState, leaderId: number) {
    this.#state = state;
    this.leaderId = leaderId;
    const { random, timeouts } = state.environment;
    // Add jitter. Followers in one process detect a leader failure in the same millisecond. Without jitter,
    // they would always start elections together and split the vote.
    this.#fetchTimeoutMs = timeouts.fetchTimeoutMs + Math.floor(random() * timeouts.fetchMaxWaitMs);
    this.#fetchTimeout = new Deadline(state.environment.timers, () => state.becomeProspective());
  }

  /**
   * True if the last fetch succeeded. While this is true, the follower rejects pre-votes (KIP-996). Kafka's
   * followers keep rejecting pre-votes until the fetch timeout, even if the connection has broken. That can
   * delay the election by a whole round.
   */
  get hasFetchedFromLeader(): boolean {
    return this.#hasFetchedFromLeader;
  }

  enter(): void {
    this.#fetchTimeout.reset(this.#fetchTimeoutMs);
    this.#fetch();
  }

  leave(): void {
    this.#fetchTimeout.cancel();
  }

  /** Starts an election after `delayMs`, and grants pre-votes to other nodes from now on. */
  scheduleElection(delayMs: number): void {
    this.#hasFetchedFromLeader = false;
    this.#fetchTimeout.reset(delayMs);
  }

  #fetch(): void {
    if (this.#download === undefined) this.#fetchRecords();
    else this.#fetchSnapshotChunk(this.#download);
  }

  #fetchRecords(): void {
    const { commits, fetchMaxBytes, log, nodeId, requests, timeouts } = this.#state.environment;
    const localLog = { ...log.end, startOffset: log.startOffset, highWatermark: commits.highWatermark };
    const limits = { maxWaitMs: timeouts.fetchMaxWaitMs, maxBytes: fetchMaxBytes };
    const request = fetchRequest(nodeId, this.#state.epoch, localLog, limits);
    requests.send(this.leaderId, request, (response) => this.#handleFetchResponse(localLog.offset, response));
  }

  #handleFetchResponse(fetchOffset: number, response: FetchResponse | undefined): void {
    const partition = response?.responses[0]?.partitions[0];
    const currentLeader = partition?.currentLeader;
    if (
      currentLeader !== undefined &&
      this.#state.maybeTransition(currentLeader.leaderEpoch ?? -1, currentLeader.leaderId ?? -1)
    )
      return;
    if (partition === undefined || currentLeader === undefined || partition.errorCode !== errorCodes.NONE) {
      this.#handleFailure(response);
      return;
    }
    this.#resetFetchTimeout();
    this.#apply(fetchOffset, partition);
    if (this.#state.role === this) this.#fetch();
  }

  #fetchSnapshotChunk(download: SnapshotDownload): void {
    const { fetchMaxBytes, nodeId, requests } = this.#state.environment;
    const { id, position } = download;
    const request = fetchSnapshotRequest(nodeId, this.#state.epoch, id, position, fetchMaxBytes);
    requests.send(this.leaderId, request, (response) => this.#handleSnapshotResponse(download, response));
  }

  #handleSnapshotResponse(download: SnapshotDownload, response: FetchSnapshotResponse | undefined): void {
    const chunk = response?.topics[0]?.partitions[0];
    const currentLeader = chunk?.currentLeader;
    if (
      currentLeader !== undefined &&
      this.#state.maybeTransition(currentLeader.leaderEpoch, currentLeader.leaderId)
    )
      return;
    if (chunk === undefined || chunk.errorCode !== errorCodes.NONE) {
      // The leader may have deleted the snapshot, so abandon the download. The next Fetch response then names
      // a newer snapshot.
      if (chunk !== undefined) this.#download = undefined;
      this.#handleFailure(response);
      return;
    }
    this.#resetFetchTimeout();
    this.#addChunk(download, chunk);
    if (this.#state.role === this) this.#fetch();
  }

  #addChunk(download: SnapshotDownload, chunk: SnapshotChunk): void {
    const { commits, log } = this.#state.environment;
    const result = download.add(chunk);
    if (result === 'incomplete') return;
    this.#download = undefined;
    if (result === 'invalid') return;
    assert(result.offset >= commits.highWatermark, 'a snapshot that lacks committed records');
    log.install(result);
    commits.loadSnapshot();
  }

  #resetFetchTimeout(): void {
    this.#hasFetchedFromLeader = true;
    this.#fetchTimeout.reset(this.#fetchTimeoutMs);
  }

  /**
   * Retries the fetch after a backoff. If the leader was reachable before and now sends no response, this
   * also schedules an election. The first follower starts it immediately, and each further follower a little
   * later. Kafka waits for the fetch timeout instead. Waiting is not needed: if only this connection broke,
   * the pre-vote (KIP-996) fails and the leader stays.
   */
  #handleFailure(response: FetchResponse | FetchSnapshotResponse | undefined): void {
    const { nodeId, requests, timeouts, voters } = this.#state.environment;
    const followers = voters.filter((voter) => voter !== this.leaderId);
    if (response === undefined && this.#hasFetchedFromLeader)
      this.scheduleElection(followers.indexOf(nodeId) * timeouts.retryBackoffMs);
    this.#hasFetchedFromLeader = false;
    requests.schedule(timeouts.retryBackoffMs, () => this.#fetch());
  }

  #apply(fetchOffset: number, partition: FetchPartitionResponse): void {
    const { commits, log } = this.#state.environment;
    assert(log.endOffset === fetchOffset, 'the log of a follower must not change while a fetch is in flight');
    const { epoch = -1, endOffset = -1 } = partition.divergingEpoch ?? {};
    if (epoch >= 0) {
      const end = log.truncateTo({ offset: endOffset, epoch });
      assert(
        end >= commits.highWatermark,
        `the leader of epoch ${this.#state.epoch} lacks committed records`,
      );
      return;
    }
    const { epoch: snapshotEpoch = -1, endOffset: snapshotEnd = -1 } = partition.snapshotId ?? {};
    if (snapshotEpoch >= 0 && snapshotEnd >= 0) {
      this.#download = new SnapshotDownload({
        offset: snapshotEnd,
        epoch: snapshotEpoch,
      });
      return;
    }
    const batches = toBuffers(partition.records);
    if (batches.length > 0) log.appendFetched(batches);
    if (partition.highWatermark >= 0) commits.advance(Math.min(partition.highWatermark, log.endOffset));
  }
}

function toBuffers(records: Buffer | readonly Buffer[] | null): readonly Buffer[] {
  if (records === null) return [];
  return (Buffer.isBuffer(records) ? [records] : records).filter((bytes) => bytes.length > 0);
}
