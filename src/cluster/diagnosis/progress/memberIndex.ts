/** Tracks the heartbeats of members, how they departed, and their evictions. */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { CloseReason } from '../../../base/kafka/closureIndex.ts';
import { isPracticeClientId } from '../../../base/kafka/practiceClientId.ts';
import type { ClientFamily } from '../clientFamily.ts';
import type { ClientProcess } from '../connections/clientProcess.ts';
import type { Connection } from '../connections/connection.ts';
import type { ConnectionIndex } from '../connections/connectionIndex.ts';
import type { ClientActivity, LeaveSent, MemberActive, MemberRemoved, ObservedClient } from '../events.ts';
import { isPollTimeout } from '../history/handovers.ts';
import { toPrefixedMemberId } from '../toPrefixedMemberId.ts';
import { DebuggerPauses, getOverlapMs, type Period, resumeGraceMs } from './debuggerPauses.ts';
import type { DepartureFact, HoldReason } from './groupProgress.ts';
import { HoldIndex, maxHeartbeatAgeMs } from './holdIndex.ts';

export interface Departure extends Pick<DepartureFact, 'cause' | 'at' | 'closeReason'> {
  /** The time at which the membership ended. */
  readonly endedAt: number;
}

/** The evictions of one consumer, which is identified by its connection to the coordinator. */
export interface Evictions {
  readonly groupId: string;
  readonly client: ObservedClient;
  readonly topic: string | undefined;
  readonly count: number;
  readonly cause: 'pollInterval' | 'sessionTimeout';
  readonly at: number;
  /** The time between the last two evictions, or from connecting to the first one. */
  readonly periodMs: number;
}

export type Timeout = Pick<Consumer, 'groupId' | 'memberId' | 'client' | 'connection'> &
  Pick<Evictions, 'cause' | 'at'>;

/** A client has ended its membership during a pause, because of a timeout that it enforces itself. */
type PauseExit = Pick<Evictions, 'cause' | 'at'>;

interface Consumer extends Pick<MemberActive, 'groupId' | 'memberId' | 'client' | 'isStatic'> {
  readonly connection: Connection | undefined;
  readonly connectedAt: number;
  readonly firstSeenAt: number;
  activeAt: number;
  removedAt?: number;
  /** One of the topics that were assigned to it. */
  topic?: string;
  /** It counts as an eviction if the same connection becomes active again. */
  removal?: MemberRemoved | undefined;
  evictions?: Evictions;
  /** The latest silence that the brokers have waited for, including the grace period. */
  pause?: Period | undefined;
  pauseExit?: PauseExit;
}

const maxConsumers = 5_000;
/** KafkaJS sends a heartbeat only between fetches and messages, so shorter gaps are normal. */
const minSilenceMs = 10_000;
/** A consumer that resubscribes returns immediately. An evicted one first finishes its messages. */
const minAbsenceMs = 500;
/** These clients send heartbeats during processing, so a session timeout means that the process stopped. */
export const backgroundHeartbeatFamilies: readonly ClientFamily[] = ['java', 'librdkafka', 'go'];

export class MemberIndex {
  readonly pauses = new DebuggerPauses();
  readonly holds = new HoldIndex();
  readonly #byConnection = new BoundedMap<number, Consumer>(maxConsumers);
  readonly #byMemberId = new BoundedMap<string, Consumer>(maxConsumers);
  /** The latest departure of each member. With the consumer protocol, a member returns with the same ID. */
  readonly #departures = new BoundedMap<string, Departure>(maxConsumers);
  readonly #connections: ConnectionIndex | undefined;

  /** @param connections explains closed connections. A caller that only lists evictions can omit it. */
  constructor(connections?: ConnectionIndex) {
    this.#connections = connections;
  }

  observe(activity: ClientActivity): void {
    if (activity.type === 'memberActive') this.#addActivity(activity);
    else if (activity.type === 'holdChanged') this.pauses.observe(activity);
    else if (activity.type === 'leaveSent') this.#addLeave(activity);
    else if (activity.type === 'disconnected') this.#byConnection.delete(activity.client.connectionId);
    else if (activity.type === 'offsetRead') {
      const consumer = this.#byConnection.get(activity.client.connectionId);
      if (consumer !== undefined) consumer.topic = activity.topic;
    } else if (activity.type === 'memberRemoved') this.#addRemoval(activity);
    else this.holds.observe(activity);
  }

  /**
   * Returns the departure of a member that is no longer in its group. The coordinator reports no timeout
   * during a rebalance, so the first call records it from the state of the member's connection.
   */
  resolveDeparture(memberId: string, now: number): Departure | undefined {
    const consumer = this.#byMemberId.get(memberId);
    const isUnreported = consumer !== undefined && !this.#departures.has(memberId);
    if (isUnreported && (this.hasLeft(memberId) || this.isSilent(memberId, now)))
      this.#addLoss(consumer, now);
    return this.#departures.get(memberId);
  }

  /** Returns the member's departure if its latest request was to leave. */
  findLeave(memberId: string): Departure | undefined {
    const departure = this.#departures.get(memberId);
    if (departure?.cause !== 'left') return undefined;
    return departure.at >= (this.#byMemberId.get(memberId)?.activeAt ?? 0) ? departure : undefined;
  }

  /** Returns the member's departure if a slow or blocked handler explains it. */
  findTimeout(memberId: string): Timeout | undefined {
    const consumer = this.#byMemberId.get(memberId);
    if (consumer === undefined) return undefined;
    const { cause, endedAt: at = 0 } = this.#departures.get(consumer.memberId) ?? {};
    if (cause === 'poll-timeout') return { ...consumer, cause: 'pollInterval', at };
    const isEviction = cause === 'session-timeout' && consumer.removal !== undefined;
    return isEviction ? { ...consumer, cause: 'sessionTimeout', at } : undefined;
  }

  /** Returns true if the member had left its group before the given time. */
  hadLeft(memberId: string, at: number): boolean {
    return (this.findLeave(memberId)?.at ?? at) < at;
  }

  /** Returns the time of the member's last request if it has missed several heartbeats since. */
  findSilenceStart(memberId: string, now: number): number | undefined {
    const activeAt = this.#byMemberId.get(memberId)?.activeAt ?? now;
    return now - activeAt > minSilenceMs ? activeAt : undefined;
  }

  /** Returns true if the member's connection already served the group at the given time. */
  wasConnected(memberId: string, at: number): boolean {
    return (this.#byMemberId.get(memberId)?.connectedAt ?? Number.POSITIVE_INFINITY) <= at;
  }

  /** Returns the member that uses this connection to the group's coordinator. */
  findMemberId({ connectionId }: ObservedClient, groupId: string): string | undefined {
    const consumer = this.#byConnection.get(connectionId);
    return consumer?.groupId === groupId ? consumer.memberId : undefined;
  }

  /** Returns true if the member was removed or has disconnected. */
  hasLeft(memberId: string): boolean {
    const consumer = this.#byMemberId.get(memberId);
    if (consumer === undefined) return false;
    return isRemoved(consumer) || !this.#byConnection.has(consumer.client.connectionId);
  }

  /** Returns true if the member has sent no request since the cluster started. A full index cannot know. */
  isUnseen(memberId: string): boolean {
    return !this.#byMemberId.has(memberId) && this.#byMemberId.size < maxConsumers;
  }

  /** Returns true if the member has stopped sending heartbeats, as it does at a breakpoint. */
  isSilent(memberId: string, now: number): boolean {
    return now - (this.#byMemberId.get(memberId)?.activeAt ?? now) > maxHeartbeatAgeMs;
  }

  /** Returns true if the member is connected, and sends heartbeats. */
  isRunning(memberId: string, now: number): boolean {
    return this.#byMemberId.has(memberId) && !this.hasLeft(memberId) && !this.isSilent(memberId, now);
  }

  /** Returns the reason why the member's latest connection has closed, or undefined if it is open. */
  findCloseReason(memberId: string, now: number): CloseReason | undefined {
    const consumer = this.#byMemberId.get(memberId);
    if (consumer === undefined) return undefined;
    // A removed member is silent without being paused.
    const activeAt = isRemoved(consumer) ? undefined : consumer.activeAt;
    return consumer.connection?.findCloseReason(consumer, now, activeAt);
  }

  /** Returns true if the member has disconnected, and was already silent at the given time. */
  hadStopped(memberId: string, at: number): boolean {
    const consumer = this.#byMemberId.get(memberId);
    return consumer !== undefined && !this.#isConnected(consumer, at) && this.isSilent(memberId, at);
  }

  /** Returns true if a broker has closed the member's connection, and the member has not returned yet. */
  awaitsReconnect(memberId: string): boolean {
    return this.#byMemberId.get(memberId)?.connection?.closure?.isClosedByBroker === true;
  }

  /** Returns the time of the member's last request if it has exited, or is disconnected and silent. */
  findStopTime(memberId: string, now: number): number | undefined {
    if (this.awaitsReconnect(memberId)) return undefined;
    const hasStopped = this.hadStopped(memberId, now) || this.findExitDelayMs(memberId) !== undefined;
    return hasStopped ? this.#byMemberId.get(memberId)?.activeAt : undefined;
  }

  /** Returns the time from the member's last request to the exit of its process, if that is known. */
  findExitDelayMs(memberId: string): number | undefined {
    const { connection, activeAt = 0 } = this.#byMemberId.get(memberId) ?? {};
    return connection?.exitedAt && connection.exitedAt - activeAt;
  }

  /** Returns the evictions of connected consumers, unless the next one is overdue. */
  listEvictions(now: number): readonly Evictions[] {
    return [...this.#byConnection.values()]
      .flatMap(({ evictions }) => evictions ?? [])
      .filter(({ at, periodMs }) => now - at <= 3 * periodMs + maxHeartbeatAgeMs);
  }

  findHeldProcess({ connectionId }: ObservedClient, now: number): ClientProcess | undefined {
    const process = this.#connections?.findProcess(connectionId);
    return process !== undefined && this.holds.hasProcess(process, now) ? process : undefined;
  }

  countEvictions({ connectionId }: ObservedClient): number {
    return this.#byConnection.get(connectionId)?.evictions?.count ?? 0;
  }

  /** A held member is not necessarily paused. */
  findHoldReason(memberId: string, now: number): HoldReason | undefined {
    if (this.pauses.mode === 'always') return 'always';
    const consumer = this.#byMemberId.get(memberId);
    if (consumer === undefined) return undefined;
    const process = this.#connections?.findMemberProcess(memberId);
    if (process !== undefined && this.holds.holdsProcess(process, consumer.activeAt, now)) return 'process';
    return this.holds.holdsConsumer(consumer.groupId, consumer.client.clientId) ? 'user' : undefined;
  }

  /**
   * Returns true if another IDE may have stopped a member that still sends heartbeats. An attached debugger
   * alone is no evidence. The member must also have been silent after `since`, outside the editor's pauses.
   */
  mayHaveUnreportedPause(memberId: string, since: number, now: number): boolean {
    const reason = this.findHoldReason(memberId, now);
    const consumer = this.#byMemberId.get(memberId);
    if (reason !== 'process' || consumer === undefined) return reason !== undefined;
    const { groupId, client, pause } = consumer;
    if (this.holds.holdsConsumer(groupId, client.clientId)) return true;
    return pause !== undefined && pause.until > since && this.pauses.getPausedMs(pause) === 0;
  }

  /** Returns the member's client ID, unless the brokers already hold the member or never would. */
  findUnheldClientId(memberId: string, now: number): string | undefined {
    const clientId = this.#byMemberId.get(memberId)?.client.clientId;
    if (clientId === undefined || isPracticeClientId(clientId)) return undefined;
    return this.findHoldReason(memberId, now) === undefined ? clientId : undefined;
  }

  /** Returns the members whose sessions have expired after `since`, or that are still connected. */
  listTimedOut(groupId: string, since: number, now: number): readonly string[] {
    const memberIds: string[] = [];
    for (const [memberId, { cause, endedAt }] of this.#departures) {
      const consumer = cause === 'session-timeout' ? this.#byMemberId.get(memberId) : undefined;
      if (consumer?.groupId !== groupId) continue;
      if (endedAt >= since || this.#isConnected(consumer, now)) memberIds.push(memberId);
    }
    return memberIds;
  }

  /** Returns the time of the member's last request if it is silent, and the brokers wait for it. */
  findPauseStart(memberId: string, now: number): number | undefined {
    const isHeld = this.findHoldReason(memberId, now) !== undefined;
    if (!isHeld && !this.pauses.includes(now)) return undefined;
    const consumer = this.#findHoldable(memberId, now);
    if (consumer === undefined || isRemoved(consumer) || !this.isSilent(memberId, now)) return undefined;
    const from = consumer.activeAt;
    if (isHeld) return from;
    // A pause does not explain a silence that was already reported before it.
    return this.pauses.getRunningMs({ from, until: now }) > minSilenceMs ? undefined : from;
  }

  /** Returns the part of a period that the member may have spent in a debugger. The period ends now. */
  getPausedMs(memberId: string, period: Period): number {
    const consumer = this.#findHoldable(memberId, period.until);
    if (consumer === undefined) return 0;
    const pause = this.#findPause(consumer, period.until);
    return Math.max(this.pauses.getPausedMs(period), pause === undefined ? 0 : getOverlapMs(pause, period));
  }

  findPauseExit(memberId: string, now: number): PauseExit | undefined {
    return this.#findHoldable(memberId, now)?.pauseExit;
  }

  /** The brokers hold only connected members, and no practice consumers. */
  #findHoldable(memberId: string, now: number): Consumer | undefined {
    const consumer = this.#byMemberId.get(memberId);
    if (consumer === undefined || isPracticeClientId(consumer.client.clientId)) return undefined;
    return this.#isConnected(consumer, now) ? consumer : undefined;
  }

  /** A member that is replacing its coordinator connection counts as connected. */
  #isConnected({ client, memberId }: Consumer, now: number): boolean {
    return this.#byConnection.has(client.connectionId) || this.findCloseReason(memberId, now) === 'reconnect';
  }

  /** Returns the consumer's current or latest silence that the brokers have waited for. */
  #findPause(consumer: Consumer, now: number): Period | undefined {
    const from = this.findPauseStart(consumer.memberId, now);
    return from === undefined ? consumer.pause : { from, until: now + resumeGraceMs };
  }

  /** Records the end of a silence. Returns true if the consumer has just resumed. */
  #resume(consumer: Consumer, at: number): boolean {
    const pause = this.#findPause(consumer, at);
    if (pause === undefined) return false;
    consumer.pause = pause;
    return at < pause.until;
  }

  #addLeave({ at, client, memberId, clientReason }: LeaveSent): void {
    const consumer = this.#byMemberId.get(memberId);
    if (consumer === undefined) return;
    const cause = client.clientId === consumer.client.clientId ? getLeaveCause(clientReason) : 'removed';
    this.#departures.set(memberId, { cause, at, endedAt: at });
  }

  #addRemoval(removal: MemberRemoved): void {
    const consumer = this.#byMemberId.get(removal.memberId);
    if (consumer === undefined) return;
    const wasPaused = this.#resume(consumer, removal.at) || this.pauses.includes(removal.at);
    consumer.removedAt = removal.at;
    const process = this.findHeldProcess(consumer.client, removal.at);
    if (process !== undefined && removal.cause === 'left' && !wasPaused) this.holds.clearHeartbeats(process);
    this.#addDeparture(consumer, removal);
    // The brokers wait for a connected member, so librdkafka has timed out its own session.
    if (wasPaused && removal.cause === 'sessionTimeout' && consumer.client.family === 'librdkafka')
      consumer.pauseExit = { cause: 'sessionTimeout', at: removal.at };
    if (!canBeEviction(removal, consumer)) return;
    if (wasPaused && removal.cause === 'left') consumer.pauseExit = { cause: 'pollInterval', at: removal.at };
    else if (removal.clientReason) addEviction(consumer, removal);
    else consumer.removal = removal;
  }

  #addDeparture(consumer: Consumer, { at, cause, clientReason }: MemberRemoved): void {
    const { memberId, activeAt } = consumer;
    const isRecorded = (this.#departures.get(memberId)?.endedAt ?? -1) >= activeAt;
    if (isRecorded) return;
    const isConnected = this.#isConnected(consumer, at);
    const times = { at, endedAt: at };
    if (cause === 'left') this.#departures.set(memberId, { cause: getLeaveCause(clientReason), ...times });
    else if (cause === 'sessionTimeout' || !isConnected) this.#addLoss(consumer, at);
    else this.#departures.set(memberId, { cause: 'rebalance-timeout', ...times });
  }

  #addLoss(consumer: Consumer, endedAt: number): void {
    const { memberId, activeAt: at } = consumer;
    if (this.#isConnected(consumer, endedAt)) {
      this.#departures.set(memberId, { cause: 'session-timeout', at, endedAt });
      return;
    }
    const closeReason = this.findCloseReason(memberId, endedAt);
    this.#departures.set(memberId, { cause: 'disconnected', closeReason, at, endedAt });
  }

  #addActivity({ at, client, groupId, memberId, isStatic = false }: MemberActive): void {
    const previous = this.#byConnection.get(client.connectionId);
    const isKnown = previous?.groupId === groupId && previous.memberId === memberId;
    if (previous !== undefined) this.#resume(previous, at);
    // After a pause, a Java member returns on a new connection.
    const reconnected = isKnown ? undefined : this.#byMemberId.get(memberId);
    const pause = reconnected && this.#findPause(reconnected, at);
    const inherited =
      previous?.groupId === groupId
        ? previous
        : { connectedAt: at, pause, connection: this.#connections?.getOrCreate(client, at) };
    const firstSeenAt = reconnected?.firstSeenAt ?? at;
    const consumer: Consumer = isKnown
      ? previous
      : { ...inherited, client, groupId, memberId, isStatic, firstSeenAt, activeAt: at };
    // A member can use several connections. The one with its latest request represents it.
    if (this.#byMemberId.get(memberId) !== consumer || !isKnown) {
      this.#byConnection.set(client.connectionId, consumer);
      this.#byMemberId.set(memberId, consumer);
      this.#byMemberId.set(toPrefixedMemberId(memberId, client.clientId), consumer);
    }
    const { removal } = consumer;
    const isResubscription = removal?.cause === 'left' && at - removal.at < minAbsenceMs;
    if (removal !== undefined && !isResubscription) addEviction(consumer, removal);
    consumer.removal = undefined;
    consumer.activeAt = at;
    const process = this.#connections?.findMemberProcess(memberId);
    if (process !== undefined) this.holds.addHeartbeat(process, at);
  }
}

function isRemoved({ removedAt = 0, activeAt }: Consumer): boolean {
  return removedAt >= activeAt;
}

function getLeaveCause(clientReason: string | undefined): Departure['cause'] {
  return isPollTimeout(clientReason) ? 'poll-timeout' : 'left';
}

function canBeEviction({ at, cause, clientReason }: MemberRemoved, { client, activeAt }: Consumer): boolean {
  if (clientReason) return isPollTimeout(clientReason);
  // KafkaJS and the Go clients have no poll interval, so they leave only on purpose.
  if (cause === 'left') return client.family !== 'kafkajs' && client.family !== 'go';
  if (!backgroundHeartbeatFamilies.includes(client.family)) return true;
  // After a pause or a sleep, a client can send a last request just before it abandons its session.
  return cause !== 'sessionTimeout' && at - activeAt <= maxHeartbeatAgeMs / 2;
}

function addEviction(consumer: Consumer, { at, cause }: MemberRemoved): void {
  const { groupId, client, topic, evictions, connectedAt } = consumer;
  consumer.evictions = {
    groupId,
    client,
    topic,
    count: (evictions?.count ?? 0) + 1,
    cause: cause === 'sessionTimeout' ? cause : 'pollInterval',
    at,
    periodMs: at - (evictions?.at ?? connectedAt),
  };
}
