/**
 * A member of a share group (KIP-932): beats, and takes records of any partition that it is told to read. It
 * accepts most and releases some, with the next fetch or as the last word of its session, and now and then is
 * too slow.
 */
import { errorByCode, errorCodes } from '../../../src/protocol/errors.ts';
import { findCoordinatorApi } from '../../../src/protocol/messages/findCoordinator.ts';
import { metadataApi } from '../../../src/protocol/messages/metadata.ts';
import { shareAcknowledgeApi } from '../../../src/protocol/messages/shareAcknowledge.ts';
import { shareFetchApi } from '../../../src/protocol/messages/shareFetch.ts';
import { shareGroupHeartbeatApi } from '../../../src/protocol/messages/shareGroupHeartbeat.ts';
import type { Decoded } from '../../../src/protocol/schema.ts';
import { recordsIn, textOf } from '../checkers/clusterEye.ts';
import type { ShareChecker } from '../checkers/shareChecker.ts';
import { after, backoffAfter, below, type ClientHost, requestTimeoutMs } from './clientHost.ts';
import { ClusterView } from './clusterView.ts';
import { WireClient } from './wireClient.ts';

export interface ShareMemberOptions {
  readonly group: string;
  readonly name: string;
  readonly topic: string;
  readonly checker: ShareChecker;
}

/** Records that lie one after the other, and what is said of them all. */
interface Taken {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly isAccepted: boolean;
  readonly from: number;
  /** The leader kept them for the member until then at least, if it leads in this epoch still. */
  readonly keptUntil: number;
  readonly leaderEpoch: number | undefined;
}

/** With the leader of one partition. */
interface Session {
  readonly nodeId: number;
  readonly partition: number;
  epoch: number;
  taken: readonly Taken[];
}

type Fetched = Decoded<typeof shareFetchApi.response>;

/** Topics have ids, and one request asks for several coordinators, from these on. */
const versions: ReadonlyMap<number, number> = new Map([
  [metadataApi.key, metadataApi.maxVersion],
  [findCoordinatorApi.key, 6],
]);
const heartbeatIntervalMs = 150;
const maxWaitMs = 200;
const longestWorkMs = 60;
/** Longer than the leader keeps records for a member. */
const tooLongMs = 1_200;
const accept = 1;
const release = 2;

export class ShareMember {
  readonly #host: ClientHost;
  readonly #options: ShareMemberOptions;
  readonly #client: WireClient;
  readonly #view: ClusterView;
  #coordinator: number | undefined;
  #epoch = 0;
  #partitions: readonly number[] = [];
  #closed = false;
  /** In a row. */
  #failures = 0;

  constructor(host: ClientHost, options: ShareMemberOptions) {
    this.#host = host;
    this.#options = options;
    this.#client = new WireClient(host.network, options.name, versions);
    this.#view = new ClusterView(host, this.#client, [options.topic]);
  }

  start(): void {
    this.#beat();
    this.#view.refresh(() => this.#open());
  }

  /** Dies without a word, whatever it has. */
  crash(): void {
    this.#closed = true;
    this.#client.close();
  }

  /** Says goodbye, and does not wait for the answer. */
  leave(): void {
    this.#epoch = -1;
    this.#beat();
    this.#closed = true;
    after(this.#host, requestTimeoutMs, () => this.#client.close());
  }

  #beat(): void {
    if (this.#closed) return;
    const nodeId = this.#coordinator;
    if (nodeId === undefined) {
      this.#findCoordinator();
      return;
    }
    const { group, name, topic } = this.#options;
    const subscribedTopicNames = this.#epoch === 0 ? [topic] : null;
    const body = { groupId: group, memberId: name, memberEpoch: this.#epoch, subscribedTopicNames };
    this.#client.ask(nodeId, shareGroupHeartbeatApi, body, requestTimeoutMs, (response) => {
      if (response?.errorCode === errorCodes.NONE) {
        this.#epoch = response.memberEpoch;
        const assigned = response.assignment?.topicPartitions.flatMap(({ partitions }) => partitions);
        if (assigned !== undefined) this.#host.note(`${name} of ${group} reads [${assigned}]`);
        this.#partitions = assigned ?? this.#partitions;
      } else {
        this.#note('heartbeat', response?.errorCode);
        this.#coordinator = undefined;
        if (response !== undefined) this.#epoch = 0;
      }
      after(this.#host, heartbeatIntervalMs, () => this.#beat());
    });
  }

  #findCoordinator(): void {
    const node = this.#host.nodeIds[below(this.#host, this.#host.nodeIds.length)] as number;
    const body = { coordinatorKeys: [this.#options.group] };
    this.#client.ask(node, findCoordinatorApi, body, requestTimeoutMs, (response) => {
      const found = response?.coordinators[0];
      if (found?.errorCode === errorCodes.NONE) this.#coordinator = found.nodeId;
      after(this.#host, heartbeatIntervalMs, () => this.#beat());
    });
  }

  /** Turns to any of its partitions. */
  #open(): void {
    if (this.#closed) return;
    const partition = this.#partitions[below(this.#host, this.#partitions.length)];
    const leader = partition === undefined ? undefined : this.#view.leader(this.#options.topic, partition);
    if (partition === undefined || leader === undefined) this.#tryAgain();
    else this.#fetch({ nodeId: leader.nodeId, partition, epoch: 0, taken: [] });
  }

  #tryAgain(): void {
    after(this.#host, backoffAfter(this.#failures++), () => this.#view.refresh(() => this.#open()));
  }

  #fetch(session: Session): void {
    const { taken, nodeId, partition } = session;
    const body = {
      ...this.#whoIAm(session),
      maxWaitMs,
      minBytes: 1,
      maxRecords: 50,
      batchSize: 50,
      topics: this.#topics(session),
      forgottenTopicsData: [],
    };
    const saidAt = this.#host.timers.now;
    session.epoch += 1;
    this.#client.ask(nodeId, shareFetchApi, body, requestTimeoutMs, (response) => {
      const found = response?.responses.flatMap(({ partitions }) => partitions)[0];
      const error = response?.errorCode || found?.errorCode;
      // Nothing is said of a partition of which there is nothing to say: neither records nor an
      // acknowledgement.
      if (response === undefined || error) {
        this.#note(`fetch of ${partition}`, error);
        this.#tryAgain();
        return;
      }
      if (found?.acknowledgeErrorCode === errorCodes.NONE) this.#heard(session, taken, saidAt);
      session.taken = this.#take(response, session, saidAt);
      this.#work(session);
    });
  }

  /** The last word of a session. */
  #finish(session: Session): void {
    const { taken, nodeId, partition } = session;
    const saidAt = this.#host.timers.now;
    const body = { ...this.#whoIAm(session), shareSessionEpoch: -1, topics: this.#topics(session) };
    this.#client.ask(nodeId, shareAcknowledgeApi, body, requestTimeoutMs, (response) => {
      const found = response?.responses.flatMap(({ partitions }) => partitions)[0];
      const error = response?.errorCode || found?.errorCode;
      if (found !== undefined && error === errorCodes.NONE) {
        this.#heard(session, taken, saidAt);
        this.#open();
        return;
      }
      this.#note(`acknowledgement of ${partition}`, error);
      this.#tryAgain();
    });
  }

  #work(session: Session): void {
    this.#failures = 0;
    const isSlow = below(this.#host, 30) === 0;
    after(this.#host, 1 + (isSlow ? tooLongMs : below(this.#host, longestWorkMs)), () => {
      if (this.#closed) return;
      if (session.taken.length === 0 || below(this.#host, 3) === 0) this.#finish(session);
      else this.#fetch(session);
    });
  }

  #take({ responses, acquisitionLockTimeoutMs }: Fetched, session: Session, askedAt: number) {
    const [found] = responses.flatMap(({ partitions }) => partitions);
    const leaderEpoch = this.#leaderEpoch(session);
    const taken: readonly Taken[] = (found?.acquiredRecords ?? []).map(({ firstOffset, lastOffset }) => ({
      firstOffset: Number(firstOffset),
      lastOffset: Number(lastOffset),
      isAccepted: below(this.#host, 8) > 0,
      from: this.#host.timers.now,
      keptUntil: askedAt + acquisitionLockTimeoutMs,
      leaderEpoch,
    }));
    const records = found?.records ?? [];
    for (const { offset, value } of recordsIn([records].flat())) {
      const own = taken.find(({ firstOffset, lastOffset }) => firstOffset <= offset && offset <= lastOffset);
      if (own?.isAccepted) this.#options.checker.processed(textOf(value));
    }
    return taken;
  }

  /** What comes too late is answered as if it held, where all is settled already. */
  #heard(session: Session, taken: readonly Taken[], until: number): void {
    const { checker, name: member, topic } = this.#options;
    const leaderEpoch = this.#leaderEpoch(session);
    for (const { firstOffset, lastOffset, isAccepted, from, ...kept } of taken) {
      const isLate = this.#host.timers.now >= kept.keptUntil;
      if (isLate || leaderEpoch === undefined || leaderEpoch !== kept.leaderEpoch) continue;
      for (let offset = firstOffset; offset <= lastOffset; offset += 1)
        checker.heard(`${topic}-${session.partition}`, offset, { member, from, until, isAccepted });
    }
  }

  #leaderEpoch({ nodeId, partition }: Session): number | undefined {
    return this.#host.leaderEpoch(nodeId, this.#options.topic, partition);
  }

  #whoIAm({ epoch }: Session) {
    const { group, name } = this.#options;
    return { groupId: group, memberId: name, shareSessionEpoch: epoch };
  }

  #topics({ partition, taken }: Session) {
    const acknowledgementBatches = taken.map(({ firstOffset, lastOffset, isAccepted }) => ({
      firstOffset,
      lastOffset,
      acknowledgeTypes: [isAccepted ? accept : release],
    }));
    const partitions = [{ partitionIndex: partition, acknowledgementBatches }];
    return [{ topicId: this.#view.topicId(this.#options.topic), partitions }];
  }

  #note(what: string, error: number | undefined): void {
    const why = error === undefined ? 'no response' : errorByCode(error).name;
    this.#host.note(`${what}, ${this.#options.name}: ${why}`);
  }
}
