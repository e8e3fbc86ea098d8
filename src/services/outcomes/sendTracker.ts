/**
 * Follows published messages until each consumer group has committed them. The caller passes in the groups
 * that it polls anyway. Deliveries come from the cluster's history.
 */

import { pause } from '../../base/async/retry.ts';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import { KafkaError, toKafkaError } from '../../client/errors.ts';
import { readsTopic } from '../../client/groups/groupsOfTopic.ts';
import type { HistoryReader } from '../../client/history/historyReader.ts';
import { findCommittedOffset } from '../../client/history/inferHistories.ts';
import type { GroupDetail, PartitionOffset } from '../../client/model.ts';
import type { FailureOverview } from '../../cluster/diagnosis/history/deadLetterLinks.ts';
import { historyResolutionMs } from '../../cluster/diagnosis/history/deliveryLog.ts';
import type { PolledGroup } from '../clusters/live/clusterSnapshot.ts';
import { sortLeftoversLast } from '../clusters/live/sortLeftoversLast.ts';
import { findAckHint, type ListenerSource } from '../project/findAckHint.ts';
import {
  describeUnattributedCopy,
  followMessages,
  isFinal,
  type PublishedMessages,
  type SampledMessage,
} from './followMessages.ts';
import { type HistorySource, sampleSends } from './sampleSends.ts';
import type { MessageProgress, SendProgress, StoppedGroup } from './sendProgress.ts';

interface TrackerHost {
  readonly history: HistorySource & Pick<HistoryReader, 'readFailures'>;
  readonly code?: ListenerSource | undefined;
  readonly l10n: FormattingLocalizer;
  /** Replaces the limit of the groups that have their own line. */
  readonly maxGroups?: number;
  readonly maxFollowMs?: number;
  readonly maxExceptional?: number;
  /** Describes a group with its progress. */
  describeGroup(groupId: string): Promise<GroupDetail>;
  listCodeGroups(): readonly string[];
  now(): number;
}

interface TrackedSend {
  readonly messages: PublishedMessages;
  readonly groups: Map<string, MessageProgress>;
  /** The groups that share one line. They are judged again only if their description changes. */
  readonly stoppedGroups: Map<string, { readonly group: GroupDetail; readonly progress: MessageProgress }>;
  /** The groups that existed at the time of the send. */
  initialGroups: ReadonlySet<string>;
  samples: readonly SampledMessage[];
  failureTopics: readonly string[];
  /** A copy with an unknown original that appeared while a group may have been handling the messages. */
  unlinkedCopy?: PartitionOffset | undefined;
  /** A copy from that time whose original the cluster can still find. */
  unreadCopy?: PartitionOffset | undefined;
  /** The time at which all groups were first seen to have finished. */
  finishedAt?: number | undefined;
  omittedGroups: number;
  /** False until all groups have been read. An empty list would mean that no group reads the topic. */
  isKnown: boolean;
}

const maxSends = 20;
const maxGroupsPerSend = 10;
const defaultMaxFollowMs = 30 * 60_000;

export class SendTracker {
  readonly #host: TrackerHost;
  readonly #sends = new Map<string, TrackedSend>();
  #earlyCommitters: readonly string[] = [];
  #fetchCommitters: readonly string[] = [];

  constructor(host: TrackerHost) {
    this.#host = host;
  }

  get progress(): readonly SendProgress[] {
    return [...this.#sends]
      .filter(([, send]) => send.isKnown || send.groups.size > 0)
      .map(([id, send]) => ({
        id,
        groups: [...send.groups.values()],
        stoppedGroups: this.#listStopped(send),
        omittedGroups: send.omittedGroups,
        ...describeUnattributedCopy(send.samples, [...send.groups.keys()], findDoubt(send), this.#host.l10n),
        failureTopics: send.failureTopics,
        hasUnreadCopy: send.unreadCopy !== undefined,
        isFollowed: this.#isFollowed(send),
      }));
  }

  /** Starts to follow a send. Above the limit, the oldest send is removed. */
  add(id: string, messages: PublishedMessages): void {
    this.#sends.set(id, {
      messages,
      groups: new Map(),
      stoppedGroups: new Map(),
      initialGroups: new Set(),
      samples: [],
      failureTopics: [],
      omittedGroups: 0,
      isKnown: false,
    });
    for (const oldest of [...this.#sends.keys()].slice(0, -maxSends)) this.remove(oldest);
  }

  /** Copies the sends of another tracker. An update translates each note whose evidence still exists. */
  copyFrom(other: SendTracker): void {
    for (const [id, send] of other.#sends)
      this.#sends.set(id, {
        ...send,
        groups: new Map(send.groups),
        stoppedGroups: new Map(send.stoppedGroups),
      });
  }

  has(id: string): boolean {
    return this.#sends.has(id);
  }

  /** Returns the number of the send's messages whose history was read. The offsets cover the others. */
  countSamples(id: string): number {
    const samples = this.#sends.get(id)?.samples ?? [];
    return new Set(samples.map(({ partition, offset }) => `${partition} ${offset}`)).size;
  }

  remove(id: string): void {
    this.#sends.delete(id);
  }

  /** Records that the group's next commit for this message is a skip, and not the work of a consumer. */
  markSkipped(groupId: string, { topic, partition, offset }: PartitionOffset): void {
    for (const { messages, groups } of this.#sends.values()) {
      const progress = groups.get(groupId);
      const isOnlyMessage =
        messages.topic === topic &&
        messages.partitions.every(
          (range) => range.partition === partition && range.first === offset && range.last === offset,
        );
      if (progress && isOnlyMessage)
        groups.set(groupId, {
          ...progress,
          state: 'skipped',
          next: undefined,
          blocking: undefined,
          note: '',
        });
    }
  }

  /**
   * Applies the descriptions of all groups. Never rejects.
   * @returns the error if the history could not be read, so that a failure can be missing from the outcomes
   */
  async update(allGroups: readonly PolledGroup[]): Promise<KafkaError | undefined> {
    const error = await this.#readHistory();
    const existing = new Set(allGroups.map(({ groupId }) => groupId));
    const groups = allGroups.filter(({ failure }) => failure === undefined);
    for (const { stoppedGroups } of this.#sends.values()) {
      for (const groupId of stoppedGroups.keys()) if (!existing.has(groupId)) stoppedGroups.delete(groupId);
    }
    for (const send of this.#followedSends) {
      for (const progress of send.groups.values()) {
        if (!isFinal(progress) && !existing.has(progress.groupId)) send.groups.delete(progress.groupId);
      }
      send.omittedGroups = 0;
      if (!send.isKnown) send.initialGroups = existing;
      send.isKnown ||= !allGroups.some(({ isPending }) => isPending);
    }
    // Active groups come first, so that abandoned groups do not use up the limit.
    this.#apply(groups.toSorted((a, b) => Math.sign(b.members.length) - Math.sign(a.members.length)));
    for (const group of groups) if (group.type === 'share') await this.#finishByLag(group);
    return error;
  }

  /**
   * Describes the active groups that have not committed a send, once after each delay. This measures a fast
   * commit more precisely than regular updates can. It ends at the first error, and never rejects.
   */
  async sample(
    id: string,
    delaysMs: readonly number[],
    signal: AbortSignal,
    onSample: () => void,
  ): Promise<void> {
    for (const delayMs of delaysMs) {
      await pause(delayMs, signal);
      const pending = [...(this.#sends.get(id)?.groups.values() ?? [])].filter(
        ({ state }) => state === 'waiting',
      );
      if (signal.aborted || pending.length === 0) return;
      const results = await Promise.allSettled(
        pending.map(({ groupId }) => inBackground(() => this.#host.describeGroup(groupId))),
      );
      await this.#readHistory();
      this.#apply(results.flatMap((result) => (result.status === 'fulfilled' ? result.value : [])));
      onSample();
      if (results.some(({ status }) => status === 'rejected')) return;
    }
  }

  get #followedSends(): readonly TrackedSend[] {
    return [...this.#sends.values()].filter((send) => this.#isFollowed(send));
  }

  #isFollowed({ messages }: TrackedSend): boolean {
    return this.#host.now() - messages.at < (this.#host.maxFollowMs ?? defaultMaxFollowMs);
  }

  /** The group is described again, because a poll can read the lag before a send and the log end after it. */
  async #finishByLag(polled: GroupDetail): Promise<void> {
    const { groupId } = polled;
    const sends = this.#followedSends.filter((send) => {
      const progress = send.groups.get(groupId) ?? send.stoppedGroups.get(groupId)?.progress;
      if (progress === undefined || isFinal(progress)) return false;
      return isFinal(this.#follow(advanceStartOffsets(polled), send));
    });
    if (sends.length === 0) return;
    // After an error, the next update tries again.
    const group = await inBackground(() => this.#host.describeGroup(groupId)).catch(() => undefined);
    if (group !== undefined) for (const send of sends) this.#place(advanceStartOffsets(group), send);
  }

  /** Runs after the groups were described, so that a commit never appears without its retries. */
  async #readHistory(): Promise<KafkaError | undefined> {
    const sends = this.#followedSends;
    if (sends.length === 0) return undefined;
    const messages = sends.map((send) => send.messages);
    try {
      const { history, maxExceptional } = this.#host;
      // In this order, a copy that becomes linked between the two requests is in at least one response.
      const failures = await history.readFailures().catch(toKafkaError);
      const samples = await sampleSends(history, messages, maxExceptional);
      for (const [index, send] of sends.entries()) send.samples = samples[index] ?? send.samples;
      if (failures instanceof KafkaError) return failures;
      this.#earlyCommitters = failures.earlyCommitters;
      this.#fetchCommitters = failures.fetchCommitters ?? [];
      for (const send of sends) applyFailures(send, failures);
      return undefined;
    } catch (error) {
      // The previous samples remain, because the offsets alone would hide a known retry.
      return toKafkaError(error);
    }
  }

  #follow(group: GroupDetail, { messages, groups, stoppedGroups, samples }: TrackedSend): MessageProgress {
    const { code, l10n } = this.#host;
    const previous = groups.get(group.groupId) ?? stoppedGroups.get(group.groupId)?.progress;
    const progress = followMessages(group, messages, { now: this.#host.now(), l10n, previous, samples });
    if (isFinal(progress)) return { ...progress, mayBeHandling: this.#mayBeHandling(group, messages) };
    const hint = findAckHint(group.progress, messages.topic, code, l10n);
    return hint === undefined ? progress : { ...progress, note: `${progress.note} ${hint}`.trimStart() };
  }

  #mayBeHandling(group: GroupDetail, { topic, partitions }: PublishedMessages): boolean {
    if (this.#fetchCommitters.includes(group.groupId)) return true;
    if (!this.#earlyCommitters.includes(group.groupId)) return false;
    return partitions.some(
      ({ partition, last }) => findCommittedOffset(group, { topic, partition }) === last + 1,
    );
  }

  #listStopped({ stoppedGroups }: TrackedSend): readonly StoppedGroup[] {
    if (stoppedGroups.size === 0) return [];
    const codeGroups = new Set(this.#host.listCodeGroups());
    const groups = [...stoppedGroups.values()].map(({ group }) => group);
    // Folded groups come last, as in the side bar. One generated ID would fill the line.
    return sortLeftoversLast(groups, this.#host.now(), () => [...codeGroups])
      .toSorted((a, b) => Number(a.isFolded === true) - Number(b.isFolded === true))
      .flatMap(({ groupId }) => stoppedGroups.get(groupId)?.progress ?? [])
      .map(({ groupId, state, note }) => ({ groupId, state, note, isInCode: codeGroups.has(groupId) }))
      .sort((a, b) => Number(b.isInCode) - Number(a.isInCode));
  }

  /** Returns true if the group had stopped before the send, or is a later test run that has ended. */
  #sharesLine(
    group: GroupDetail,
    { groupId, state, blocking, copy }: MessageProgress,
    send: TrackedSend,
  ): boolean {
    if (blocking !== undefined || copy !== undefined) return false;
    if (group.isFolded && (state === 'stopped' || state === 'missed')) return true;
    if (state === 'stopped') {
      // The first description can be older than the send, so the time of a departure is better evidence.
      const fact = group.progress?.fact;
      const { startedAt } = send.messages;
      if (fact?.type === 'disconnected') return fact.at + (fact.exitDelayMs ?? 0) < startedAt;
      return fact?.type === 'departed' ? fact.at < startedAt : !send.groups.has(groupId);
    }
    if (group.progress?.status !== 'stopped') return false;
    // Each test run can read or miss the messages. One line remains for each of these outcomes.
    if ((state !== 'committed' && state !== 'missed') || send.initialGroups.has(groupId)) return false;
    return hasOtherLine(send, groupId, state) && !this.#host.listCodeGroups().includes(groupId);
  }

  #apply(groups: readonly GroupDetail[]): void {
    for (const send of this.#followedSends) {
      const { size } = send.groups;
      for (const group of groups) this.#place(group, send);
      if (send.groups.size > size) send.finishedAt = undefined;
      const isOpen = [...send.groups.values()].some((group) => !isFinal(group) || group.mayBeHandling);
      send.finishedAt = isOpen ? undefined : (send.finishedAt ?? this.#host.now());
    }
  }

  #place(group: GroupDetail, send: TrackedSend): void {
    const { groupId } = group;
    if (send.stoppedGroups.get(groupId)?.group === group) return;
    const { maxGroups = maxGroupsPerSend } = this.#host;
    const hasLine = send.groups.has(groupId);
    const progress =
      hasLine || readsTopic(group, send.messages.topic) ? this.#follow(group, send) : undefined;
    send.stoppedGroups.delete(groupId);
    if (progress === undefined) return;
    if (this.#sharesLine(group, progress, send)) {
      send.groups.delete(groupId);
      send.stoppedGroups.set(groupId, { group, progress });
    } else if (hasLine || send.groups.size < maxGroups) send.groups.set(groupId, progress);
    else send.omittedGroups++;
  }
}

/** Returns the groups that a remote cluster must poll for a send. A stopped group can start again. */
export function listPolledGroups({ groups, stoppedGroups = [] }: SendProgress): readonly string[] {
  return [...groups, ...stoppedGroups].slice(0, maxGroupsPerSend).map(({ groupId }) => groupId);
}

/**
 * The reported start offset of a share group advances only with its next acknowledgement, so only the lag
 * shows that the last message is finished.
 */
function advanceStartOffsets(group: GroupDetail): GroupDetail {
  const partitions = group.partitions.map((item) => {
    const isFinished = item.startOffset !== undefined && item.lag === 0;
    return isFinished ? { ...item, startOffset: item.end } : item;
  });
  return { ...group, partitions };
}

/** A failure topic that is named after another topic does not count. */
function applyFailures(send: TrackedSend, { topics }: FailureOverview): void {
  const { messages, finishedAt = Number.POSITIVE_INFINITY } = send;
  const source = topics.find(({ topic }) => topic === messages.topic)?.owner ?? messages.topic;
  const relevant = topics.filter(({ topic, owner = source }) => topic !== messages.topic && owner === source);
  const copies = relevant
    .flatMap(({ unlinked }) => unlinked ?? [])
    .filter(({ at }) => at >= messages.startedAt);
  // A consumer that does not wait for its producer can commit just before its dead letter arrives.
  const latestAt = finishedAt + historyResolutionMs;
  const copy = copies.find(({ at }) => at <= latestAt);
  send.unreadCopy = relevant
    .flatMap(({ unread }) => unread)
    .find(({ at, oldestAt }) => at >= messages.startedAt && oldestAt <= latestAt);
  send.failureTopics = relevant.map(({ topic }) => topic);
  // The cluster reports only the newest copy of a topic, which can hide an earlier one.
  if (copy !== undefined || copies.length === 0) send.unlinkedCopy = copy;
}

/** Returns a copy without a known original if a group can have written it, and has no known copy. */
function findDoubt({ groups, unlinkedCopy, unreadCopy }: TrackedSend): PartitionOffset | undefined {
  if ([...groups.values()].every(({ copy }) => copy !== undefined)) return undefined;
  return unlinkedCopy ?? unreadCopy;
}

function hasOtherLine({ groups }: TrackedSend, groupId: string, state: MessageProgress['state']): boolean {
  return [...groups.values()].some((other) => other.groupId !== groupId && other.state === state);
}
