/** Waits for the outcomes of one send. It polls the groups for `SendTracker`, as the dashboard does. */

import { pollUntil } from '../../base/async/retry.ts';
import { englishFormatter } from '../../base/formattingLocalizer.ts';
import type { Completeness } from '../../base/kafka/completeness.ts';
import { assessLists, isDeniedGroup } from '../../client/assessLists.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import { ProgressReader } from '../../client/diagnosis/progressReader.ts';
import { KafkaError, localError } from '../../client/errors.ts';
import { readsTopic } from '../../client/groups/groupsOfTopic.ts';
import { HistoryReader } from '../../client/history/historyReader.ts';
import { findCommittedOffset } from '../../client/history/inferHistories.ts';
import type { GroupDetail, PartitionOffset } from '../../client/model.ts';
import type { SentOffsets } from '../../client/produce/send/sentOffsets.ts';
import { isSamePartition } from '../../cluster/diagnosis/clusterState.ts';
import { maxHistoryOffsets } from '../../cluster/diagnosis/history/messageHistory.ts';
import { isRebalancing } from '../../cluster/diagnosis/progress/isRebalancing.ts';
import { isRetryName } from '../../formats/naming/derivedTopics.ts';
import { isFinal } from './followMessages.ts';
import { OutputWatcher, type SendOutputs } from './outputWatcher.ts';
import type { MessageProgress, SendProgress } from './sendProgress.ts';
import { SendTracker } from './sendTracker.ts';

/** If groups are selected, it contains no others. */
export interface SendOutcomes extends SendProgress, SendOutputs {
  /** The number of the send's messages that each of `groups` has committed. */
  readonly committedCounts: ReadonlyMap<string, number>;
  /** The number of messages whose history was read. It is 0 if the cluster reports only offsets. */
  readonly sampleCount: number;
  /** The selected groups that do not read the topic, or do not exist. */
  readonly missingGroups: readonly string[];
  /** The groups whose topics are unknown until their rebalance ends. */
  readonly joiningGroups: readonly string[];
  readonly completeness: Completeness;
  /** True if no running group can still change its outcome. */
  readonly isSettled: boolean;
}

export interface WaitScope {
  readonly topic: string;
  /** The groups that count. If it is empty, all running groups do. */
  readonly groups: readonly string[];
  /** The topics in which a new message means a failure, besides those with a known name. */
  readonly failureTopics: readonly string[];
}

interface WaitOptions {
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  onUpdate?(outcomes: SendOutcomes): void;
  /** Returns the failure topics that the first dead letter can create. It is called at most once. */
  listPlannedTopics?(): Promise<readonly string[]>;
}

const sendId = 'send';
const pollIntervalMs = { eddy: 100, other: 500 };

export class OutcomeWaiter {
  readonly #service: ClusterService;
  readonly #topic: string;
  readonly #selected: readonly string[];
  readonly #startedAt = Date.now();
  readonly #reader: ProgressReader;
  readonly #tracker: SendTracker;
  readonly #outputs: OutputWatcher;
  /** Another Kafka can be large and shared, so its other groups are described only once. */
  #groupIds: ReadonlySet<string> | undefined;
  #completeness: Completeness = 'unavailable';

  /**
   * Call it before the send.
   * @throws {KafkaError} if the cluster does not respond, or a failure topic cannot be read
   */
  static async start(service: ClusterService, scope: WaitScope): Promise<OutcomeWaiter> {
    const waiter = new OutcomeWaiter(service, scope);
    await waiter.#outputs.start();
    return waiter;
  }

  private constructor(service: ClusterService, { topic, groups, failureTopics }: WaitScope) {
    this.#service = service;
    this.#topic = topic;
    this.#selected = groups;
    this.#outputs = new OutputWatcher(service, failureTopics);
    this.#reader = new ProgressReader(service);
    this.#tracker = new SendTracker({
      history: new HistoryReader(service),
      l10n: englishFormatter,
      maxGroups: Number.POSITIVE_INFINITY,
      maxFollowMs: Number.POSITIVE_INFINITY,
      maxExceptional: maxHistoryOffsets,
      describeGroup: (groupId) => service.describeGroup(groupId),
      listCodeGroups: () => [],
      now: Date.now,
    });
  }

  /**
   * Returns the outcomes when they can no longer change, or else at the timeout or after a cancellation.
   * @throws {KafkaError} immediately if it is not retriable, or if the last poll has failed
   */
  async wait(sent: SentOffsets, options: WaitOptions): Promise<SendOutcomes> {
    const { timeoutMs, signal, onUpdate, listPlannedTopics } = options;
    const messages = {
      topic: this.#topic,
      partitions: sent.ranges,
      startedAt: this.#startedAt,
      at: Date.now(),
    };
    const isEddy = (await this.#service.eddy()) !== undefined;
    this.#tracker.add(sendId, messages);
    let result: SendOutcomes | KafkaError = localError('UNKNOWN', 'The groups were not read.');
    let plannedTopics: readonly string[] | undefined;
    const isDone = async (): Promise<boolean> => {
      const previous = result instanceof KafkaError ? undefined : result;
      const wasSettled = previous?.isSettled === true && listWatchedGroups(previous).length === 0;
      result = await inBackground(() => this.#poll(sent, isEddy)).catch((error: unknown) => {
        if (error instanceof KafkaError && error.retriable) return error;
        throw error;
      });
      if (result instanceof KafkaError) return false;
      if (listEarlyCommits(result).length > 0 && !result.failureTopics?.length) {
        plannedTopics ??= await listPlannedTopics?.();
        result = { ...result, failureTopics: plannedTopics ?? [] };
      }
      onUpdate?.(result);
      if (listWatchedGroups(result).length > 0) return false;
      // A consumer that does not wait for its producer can commit just before its dead letter arrives.
      return result.isSettled && (wasSettled || !isEddy || result.groups.length === 0);
    };
    await pollUntil(isDone, { timeoutMs, delayMs: pollIntervalMs[isEddy ? 'eddy' : 'other'], signal });
    if (result instanceof KafkaError) throw result;
    return result;
  }

  async #poll(sent: SentOffsets, isEddy: boolean): Promise<SendOutcomes> {
    const groups = await this.#readGroups(isEddy);
    const historyError = await this.#tracker.update(groups);
    if (historyError !== undefined) throw historyError;
    const [progress] = this.#tracker.progress as readonly [SendProgress];
    const isSelected = ({ groupId }: { readonly groupId: string }): boolean =>
      this.#selected.length === 0 || this.#selected.includes(groupId);
    const running = progress.groups.filter(isSelected);
    const stoppedGroups = progress.stoppedGroups?.filter(isSelected) ?? [];
    const joiningGroups = groups
      .filter(isSelected)
      .filter((group) => isJoining(group) && !readsTopic(group, this.#topic))
      .map(({ groupId }) => groupId);
    const found = [...[...running, ...stoppedGroups].map(({ groupId }) => groupId), ...joiningGroups];
    const { deadLetter, hasUnreadCopy } = progress;
    const isRetrying = deadLetter !== undefined && groups.some((group) => isRetryPending(group, deadLetter));
    const awaitsCopy = isRetrying || (deadLetter !== undefined && hasUnreadCopy === true);
    const runningIds = new Set(running.map(({ groupId }) => groupId));
    return {
      ...progress,
      ...(await this.#outputs.read(groups.filter(({ groupId }) => runningIds.has(groupId)))),
      failureTopics: [...new Set([...(progress.failureTopics ?? []), ...this.#outputs.failureTopics])],
      groups: running,
      stoppedGroups,
      committedCounts: new Map(groups.map((group) => [group.groupId, this.#countCommitted(group, sent)])),
      sampleCount: this.#tracker.countSamples(sendId),
      missingGroups: this.#selected.filter((groupId) => !found.includes(groupId)),
      joiningGroups,
      completeness: this.#completeness,
      isSettled: running.every(hasSettled) && joiningGroups.length === 0 && !awaitsCopy,
    };
  }

  /** @throws {KafkaError} if a group that may read the topic is unavailable */
  async #readGroups(isEddy: boolean): Promise<readonly GroupDetail[]> {
    const service = this.#service;
    const described = await service.describeGroups(this.#groupIds && { groupIds: this.#groupIds });
    const unread = described.find((group) => group.failure !== undefined && !isDeniedGroup(group));
    if (unread !== undefined)
      throw unavailableError(`The group ${unread.groupId} could not be read. ${unread.failure?.message}`);
    if (service.isGroupListPartial) throw unavailableError('A broker did not list its groups.');
    if (this.#groupIds === undefined)
      this.#completeness = assessLists(await service.metadata([]), service, described).groups;
    if (isEddy) return await this.#reader.addProgress(described);
    const relevant = described.filter(
      (group) => this.#groupIds !== undefined || readsTopic(group, this.#topic) || isJoining(group),
    );
    this.#groupIds ??= new Set(relevant.map(({ groupId }) => groupId));
    return await this.#reader.addProgress(relevant, { readsMessages: 'stalls' });
  }

  /** Returns a lower bound if other producers have written between the messages. */
  #countCommitted(group: GroupDetail, { ranges }: SentOffsets): number {
    let total = 0;
    for (const { partition, last, count } of ranges) {
      const committed = findCommittedOffset(group, { topic: this.#topic, partition }) ?? 0;
      total += Math.max(0, count - Math.max(0, last + 1 - committed));
    }
    return total;
  }
}

/** Returns true if a group was running, and each such group has committed without a sign of a failure. */
export function isCleanlyCommitted(outcomes: SendOutcomes): boolean {
  const { groups, deadLetter, statedFailures, missingGroups, isSettled } = outcomes;
  if (!isSettled || deadLetter !== undefined || statedFailures.length + missingGroups.length > 0)
    return false;
  return groups.length > 0 && groups.every(({ state }) => state === 'committed');
}

/** Returns the groups of a clean outcome whose handler may still be running. */
export function listEarlyCommits(outcomes: SendOutcomes): readonly string[] {
  if (!isCleanlyCommitted(outcomes)) return [];
  return outcomes.groups.filter(({ mayBeHandling }) => mayBeHandling).map(({ groupId }) => groupId);
}

/** Returns the groups whose dead letter can still turn a clean outcome into a failure. */
export function listWatchedGroups(outcomes: SendOutcomes): readonly string[] {
  return outcomes.failureTopics?.length ? listEarlyCommits(outcomes) : [];
}

function hasSettled(progress: MessageProgress): boolean {
  const { state } = progress;
  return state === 'stopped' || state === 'interrupted' || (isFinal(progress) && state !== 'retrying');
}

/** During a group's first rebalance, the coordinator reports none of its topics. */
function isJoining({ state, members, partitions }: GroupDetail): boolean {
  const hasSubscription = members.some(({ subscribedTopics = [] }) => subscribedTopics.length > 0);
  return isRebalancing(state) && members.length > 0 && partitions.length === 0 && !hasSubscription;
}

function isRetryPending(group: GroupDetail, copy: PartitionOffset): boolean {
  if (!isRetryName(copy.topic) || group.progress?.status === 'stopped') return false;
  const progress = group.progress?.partitions.find((item) => isSamePartition(item, copy));
  return progress?.isOwned === true && progress.waiting !== 0;
}

function unavailableError(message: string): KafkaError {
  return localError('NETWORK', message);
}
