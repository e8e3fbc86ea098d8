/**
 * The one history of deliveries and commits, for all groups and partitions. It outlasts connections and
 * leaders, has one memory limit, and is not persisted.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { commitsEarly, type EarlyCommit } from '../clientFamily.ts';
import type {
  ClientActivity,
  CommitSent,
  DeliveredRange,
  Fetched,
  ObservedClient,
  OffsetRead,
} from '../events.ts';
import { CoordinatorOutages } from './coordinatorOutages.ts';
import { DeliveryLog, historyResolutionMs, type Usage } from './deliveryLog.ts';
import { DeliveryRecorder, type MessageFinder } from './deliveryRecorder.ts';
import { Handovers } from './handovers.ts';
import type { Reader } from './reader.ts';
import type { Seek, SeekRound } from './seek.ts';
import { findSpan } from './spans.ts';

interface RecordedPartition extends TopicPartition {
  readonly recorders: Map<DeliveryRecorder['owner'], DeliveryRecorder>;
  /** Earlier messages were published before the cluster started. Infinite until the first append. */
  appendedFrom: number;
  /** The end of the deliveries whose log or reader was evicted. */
  evictedUntil: number;
  leaderEpoch: number;
}

type MessageOffset = TopicPartition & { readonly offset: number };

interface Append extends TopicPartition {
  readonly leaderEpoch: number;
  readonly firstOffset: number;
}

/** A span takes up to 140 bytes. With the lag and the dead-letter links, the total is below 32 MiB. */
const defaultMaxSpans = 150_000;
/** The memory of a recorder with an empty log, in spans. */
const recorderSpans = 10;
const minSpansPerList = 2;
/** The responses of several brokers can be in one poll if they are this close. */
const maxRoundMs = 3;
const maxRounds = 1_000;
const maxEvictedOwners = 20_000;
const maxEarlyCommitters = 1_000;

export class DeliveryHistory {
  readonly handovers = new Handovers();
  readonly outages = new CoordinatorOutages();
  /**
   * The groups whose commit can precede the end of their handler. A copy without a known original makes a
   * group only `suspected`, because any producer can have written it.
   */
  readonly earlyCommitters = new BoundedMap<string, EarlyCommit>(maxEarlyCommitters);
  readonly #topics = new Map<string, Map<number, RecordedPartition>>();
  readonly #rounds = new BoundedMap<string, SeekRound>(maxRounds);
  /** Once it is full, any owner can have lost a log. */
  readonly #evictedOwners = new Set<DeliveryRecorder['owner']>();
  /** An upper bound between evictions. */
  readonly #usage: Usage = { spanCount: 0 };
  readonly #findMessage: MessageFinder;
  readonly #maxSpans: number;

  constructor(findMessage: MessageFinder = (_, offset) => offset, maxSpans = defaultMaxSpans) {
    this.#findMessage = findMessage;
    this.#maxSpans = maxSpans;
  }

  find({ topic, partition }: TopicPartition): RecordedPartition | undefined {
    return this.#topics.get(topic)?.get(partition);
  }

  /**
   * Returns true if a group had received the message at the time of an event, and may not have finished it.
   * @param getDelayMs returns the time from that event to a recorded time
   */
  wasProcessing(message: MessageOffset, getDelayMs: (at: number) => number): boolean {
    const recorders = this.find(message)?.recorders;
    const wasUncommitted = (groupId: string): boolean => {
      const earlyCommit = this.earlyCommitters.get(groupId);
      if (earlyCommit === 'eachFetch') return true;
      const offset = earlyCommit === 'known' ? message.offset + 1 : message.offset;
      const commit = findSpan(recorders?.get(groupId)?.log.commits ?? [], offset);
      return commit === undefined || getDelayMs(commit.at) >= -historyResolutionMs;
    };
    return [...(recorders?.values() ?? [])].some(({ owner, log, reader }) => {
      const receipt = findSpan(log.received, message.offset);
      if (receipt === undefined || (receipt.isExact && getDelayMs(receipt.at) > historyResolutionMs))
        return false;
      const groupIds = typeof owner === 'string' ? [owner] : reader?.connection.groupIds;
      return groupIds?.some(wasUncommitted);
    });
  }

  /**
   * Learns from the first copy of a failed message which groups commit before their handler ends.
   * @param original without it, each group's last message at that time can be the original
   */
  addCopy(topic: string, original: MessageOffset | undefined, getDelayMs: (at: number) => number): void {
    const messages = original === undefined ? this.#listLastReceived(topic, getDelayMs) : [original];
    if (messages.some((message) => this.wasProcessing(message, getDelayMs))) return;
    for (const { offset, ...partition } of messages)
      for (const [owner, { log }] of this.find(partition)?.recorders ?? []) {
        const receipt = findSpan(log.received, offset);
        if (typeof owner !== 'string' || receipt === undefined || getDelayMs(receipt.at) > 0) continue;
        this.#addEarlyCommit(owner, original === undefined ? 'suspected' : 'known');
      }
  }

  observe(activity: ClientActivity): void {
    this.outages.observe(activity);
    if (activity.type === 'memberActive') this.handovers.addActivity(activity);
    else if (activity.type === 'memberRemoved') this.handovers.addRemoval(activity);
    else if (activity.type === 'leaveSent')
      this.handovers.addRemoval({ ...activity, type: 'memberRemoved', cause: 'left' });
    else if (activity.type === 'commitSent') this.#addCommitRequest(activity);
    else if (activity.type === 'topicDeleted') this.#topics.delete(activity.topic);
  }

  addAppend(append: Append): void {
    const { leaderEpoch, firstOffset } = append;
    const partition = this.#getPartition(append);
    if (leaderEpoch <= partition.leaderEpoch) return;
    partition.leaderEpoch = leaderEpoch;
    partition.appendedFrom = Math.min(partition.appendedFrom, firstOffset);
    // After an unclean election, the leader overwrites offsets that consumers have received.
    for (const { log } of partition.recorders.values()) if (log.end > firstOffset) log.truncate(firstOffset);
  }

  addOffsetRead(read: OffsetRead, memberId: string | undefined): void {
    this.#getRecorder(read, read.groupId, read.at).addClaim(this.handovers.toClaim(read, memberId));
    this.#enforceLimit();
  }

  /** Records an offset that has taken effect, unlike one that was rejected or whose transaction is open. */
  addCommit(partition: TopicPartition, groupId: string, offset: number | undefined, at: number): void {
    if (offset === undefined && !this.find(partition)?.recorders.has(groupId)) return;
    const isSkip = this.#getRecorder(partition, groupId, at).addCommit(offset, at);
    // The skipped message can have caused the repeats in the other partitions too.
    if (isSkip)
      for (const { recorders } of this.#topics.get(partition.topic)?.values() ?? [])
        recorders.get(groupId)?.log.clearWaitingAttempts();
    this.#enforceLimit();
  }

  addFetch(reader: Reader, fetch: Fetched): void {
    this.#attach(reader, fetch, fetch.at)?.addFetch(fetch.offset);
    this.#enforceLimit();
  }

  /** Call it before the reader is updated. */
  addDelivery(reader: Reader, range: DeliveredRange, at: number): void {
    const recorder = this.#attach(reader, range, at);
    if (recorder === undefined || range.until <= reader.fetchOffset) return;
    const outage = this.outages.find(reader.connection.groupIds, reader.client.clientId, at);
    const seek = recorder.addDelivery(reader, range.until, at, outage);
    if (seek !== undefined && reader.client.family === 'java')
      this.#addToRound(seek, recorder, reader.client, at);
    this.#enforceLimit();
  }

  /** Records a delivery to a reader that was evicted. Any group can have received these messages. */
  addUntracked(range: DeliveredRange): void {
    const partition = this.#getPartition(range);
    partition.evictedUntil = Math.max(partition.evictedUntil, range.until);
  }

  removeGroup(groupId: string): void {
    for (const partition of this.#listPartitions()) removeRecorder(partition, groupId);
    this.earlyCommitters.delete(groupId);
  }

  #listLastReceived(topic: string, getDelayMs: (at: number) => number): readonly MessageOffset[] {
    return [...(this.#topics.get(topic)?.values() ?? [])].flatMap(({ partition, recorders }) =>
      [...recorders.values()]
        .flatMap(({ log }) => log.received.findLast(({ at }) => getDelayMs(at) <= 0) ?? [])
        .map(({ end }) => ({ topic, partition, offset: end - 1 })),
    );
  }

  /** A suspicion does not replace knowledge. */
  #addEarlyCommit(groupId: string, kind: EarlyCommit | undefined): void {
    if (kind === undefined || (kind === 'suspected' && this.earlyCommitters.has(groupId))) return;
    this.earlyCommitters.set(groupId, kind);
  }

  #addCommitRequest(commit: CommitSent): void {
    this.handovers.addCommitRequest(commit);
    this.#addEarlyCommit(commit.groupId, commitsEarly(commit.client));
    const recorders = this.find(commit)?.recorders;
    const recorder = recorders?.get(commit.groupId);
    if (recorders === undefined || recorder === undefined) return;
    recorder.addCommitRequest(
      commit.client.clientId,
      commit.offset,
      isOffsetReset(commit, recorder, recorders),
    );
  }

  #attach(reader: Reader, partition: TopicPartition, at: number): DeliveryRecorder | undefined {
    const { client, connection, recorder: previous } = reader;
    const { groupIds } = connection;
    // Eddy's views read without a group.
    if (groupIds.length === 0 && client.family === 'eddy') return undefined;
    const owner = groupIds.length === 1 ? (groupIds[0] as string) : client.connectionId;
    const isCurrent = previous?.owner === owner && !previous.isRemoved;
    const recorder = isCurrent ? previous : this.#getRecorder(partition, owner, at);
    if (previous?.owner === client.connectionId && previous.owner !== owner) {
      recorder.log.adopt(previous.log);
      removeRecorder(this.#getPartition(partition), previous.owner);
    }
    reader.recorder = recorder;
    recorder.reader = reader;
    return recorder;
  }

  #addToRound(
    seek: Seek,
    { owner }: DeliveryRecorder,
    { clientId, connectionId }: ObservedClient,
    at: number,
  ): void {
    const key = `${owner} ${clientId}`;
    let round = this.#rounds.get(key);
    if (round === undefined || at - round.at > maxRoundMs || !seek.canJoin(round)) {
      round = { at, connectionId, isOneResponse: true, seeks: [], recent: round?.recent ?? [] };
      this.#rounds.set(key, round);
    }
    round.isOneResponse &&= round.connectionId === connectionId && round.at === at;
    seek.join(round, connectionId);
  }

  #getPartition({ topic, partition }: TopicPartition): RecordedPartition {
    const partitions = this.#topics.get(topic) ?? new Map<number, RecordedPartition>();
    const existing = partitions.get(partition);
    if (existing !== undefined) return existing;
    const appendedFrom = Number.POSITIVE_INFINITY;
    const created = {
      topic,
      partition,
      recorders: new Map(),
      appendedFrom,
      evictedUntil: 0,
      leaderEpoch: -1,
    };
    this.#topics.set(topic, partitions.set(partition, created));
    return created;
  }

  #getRecorder(name: TopicPartition, owner: DeliveryRecorder['owner'], at: number): DeliveryRecorder {
    const partition = this.#getPartition(name);
    const existing = partition.recorders.get(owner);
    if (existing !== undefined) return existing;
    const wasEvicted = this.#evictedOwners.has(owner) || this.#evictedOwners.size >= maxEvictedOwners;
    const log = new DeliveryLog(this.#usage, wasEvicted ? partition.evictedUntil : 0);
    const created = new DeliveryRecorder(log, owner, partition, this.#findMessage);
    created.activeAt = at;
    partition.recorders.set(owner, created);
    this.#usage.spanCount += recorderSpans;
    return created;
  }

  #listPartitions(): readonly RecordedPartition[] {
    return [...this.#topics.values()].flatMap((partitions) => [...partitions.values()]);
  }

  #enforceLimit(): void {
    if (this.#usage.spanCount > this.#maxSpans) this.#evict();
  }

  /** Shrinks the largest logs, so that quiet groups keep their history. Then removes idle logs. */
  #evict(): void {
    const target = 0.8 * this.#maxSpans;
    const all = this.#listPartitions().flatMap((partition) =>
      Array.from(partition.recorders.values(), (recorder) => ({ partition, recorder, log: recorder.log })),
    );
    const countSpans = (): number => all.reduce((sum, { log }) => sum + recorderSpans + log.spanCount, 0);
    let limit = all.reduce((max, { log }) => Math.max(max, log.spanCount), 0);
    while (limit > minSpansPerList && countSpans() > target) {
      limit = Math.ceil(limit / 2);
      for (const { log } of all) if (log.spanCount > limit) log.shrink(limit);
    }
    this.#usage.spanCount = countSpans();
    for (const { partition, recorder, log } of all.sort(
      (a, b) => a.recorder.activeAt - b.recorder.activeAt,
    )) {
      if (this.#usage.spanCount <= target) break;
      this.#usage.spanCount -= recorderSpans + log.spanCount;
      partition.evictedUntil = Math.max(partition.evictedUntil, log.end);
      removeRecorder(partition, recorder.owner);
      this.#removeIfUnused(partition);
      if (this.#evictedOwners.size < maxEvictedOwners) this.#evictedOwners.add(recorder.owner);
    }
  }

  /** A client can name partitions that do not exist. */
  #removeIfUnused({ topic, partition, recorders, leaderEpoch, evictedUntil }: RecordedPartition): void {
    if (recorders.size > 0 || leaderEpoch >= 0 || evictedUntil > 0) return;
    const partitions = this.#topics.get(topic);
    partitions?.delete(partition);
    if (partitions?.size === 0) this.#topics.delete(topic);
  }
}

/**
 * A consumer with a manual assignment sends the same request as an admin tool, and can send it through
 * another client. Other tools are therefore recognized only if a member has received the messages.
 */
function isOffsetReset(
  { isStandalone, client }: CommitSent,
  recorder: DeliveryRecorder,
  recorders: RecordedPartition['recorders'],
): boolean {
  if (!isStandalone) return false;
  if (client.family === 'eddy') return true;
  if (!recorder.isReadByMember) return false;
  return ![...recorders.values()].some(({ reader }) => reader?.client.clientId === client.clientId);
}

function removeRecorder({ recorders }: RecordedPartition, owner: DeliveryRecorder['owner']): void {
  const recorder = recorders.get(owner);
  if (recorder === undefined) return;
  recorders.delete(owner);
  recorder.isRemoved = true;
  // Readers can still refer to it.
  recorder.log.truncate(0);
  if (recorder.reader?.recorder === recorder) recorder.reader.recorder = undefined;
}
