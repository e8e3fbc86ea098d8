/**
 * Handles Fetch requests for the metadata log on the leader. The response has records, a diverging epoch, or
 * the ID of a snapshot to fetch instead. If there is nothing new, the request waits (KIP-595, KIP-630,
 * KIP-1166).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { Purgatory } from '../purgatory.ts';
import {
  type FetchPartition,
  type FetchRequest,
  type FetchResponse,
  fetchReplicaId,
  fetchResponse,
  findFetchPartition,
} from './messages.ts';
import type { FetchValidation } from './metadataLog.ts';
import type { QuorumState } from './quorumState.ts';

type Respond = (response: FetchResponse) => void;
type InvalidFetchPosition = Exclude<FetchValidation, { readonly kind: 'valid' }>;

/** The purgatory key of all waiting fetches, because there is only one log. */
const watchKey = 'metadata';

export class FetchHandler {
  readonly #state: QuorumState;
  readonly #purgatory: Purgatory;
  #closed = false;

  constructor(state: QuorumState) {
    this.#state = state;
    this.#purgatory = new Purgatory(state.environment.timers);
  }

  /**
   * Responds immediately with an error, a diverging epoch, a snapshot ID or records. Otherwise waits for new
   * records, a higher high watermark or `maxWaitMs`. Partition errors: FENCED_LEADER_EPOCH,
   * UNKNOWN_LEADER_EPOCH, NOT_LEADER_OR_FOLLOWER, INVALID_REQUEST.
   */
  handle(request: FetchRequest, respond: Respond): void {
    const partition = findFetchPartition(request);
    if (partition === undefined) {
      respond({ errorCode: errorCodes.INVALID_REQUEST, responses: [] });
      return;
    }
    const error = isValidRequest(request, partition)
      ? this.#state.leaderError(partition.currentLeaderEpoch)
      : errorCodes.INVALID_REQUEST;
    if (error !== errorCodes.NONE) {
      respond(this.#errorResponse(error));
      return;
    }
    const validation = this.#state.environment.log.validate({
      offset: partition.fetchOffset,
      epoch: partition.lastFetchedEpoch,
    });
    if (validation.kind !== 'valid') {
      respond(this.#redirectResponse(validation));
      return;
    }
    this.#state.leader?.recordFetch(fetchReplicaId(request), partition.fetchOffset);
    this.#respondOrWait(request, partition, respond);
  }

  /** Tries to complete the waiting fetches. */
  touch(): void {
    if (!this.#closed) this.#purgatory.touch(watchKey);
  }

  /** Drops the waiting fetches without responding. */
  close(): void {
    this.#closed = true;
    this.#purgatory.touch(watchKey);
  }

  #respondOrWait(request: FetchRequest, partition: FetchPartition, respond: Respond): void {
    const deadline = this.#state.environment.timers.now + request.maxWaitMs;
    const complete = (): void => {
      const error = this.#state.leaderError(partition.currentLeaderEpoch);
      respond(
        error === errorCodes.NONE ? this.#recordsResponse(request, partition) : this.#errorResponse(error),
      );
    };
    const operation = {
      tryComplete: (): boolean => {
        if (this.#closed) return true;
        if (request.maxWaitMs > 0 && !this.#hasUpdate(partition)) return false;
        complete();
        return true;
      },
      expire: complete,
      isRoutine: fetchReplicaId(request) >= 0,
    };
    this.#purgatory.tryCompleteElseWatch(operation, [watchKey], deadline);
  }

  #hasUpdate(partition: FetchPartition): boolean {
    const { environment, leader } = this.#state;
    if (leader === undefined || this.#state.leaderError(partition.currentLeaderEpoch) !== errorCodes.NONE)
      return true;
    return (
      environment.log.endOffset > partition.fetchOffset || leader.highWatermark > partition.highWatermark
    );
  }

  #redirectResponse(validation: InvalidFetchPosition): FetchResponse {
    const redirect =
      validation.kind === 'diverging'
        ? { divergingEpoch: { epoch: validation.epoch, endOffset: validation.offset } }
        : { snapshotId: { epoch: validation.epoch, endOffset: validation.offset } };
    return fetchResponse(this.#state.leaderAndEpoch, {
      ...this.#successFields([]),
      ...redirect,
    });
  }

  #recordsResponse(request: FetchRequest, partition: FetchPartition): FetchResponse {
    const maxBytes = Math.min(request.maxBytes, partition.partitionMaxBytes);
    const records = this.#state.environment.log.read(partition.fetchOffset, maxBytes);
    return fetchResponse(this.#state.leaderAndEpoch, this.#successFields(records));
  }

  #successFields(records: readonly Buffer[]) {
    const { environment, leader } = this.#state;
    return {
      errorCode: errorCodes.NONE,
      highWatermark: leader?.highWatermark ?? -1,
      logStartOffset: environment.log.startOffset,
      records,
    };
  }

  #errorResponse(errorCode: number): FetchResponse {
    const partition = { errorCode, highWatermark: -1, records: [] };
    return fetchResponse(this.#state.leaderAndEpoch, partition);
  }
}

function isValidRequest(request: FetchRequest, partition: FetchPartition): boolean {
  return (
    request.maxWaitMs >= 0 &&
    partition.fetchOffset >= 0 &&
    partition.lastFetchedEpoch >= 0 &&
    partition.lastFetchedEpoch <= partition.currentLeaderEpoch
  );
}
