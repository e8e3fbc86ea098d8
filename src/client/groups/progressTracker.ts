/**
 * Follows published messages until each consumer group has committed them. The caller passes in the group
 * descriptions, so a front end that already polls the groups causes no additional polling.
 */
import { pause } from '../../base/retry.ts';
import type { ClusterService } from '../clusterService.ts';
import type { GroupDetail, GroupPartition, PartitionOffset } from '../model.ts';
import {
  getMessageProgress,
  type MessageProgress,
  type PublishedMessages,
  readsTopic,
} from './messageProgress.ts';
import type { MessageLookup } from './nextMessage.ts';
import { type Stall, StallDetector } from './stallDetector.ts';

export interface SendProgress {
  readonly id: string;
  readonly groups: readonly MessageProgress[];
  /** The number of further groups that read the topic and are not followed. */
  readonly omittedGroups: number;
  /** False after the time limit. The groups then show their last observed state. */
  readonly isFollowed: boolean;
}

interface TrackedSend {
  readonly messages: PublishedMessages;
  readonly groups: Map<string, MessageProgress>;
  omittedGroups: number;
}

const maxSends = 20;
const maxGroupsPerSend = 10;
const maxFollowMs = 30 * 60_000;

export class ProgressTracker {
  readonly #service: MessageLookup & Pick<ClusterService, 'describeGroup'>;
  readonly #now: () => number;
  readonly #sends = new Map<string, TrackedSend>();
  readonly #detector = new StallDetector();
  #stalls: readonly Stall[] = [];
  #isDetecting = false;

  constructor(service: MessageLookup & Pick<ClusterService, 'describeGroup'>, now: () => number) {
    this.#service = service;
    this.#now = now;
  }

  get progress(): readonly SendProgress[] {
    return [...this.#sends].map(([id, send]) => ({
      id,
      groups: [...send.groups.values()],
      omittedGroups: send.omittedGroups,
      isFollowed: this.#isFollowed(send),
    }));
  }

  /** Starts to follow a send. Above the limit, the oldest send is removed. */
  add(id: string, messages: PublishedMessages): void {
    this.#sends.set(id, { messages, groups: new Map(), omittedGroups: 0 });
    for (const oldest of [...this.#sends.keys()].slice(0, -maxSends)) this.remove(oldest);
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
      if (progress && isOnlyMessage) groups.set(groupId, { ...progress, state: 'skipped', next: undefined });
    }
  }

  /** Applies the descriptions of all groups, and detects stuck groups. Never rejects. */
  async update(allGroups: readonly GroupDetail[]): Promise<void> {
    const existing = new Set(allGroups.map(({ groupId }) => groupId));
    const groups = allGroups.filter(({ failure }) => failure === undefined);
    for (const send of this.#followedSends) {
      for (const progress of send.groups.values()) {
        if (!isFinal(progress) && !existing.has(progress.groupId)) send.groups.delete(progress.groupId);
      }
      send.omittedGroups = 0;
    }
    // Active groups come first, so that abandoned groups do not use up the limit.
    this.#apply(groups.toSorted((a, b) => Math.sign(b.members.length) - Math.sign(a.members.length)));
    if (this.#isDetecting) return;
    this.#isDetecting = true;
    const pending = groups.map((group) => ({ ...group, partitions: this.#listPendingPartitions(group) }));
    this.#stalls = await this.#detector.update(this.#service, pending, this.#now());
    this.#isDetecting = false;
    this.#apply(groups, false);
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
        ({ state }) => state === 'waiting' || state === 'noOffset',
      );
      if (signal.aborted || pending.length === 0) return;
      const results = await Promise.allSettled(
        pending.map(async ({ groupId }) => this.#apply([await this.#service.describeGroup(groupId)])),
      );
      onSample();
      if (results.some(({ status }) => status === 'rejected')) return;
    }
  }

  get #followedSends(): readonly TrackedSend[] {
    return [...this.#sends.values()].filter((send) => this.#isFollowed(send));
  }

  #isFollowed({ messages }: TrackedSend): boolean {
    return this.#now() - messages.at < maxFollowMs;
  }

  #apply(groups: readonly GroupDetail[], addsGroups = true): void {
    for (const send of this.#followedSends) {
      for (const group of groups) {
        const previous = send.groups.get(group.groupId);
        if (
          previous === undefined ? !addsGroups || !readsTopic(group, send.messages.topic) : isFinal(previous)
        )
          continue;
        if (previous === undefined && send.groups.size >= maxGroupsPerSend) send.omittedGroups++;
        else
          send.groups.set(group.groupId, getMessageProgress(group, send.messages, this.#stalls, this.#now()));
      }
    }
  }

  /**
   * Returns the partitions in which the group has not committed a followed message. If that message is the
   * first in its partition, a group without a committed offset can only be at that message.
   */
  #listPendingPartitions({ groupId, partitions }: GroupDetail): readonly GroupPartition[] {
    const ranges = this.#followedSends.flatMap(({ messages: { topic, partitions: sent }, groups }) => {
      const progress = groups.get(groupId);
      return progress === undefined || isFinal(progress) ? [] : sent.map((range) => ({ ...range, topic }));
    });
    return partitions.flatMap((item) => {
      const range = ranges.find(
        ({ topic, partition }) => topic === item.topic && partition === item.partition,
      );
      if (range === undefined) return [];
      return [
        { ...item, committed: item.committed ?? (item.start === range.first ? item.start : undefined) },
      ];
    });
  }
}

function isFinal({ state }: MessageProgress): boolean {
  return state === 'committed' || state === 'skipped';
}
