/**
 * A member of a share group (KIP-932). It sends heartbeats and acquires records from its assigned partitions.
 * It accepts most records and releases some, either in the next fetch or when it closes the session.
 * Occasionally it exceeds the lock duration.
 */
import { errorByCode, errorCodes } from '../../../src/formats/protocol/errors.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import { shareAcknowledgeApi } from '../../../src/formats/protocol/messages/shareAcknowledge.ts';
import { shareFetchApi } from '../../../src/formats/protocol/messages/shareFetch.ts';
import { shareGroupHeartbeatApi } from '../../../src/formats/protocol/messages/shareGroupHeartbeat.ts';
import type { Decoded } from '../../../src/formats/protocol/schema.ts';
import { dataRecords, decodeText } from '../checkers/clusterInspector.ts';
import type { ShareChecker } from '../checkers/shareChecker.ts';
import {
  type ClientHost,
  exponentialBackoffMs,
  randomInt,
  requestTimeoutMs,
  schedule,
} from './clientHost.ts';
import { MetadataCache } from './metadataCache.ts';
import { WireClient } from './wireClient.ts';

export interface ShareMemberOptions {
  readonly group: string;
  readonly name: string;
  readonly topic: string;
  readonly checker: ShareChecker;
  /** If true, some records fail on every delivery, so that only a dead letter can complete them. */
  readonly hasFailures: boolean;
}

/** A range of acquired records that are all acknowledged in the same way. */
interface AcquiredRange {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly isAccepted: boolean;
  readonly from: number;
  /** The acquisition lock lasts at least until this time, unless the leader epoch changes. */
  readonly lockedUntilMs: number;
  readonly leaderEpoch: number | undefined;
}

/** A share session with the leader of one partition. */
interface Session {
  readonly nodeId: number;
  readonly partition: number;
  epoch: number;
  acquired: readonly AcquiredRange[];
}

type ShareFetchResponse = Decoded<typeof shareFetchApi.response>;

/** These versions support topic IDs and batched coordinator keys. */
const versions: ReadonlyMap<number, number> = new Map([
  [metadataApi.key, metadataApi.maxVersion],
  [findCoordinatorApi.key, 6],
]);
const heartbeatIntervalMs = 150;
const maxWaitMs = 200;
const maxWorkMs = 60;
/** Longer than the acquisition lock duration. */
const slowWorkMs = 1_200;
const accept = 1;
const release = 2;
const reject = 3;
/** The acknowledge types of the records that always fail, by their offset modulo `failureCycle`. */
const failureTypes = [reject, reject, release];
const failureCycle = 11;

export class ShareMember {
  readonly #host: ClientHost;
  readonly #options: ShareMemberOptions;
  readonly #client: WireClient;
  readonly #metadata: MetadataCache;
  #coordinator: number | undefined;
  #epoch = 0;
  #partitions: readonly number[] = [];
  #closed = false;
  /** The number of consecutive failures. */
  #failures = 0;

  constructor(host: ClientHost, options: ShareMemberOptions) {
    this.#host = host;
    this.#options = options;
    this.#client = new WireClient(host.network, options.name, versions);
    this.#metadata = new MetadataCache(host, this.#client, [options.topic]);
  }

  start(): void {
    this.#sendHeartbeat();
    this.#metadata.refresh(() => this.#openSession());
  }

  /** Stops without leaving the group or releasing its records. */
  crash(): void {
    this.#closed = true;
    this.#client.close();
  }

  /** Leaves the group without waiting for the response. */
  leave(): void {
    this.#epoch = -1;
    this.#sendHeartbeat();
    this.#closed = true;
    schedule(this.#host, requestTimeoutMs, () => this.#client.close());
  }

  #sendHeartbeat(): void {
    if (this.#closed) return;
    const nodeId = this.#coordinator;
    if (nodeId === undefined) {
      this.#findCoordinator();
      return;
    }
    const { group, name, topic } = this.#options;
    const subscribedTopicNames = this.#epoch === 0 ? [topic] : null;
    const body = { groupId: group, memberId: name, memberEpoch: this.#epoch, subscribedTopicNames };
    this.#client.request(nodeId, shareGroupHeartbeatApi, body, requestTimeoutMs, (response) => {
      if (response?.errorCode === errorCodes.NONE) {
        this.#epoch = response.memberEpoch;
        const assigned = response.assignment?.topicPartitions.flatMap(({ partitions }) => partitions);
        if (assigned !== undefined) this.#host.note(`${name} of ${group} reads [${assigned}]`);
        this.#partitions = assigned ?? this.#partitions;
      } else {
        this.#traceError('heartbeat', response?.errorCode);
        this.#coordinator = undefined;
        if (response !== undefined) this.#epoch = 0;
      }
      schedule(this.#host, heartbeatIntervalMs, () => this.#sendHeartbeat());
    });
  }

  #findCoordinator(): void {
    const node = this.#host.nodeIds[randomInt(this.#host, this.#host.nodeIds.length)] as number;
    const body = { coordinatorKeys: [this.#options.group] };
    this.#client.request(node, findCoordinatorApi, body, requestTimeoutMs, (response) => {
      const result = response?.coordinators[0];
      if (result?.errorCode === errorCodes.NONE) this.#coordinator = result.nodeId;
      schedule(this.#host, heartbeatIntervalMs, () => this.#sendHeartbeat());
    });
  }

  /** Opens a session for a random assigned partition. */
  #openSession(): void {
    if (this.#closed) return;
    const partition = this.#partitions[randomInt(this.#host, this.#partitions.length)];
    const leader =
      partition === undefined ? undefined : this.#metadata.leader(this.#options.topic, partition);
    if (partition === undefined || leader === undefined) this.#scheduleRetry();
    else this.#fetch({ nodeId: leader.nodeId, partition, epoch: 0, acquired: [] });
  }

  #scheduleRetry(): void {
    schedule(this.#host, exponentialBackoffMs(this.#failures++), () =>
      this.#metadata.refresh(() => this.#openSession()),
    );
  }

  #fetch(session: Session): void {
    const { acquired, nodeId, partition } = session;
    const body = {
      ...this.#sessionFields(session),
      maxWaitMs,
      minBytes: 1,
      maxRecords: 50,
      batchSize: 50,
      topics: this.#topics(session),
      forgottenTopicsData: [],
    };
    const sentAtMs = this.#host.timers.now;
    session.epoch += 1;
    this.#client.request(nodeId, shareFetchApi, body, requestTimeoutMs, (response) => {
      const result = response?.responses.flatMap(({ partitions }) => partitions)[0];
      const error = response?.errorCode || result?.errorCode;
      // The response omits a partition that has neither records nor an acknowledgement result.
      if (response === undefined || error) {
        this.#traceError(`fetch of ${partition}`, error);
        this.#scheduleRetry();
        return;
      }
      if (result?.acknowledgeErrorCode === errorCodes.NONE)
        this.#reportAcknowledged(session, acquired, sentAtMs);
      session.acquired = this.#acquire(response, session, sentAtMs);
      this.#processRecords(session);
    });
  }

  /** Sends the final acknowledgements and closes the session. */
  #closeSession(session: Session): void {
    const { acquired, nodeId, partition } = session;
    const sentAtMs = this.#host.timers.now;
    const body = { ...this.#sessionFields(session), shareSessionEpoch: -1, topics: this.#topics(session) };
    this.#client.request(nodeId, shareAcknowledgeApi, body, requestTimeoutMs, (response) => {
      const result = response?.responses.flatMap(({ partitions }) => partitions)[0];
      const error = response?.errorCode || result?.errorCode;
      if (result !== undefined && error === errorCodes.NONE) {
        this.#reportAcknowledged(session, acquired, sentAtMs);
        this.#openSession();
        return;
      }
      this.#traceError(`acknowledgement of ${partition}`, error);
      this.#scheduleRetry();
    });
  }

  #processRecords(session: Session): void {
    this.#failures = 0;
    const isSlow = randomInt(this.#host, 30) === 0;
    schedule(this.#host, 1 + (isSlow ? slowWorkMs : randomInt(this.#host, maxWorkMs)), () => {
      if (this.#closed) return;
      if (session.acquired.length === 0 || randomInt(this.#host, 3) === 0) this.#closeSession(session);
      else this.#fetch(session);
    });
  }

  #acquire({ responses, acquisitionLockTimeoutMs }: ShareFetchResponse, session: Session, sentAtMs: number) {
    const [result] = responses.flatMap(({ partitions }) => partitions);
    const leaderEpoch = this.#leaderEpoch(session);
    const acquired: readonly AcquiredRange[] = (result?.acquiredRecords ?? []).map(
      ({ firstOffset, lastOffset }) => ({
        firstOffset: Number(firstOffset),
        lastOffset: Number(lastOffset),
        isAccepted: randomInt(this.#host, 8) > 0,
        from: this.#host.timers.now,
        lockedUntilMs: sentAtMs + acquisitionLockTimeoutMs,
        leaderEpoch,
      }),
    );
    const records = result?.records ?? [];
    for (const { offset, value } of dataRecords([records].flat())) {
      const range = acquired.find(
        ({ firstOffset, lastOffset }) => firstOffset <= offset && offset <= lastOffset,
      );
      if (range?.isAccepted && this.#getFailureType(offset) === undefined)
        this.#options.checker.onProcessed(decodeText(value));
    }
    return acquired;
  }

  #getFailureType(offset: number): number | undefined {
    return this.#options.hasFailures ? failureTypes[offset % failureCycle] : undefined;
  }

  #listAcknowledgeTypes({ firstOffset, lastOffset, isAccepted }: AcquiredRange): readonly number[] {
    const type = isAccepted ? accept : release;
    if (!this.#options.hasFailures) return [type];
    const length = lastOffset - firstOffset + 1;
    return Array.from({ length }, (_, index) => this.#getFailureType(firstOffset + index) ?? type);
  }

  /**
   * Reports successful acknowledgements to the checker. It skips late ones, because the broker also returns
   * success for records that are already settled.
   */
  #reportAcknowledged(session: Session, acquired: readonly AcquiredRange[], until: number): void {
    const { checker, name: member, topic } = this.#options;
    const leaderEpoch = this.#leaderEpoch(session);
    for (const { firstOffset, lastOffset, isAccepted, from, ...lock } of acquired) {
      const isLate = this.#host.timers.now >= lock.lockedUntilMs;
      if (isLate || leaderEpoch === undefined || leaderEpoch !== lock.leaderEpoch) continue;
      for (let offset = firstOffset; offset <= lastOffset; offset += 1) {
        const failureType = this.#getFailureType(offset);
        const isFinal = failureType === undefined ? isAccepted : failureType === reject;
        const acquisition = { member, from, until, isAccepted: isFinal };
        checker.onAcknowledged(`${topic}-${session.partition}`, offset, acquisition);
      }
    }
  }

  #leaderEpoch({ nodeId, partition }: Session): number | undefined {
    return this.#host.leaderEpoch(nodeId, this.#options.topic, partition);
  }

  #sessionFields({ epoch }: Session) {
    const { group, name } = this.#options;
    return { groupId: group, memberId: name, shareSessionEpoch: epoch };
  }

  #topics({ partition, acquired }: Session) {
    const acknowledgementBatches = acquired.map((range) => ({
      firstOffset: range.firstOffset,
      lastOffset: range.lastOffset,
      acknowledgeTypes: this.#listAcknowledgeTypes(range),
    }));
    const partitions = [{ partitionIndex: partition, acknowledgementBatches }];
    return [{ topicId: this.#metadata.topicId(this.#options.topic), partitions }];
  }

  #traceError(action: string, error: number | undefined): void {
    const reason = error === undefined ? 'no response' : errorByCode(error).name;
    this.#host.note(`${action}, ${this.#options.name}: ${reason}`);
  }
}
