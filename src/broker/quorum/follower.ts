/**
 * The role that copies the leader's log: one Fetch after the other, each of which acknowledges what the last
 * one brought; and when the leader no longer has what comes next, its snapshot, piece by piece (KIP-630).
 */
import { errorCodes } from '../../protocol/errors.ts';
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
  /** How long the leader may be silent, in milliseconds. */
  readonly #fetchTimeoutMs: number;
  #hasFetchedFromLeader = false;
  #download: SnapshotDownload | undefined;

  constructor(state: QuorumState, leaderId: number) {
    this.#state = state;
    this.leaderId = leaderId;
    const { random, timeouts } = state.environment;
    // Followers in one process lose their leader in the same millisecond, and would split the vote each time.
    this.#fetchTimeoutMs = timeouts.fetchTimeout + Math.floor(random() * timeouts.fetchMaxWait);
    this.#fetchTimeout = new Deadline(state.environment.timers, () => state.becomeProspective());
  }

  /**
   * The leader answered the last fetch: reason enough to refuse pre-votes (KIP-996). Kafka's followers stay
   * loyal until the fetch timeout even when the connection breaks, which can cost a whole round of elections.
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

  /** The leader is going: stand for election after `delay` milliseconds, and support others that do. */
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
    const limits = { maxWaitMs: timeouts.fetchMaxWait, maxBytes: fetchMaxBytes };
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
      // A snapshot that the leader has dropped since: the next fetch names another.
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
   * Fetches again after a pause. A leader that answered before and now does not even refuse is gone: the
   * first of its followers stands for election at once, the others after it. Kafka's wait for the fetch
   * timeout; a pre-vote (KIP-996) shows as well whether it was only this connection that broke.
   */
  #handleFailure(response: FetchResponse | FetchSnapshotResponse | undefined): void {
    const { nodeId, requests, timeouts, voters } = this.#state.environment;
    const followers = voters.filter((voter) => voter !== this.leaderId);
    if (response === undefined && this.#hasFetchedFromLeader)
      this.scheduleElection(followers.indexOf(nodeId) * timeouts.retryBackoff);
    this.#hasFetchedFromLeader = false;
    requests.schedule(timeouts.retryBackoff, () => this.#fetch());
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
