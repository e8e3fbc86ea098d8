/** Polls a shared cluster for the data that views declare, within a budget of requests and bytes. */

import { defaultPollIntervalMs } from '../../../../base/async/poller.ts';
import { monotonicNow, toWallTime } from '../../../../base/time/clock.ts';
import type { ClusterService } from '../../../../client/clusterService.ts';
import { findPartitionInfo, findTopicInfo } from '../../../../client/connection/metadata.ts';
import { getNetworkUsage, type NetworkUsage } from '../../../../client/connection/networkUsage.ts';
import { type GroupState, listGroupPartitions, withLag } from '../../../../client/groups/groups.ts';
import type { ClusterInfo, GroupDetail } from '../../../../client/model.ts';
import {
  type ClusterDetails,
  hasLaggingReplica,
  type ReadableCluster,
  readReassignments,
} from '../clusterSnapshot.ts';
import { mergeDemands } from '../demand.ts';
import { readTransactions } from '../openTransactions.ts';
import type { PollHost, PollSource } from '../pollSource.ts';
import { GroupCache } from './groupCache.ts';
import { OffsetCache } from './offsetCache.ts';
import {
  getFullRoundIntervalMs,
  getRoundIntervalMs,
  getTopicListIntervalMs,
  type Round,
  type RoundKind,
} from './planner.ts';
import { TrafficBudget } from './trafficBudget.ts';

export type ScheduledCluster = ReadableCluster & Pick<ClusterService, 'polling'>;

/** Limits the under-replicated topics that no view shows, but whose recovery is followed. */
const maxLaggingTopics = 100;
/** Limits the declared topics that are looked up because the topic list does not contain them. */
const maxUnlistedTopics = 100;
/** A timer can fire slightly early. */
const timerToleranceMs = 50;
/** Metadata of this age is not requested again. */
const maxMetadataAgeMs = 1_000;
const never = Number.NEGATIVE_INFINITY;

export class Scheduler implements PollSource {
  readonly hasBudget = true;
  readonly readsTopicList = true;
  readonly #service: ScheduledCluster;
  readonly #host: PollHost;
  readonly #budget = new TrafficBudget();
  readonly #groups: GroupCache;
  readonly #offsets: OffsetCache;
  /** Topics that groups use, but that are deleted or denied. A broker logs each denied look-up. */
  readonly #absentTopics = new Set<string>();
  #cluster: ClusterInfo;
  #demand = mergeDemands([]);
  #operations: Pick<ClusterDetails, 'reassignments' | 'transactions'> = {};
  #topicsAt = monotonicNow();
  #roundAt = never;
  #fullRoundAt = never;
  #isReloadRequested = false;
  #chargedReadCount = 0;
  /** The counters from which the next charge starts, so that overlapping reads are charged once. */
  #chargedUsage: NetworkUsage;

  /** @param cluster the complete metadata, which the caller has just read */
  constructor(service: ScheduledCluster, cluster: ClusterInfo, host: PollHost) {
    this.#service = service;
    this.#cluster = cluster;
    this.#host = host;
    this.#chargedUsage = { ...getNetworkUsage(service.profile) };
    this.#groups = new GroupCache(service);
    this.#offsets = new OffsetCache(service.polling);
  }

  /** A time from `monotonicNow`, like all times of the scheduler except those that `poll` returns. */
  get #nextRoundAt(): number {
    return Math.max(this.#roundAt + getRoundIntervalMs(this.#cluster), this.#budget.availableAt);
  }

  get pollDelayMs(): number {
    return Math.max(this.#nextRoundAt - monotonicNow(), defaultPollIntervalMs);
  }

  get isTopicListDue(): boolean {
    return (
      monotonicNow() - this.#topicsAt >= Math.max(getTopicListIntervalMs(this.#cluster), maxMetadataAgeMs)
    );
  }

  requestReload(): void {
    this.#isReloadRequested = true;
  }

  setTopicList(cluster: ClusterInfo): void {
    this.#topicsAt = monotonicNow();
    this.#absentTopics.clear();
    this.#setCluster(cluster);
  }

  async poll(): Promise<ClusterDetails> {
    const isReload = this.#isReloadRequested;
    try {
      await this.charge(() => this.#runRound());
    } catch (error) {
      this.#fullRoundAt = never;
      this.#isReloadRequested ||= isReload;
      this.#host.progressReader.suspendWaits();
      throw error;
    }
    const { offsets, times } = this.#offsets;
    const offsetsAt = new Map([...times].map(([topic, at]) => [topic, toWallTime(at)]));
    const messageCounts = await this.#host.progressReader
      .countMessages(offsets, { readsMessages: false })
      .catch(() => []);
    // The time of the snapshot must advance, even if this poll has read no metadata.
    this.#host.onMetadata(this.#cluster);
    const { groups } = this.#groups;
    return {
      ...this.#operations,
      groups,
      offsets,
      offsetsAt,
      messageCounts,
      topicsAt: toWallTime(this.#topicsAt),
    };
  }

  async charge<Result>(read: () => Promise<Result>): Promise<Result> {
    const usage = getNetworkUsage(this.#service.profile);
    if (this.#chargedReadCount === 0) this.#chargedUsage = { ...usage };
    this.#chargedReadCount++;
    const result = await read().finally(() => this.#chargedReadCount--);
    // Reading and publishing messages must not use up the budget. Automatic fetches have their own limits.
    const spent = (key: keyof typeof usage): number => usage[key] - this.#chargedUsage[key];
    const requests = spent('requests') - spent('messageRequests');
    const bytes = Math.max(0, spent('sentBytes') + spent('receivedBytes') - spent('messageBytes'));
    this.#budget.spend({ requests, bytes }, this.#cluster.brokers.length, monotonicNow());
    this.#chargedUsage = { ...usage };
    return result;
  }

  storeGroup(group: GroupDetail, at: number): void {
    this.#groups.store(group, at);
  }

  async #runRound(): Promise<void> {
    const now = monotonicNow();
    const round = { kind: this.#selectKind(now), now, hasReserve: this.#budget.hasReserve(now) };
    if (round.kind !== 'missing') {
      this.#roundAt = now;
      if (round.kind === 'full') await this.#startFullRound(round);
      else await this.#groups.list(now);
      await this.#readDue(round);
      await this.#identifyBlockingTransactions();
    }
    // The demand can depend on the results, for example on the topics of a visible group.
    await this.#readDue({ ...round, kind: 'missing' });
  }

  #selectKind(now: number): RoundKind {
    if (this.#isReloadRequested || this.#fullRoundAt === never) return 'full';
    if (now + timerToleranceMs < this.#nextRoundAt) return 'missing';
    const fullRoundDueAt = this.#fullRoundAt + getFullRoundIntervalMs(this.#cluster);
    return fullRoundDueAt - now < getRoundIntervalMs(this.#cluster) / 2 ? 'full' : 'offsets';
  }

  async #startFullRound(round: Round): Promise<void> {
    const service = this.#service;
    const isReload = this.#isReloadRequested;
    this.#isReloadRequested = false;
    this.#fullRoundAt = round.now;
    if (isReload) {
      this.#groups.expireList();
      this.#groups.expireDenied();
    }
    if (isReload || this.isTopicListDue) this.setTopicList(await service.metadata());
    else if (round.now - this.#topicsAt >= maxMetadataAgeMs)
      await this.#refreshLeaders(this.#listFollowedTopics(round));
    // While no transaction is open, every second full round lists them.
    const idleIntervalMs = isReload ? 0 : 1.5 * getFullRoundIntervalMs(this.#cluster);
    const [reassignments, transactions] = await Promise.all([
      readReassignments(service, this.#cluster),
      readTransactions(service, this.#operations.transactions, idleIntervalMs),
      this.#groups.list(round.now),
    ]);
    this.#operations = { reassignments, transactions };
    // The group list has contacted every broker, so an unreachable one may now be reachable.
    if (this.#cluster.brokers.some(({ unreachable }) => unreachable)) await this.#refreshLeaders([]);
  }

  /** A transaction that blocks a group can time out before the next regular list. */
  async #identifyBlockingTransactions(): Promise<void> {
    const previous = this.#operations.transactions;
    if (previous === undefined || previous.unavailableReason !== undefined) return;
    const isNewlyBlocked = ({ progress }: GroupDetail): boolean =>
      progress?.fact?.type === 'transaction' && progress.fact.at > previous.at;
    if (!this.#groups.groups.some(isNewlyBlocked)) return;
    const transactions = await readTransactions(this.#service, previous, 0);
    this.#operations = { ...this.#operations, transactions };
  }

  #listFollowedTopics(round: Round): readonly string[] {
    const cluster = this.#cluster;
    const lagging = cluster.topics.filter(hasLaggingReplica).map(({ name }) => name);
    const unlisted = [...this.#demand.topics].filter((name) => findTopicInfo(cluster, name) === undefined);
    return [
      ...this.#offsets.selectDue(cluster, this.#demand, round),
      ...lagging.slice(0, maxLaggingTopics),
      ...unlisted.slice(0, maxUnlistedTopics),
    ];
  }

  async #readDue(round: Round): Promise<void> {
    const demand = this.#host.getDemand(this.#cluster, this.#groups.groups);
    this.#demand = demand;
    const states = await this.#groups.read(demand, round);
    // The end offsets are read after the commits, so that no commit is beyond its end.
    await this.#readOffsets(states, round);
    const getOffsets = (topic: string) => this.#offsets.get(topic);
    const groups = states.map((state) => withLag(state, listTopics(state).flatMap(getOffsets)));
    const polled = {
      getOffsets,
      openTransactions: this.#operations.transactions?.open ?? [],
      isWatched: (groupId: string, topic: string) =>
        demand.openedGroups.has(groupId) || demand.openedTopics.has(topic),
    };
    // After an error the progress is missing, so that the views show it as unknown.
    const measured = await this.#host.progressReader.addProgress(groups, { polled }).catch(() => groups);
    for (const group of measured) this.#groups.store(group, round.now);
  }

  /** Uses the cached leaders. If they are outdated, it refreshes them and reads those topics again. */
  async #readOffsets(groups: readonly GroupState[], round: Round): Promise<void> {
    const cluster = this.#cluster;
    const topics = new Set([
      ...this.#offsets.selectDue(cluster, this.#demand, round),
      ...groups.flatMap(listTopics),
    ]);
    const outdated = new Set(await this.#offsets.read(cluster, [...topics], round));
    for (const { topic, partition } of groups.flatMap(listGroupPartitions)) {
      const isKnown =
        this.#absentTopics.has(topic) || findPartitionInfo(cluster, topic, partition) !== undefined;
      if (!isKnown) outdated.add(topic);
    }
    if (outdated.size === 0) return;
    await this.#refreshLeaders([...outdated]);
    for (const topic of outdated)
      if (findTopicInfo(this.#cluster, topic) === undefined) this.#absentTopics.add(topic);
    // A second request to the same unresponsive leader would only double the delay.
    const changed = [...outdated].filter(
      (topic) => formatLeaders(cluster, topic) !== formatLeaders(this.#cluster, topic),
    );
    await this.#offsets.read(this.#cluster, changed, round);
  }

  async #refreshLeaders(topics: readonly string[]): Promise<void> {
    const formatBrokers = ({ brokers }: ClusterInfo): string => brokers.map(({ id }) => id).join();
    const cluster = await this.#service.metadata(topics);
    // A broker that joins or leaves affects all topics.
    if (formatBrokers(cluster) === formatBrokers(this.#cluster)) this.#setCluster(cluster);
    else this.setTopicList(await this.#service.metadata());
  }

  #setCluster(cluster: ClusterInfo): void {
    this.#cluster = cluster;
    for (const topic of this.#offsets.prune(cluster)) this.#host.progressReader.removeTopic(topic);
    this.#host.onMetadata(cluster);
  }
}

function listTopics(group: GroupState): readonly string[] {
  const subscribed = group.members.flatMap(({ subscribedTopics = [] }) => subscribedTopics);
  return [...new Set([...listGroupPartitions(group).map(({ topic }) => topic), ...subscribed])];
}

function formatLeaders(cluster: ClusterInfo, name: string): string {
  const topic = findTopicInfo(cluster, name);
  return `${topic?.id} ${topic?.partitions.map(({ leader }) => leader).join()}`;
}
