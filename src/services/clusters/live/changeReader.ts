/**
 * Reads only the topics and groups that an Eddy cluster reports as changed. The other objects of a snapshot
 * keep their identity, so that views can skip them. In any doubt, it reads everything.
 */
import { isDeepStrictEqual } from 'node:util';
import { defaultPollIntervalMs } from '../../../base/async/poller.ts';
import { hasElapsed } from '../../../base/time/clock.ts';
import { findTopicInfo } from '../../../client/connection/metadata.ts';
import type { ClusterInfo, PartitionOffsets } from '../../../client/model.ts';
import { queryEddy } from '../../../client/queryEddy.ts';
import { isElectionGroup } from '../../../cluster/diagnosis/isElectionGroup.ts';
import type { ClusterChanges, ClusterRevision } from '../../../cluster/server/clusterChanges.ts';
import { advanceRoundedTimeLag, advanceTimeLag } from './advanceTimeLag.ts';
import type { ClusterDetails, PolledGroup, ReadableCluster } from './clusterSnapshot.ts';
import { FullReader } from './fullReader.ts';
import { readTransactions } from './openTransactions.ts';
import type { PollHost, PollSource } from './pollSource.ts';

/** The result of a complete poll. */
interface Baseline {
  readonly details: ClusterDetails;
  /** The revision before the poll's reads. */
  readonly revision: ClusterRevision;
  /**
   * The revision of the poll before it. Each change is therefore read twice, because the first read can
   * return a transient state that the cluster has never compared.
   */
  readonly since: ClusterRevision;
}

/** Limits how long a change can stay hidden if the cluster does not detect it. */
export const fullReadIntervalMs = 60_000;
/** The progress of each changed group takes one request. Above this number, all groups are read together. */
const maxChangedGroups = 10;
const noRevision: ClusterRevision = { epoch: '', sequence: 0 };

export class ChangeReader implements PollSource {
  readonly hasBudget = false;
  readonly readsTopicList = true;
  readonly isTopicListDue = true;
  readonly pollDelayMs = defaultPollIntervalMs;
  readonly #service: ReadableCluster;
  readonly #host: PollHost;
  #cluster: ClusterInfo;
  #baseline: Baseline | undefined;
  #polledAt = 0;
  #fullReadAt = 0;
  #topicsChangedAt = 0;
  /** The time at which an ACL rejected the request for the changes. */
  #rejectedAt = 0;

  constructor(service: ReadableCluster, cluster: ClusterInfo, host: PollHost) {
    this.#service = service;
    this.#cluster = cluster;
    this.#host = {
      ...host,
      onMetadata: (metadata) => {
        this.setTopicList(metadata);
        host.onMetadata(this.#cluster);
      },
    };
  }

  get topicsUnchangedMs(): number {
    return Date.now() - this.#topicsChangedAt;
  }

  setTopicList(cluster: ClusterInfo): void {
    this.#cluster = reuse(this.#cluster, cluster);
  }

  requestReload(): void {
    this.#fullReadAt = 0;
  }

  async poll(previous: ClusterDetails | undefined): Promise<ClusterDetails> {
    const baseline = this.#baseline;
    try {
      const changes = await this.#requestChanges(baseline?.since ?? noRevision);
      const updated = baseline && changes && (await this.#readChanged(baseline.details, changes));
      const details = updated ?? (await this.#readAll(previous));
      const since = baseline?.revision ?? noRevision;
      this.#polledAt = Date.now();
      this.#baseline = undefined;
      if (changes !== undefined && this.#isComplete(details))
        this.#baseline = { details, revision: changes.revision, since };
      return details;
    } catch (error) {
      this.#baseline = undefined;
      throw error;
    }
  }

  async confirmGroup(groupId: string): Promise<PolledGroup | undefined> {
    const baseline = this.#baseline;
    const group = baseline?.details.groups.find((candidate) => candidate.groupId === groupId);
    if (baseline === undefined || group?.progress === undefined || this.#isFullReadDue) return undefined;
    const { changed } = (await this.#requestChanges(baseline.since)) ?? {};
    if (changed === undefined || listAffectedGroups([group], changed).size > 0) return undefined;
    return advanceTimeLag(group, Date.now());
  }

  async confirmOffsets(topics: readonly string[]): Promise<readonly PartitionOffsets[] | undefined> {
    const baseline = this.#baseline;
    if (baseline === undefined || this.#isFullReadDue) return undefined;
    const offsets = baseline.details.offsets.filter(({ topic }) => topics.includes(topic));
    if (offsets.length !== this.#countTrackedPartitions(topics)) return undefined;
    const { changed } = (await this.#requestChanges(baseline.since)) ?? {};
    return changed?.topics.every((topic) => !topics.includes(topic)) ? offsets : undefined;
  }

  /** Returns undefined for an internal topic, whose changes the cluster does not report. */
  #countTrackedPartitions(names: readonly string[]): number | undefined {
    const topics = names.flatMap((name) => findTopicInfo(this.#cluster, name) ?? []);
    if (topics.some(({ internal }) => internal)) return undefined;
    return topics.reduce((sum, { partitions }) => sum + partitions.length, 0);
  }

  get #isFullReadDue(): boolean {
    return hasElapsed(fullReadIntervalMs, this.#fullReadAt, Date.now());
  }

  /** Never rejects, because the full read that follows reports an unreachable cluster. */
  async #requestChanges(since: ClusterRevision): Promise<ClusterChanges | undefined> {
    if (!hasElapsed(fullReadIntervalMs, this.#rejectedAt, Date.now())) return undefined;
    try {
      const response = await queryEddy(this.#service, { type: 'readProgress', since }, 'changes');
      if (response === undefined) this.#rejectedAt = Date.now();
      return response?.changes;
    } catch {
      return undefined;
    }
  }

  async #readAll(previous: ClusterDetails | undefined): Promise<ClusterDetails> {
    this.#fullReadAt = Date.now();
    this.#topicsChangedAt = Date.now();
    this.#host.onMetadata(await this.#service.metadata());
    const reader = new FullReader(this.#service, this.#cluster, this.#host, this.pollDelayMs);
    // A group that cannot be read now shows when it was last confirmed.
    const dated = previous?.groups.map((group) => ({ at: this.#polledAt, ...group })) ?? [];
    const details = await reader.poll(previous && { ...previous, groups: dated });
    const known = indexGroups(previous?.groups ?? []);
    const groups = details.groups.map((group) => reuse(known.get(group.groupId), toCurrent(group)));
    return {
      ...details,
      groups: reuse(previous?.groups, groups),
      offsets: reuse(previous?.offsets, details.offsets),
      messageCounts: reuse(previous?.messageCounts, details.messageCounts ?? []),
      reassignments: reuse(previous?.reassignments, details.reassignments ?? []),
    };
  }

  /** Returns undefined if everything must be read. */
  async #readChanged(
    known: ClusterDetails,
    { changed, hasOpenTransactions }: ClusterChanges,
  ): Promise<ClusterDetails | undefined> {
    if (changed === undefined || this.#isFullReadDue) return undefined;
    const groupIds = listAffectedGroups(known.groups, changed);
    if (groupIds.size > maxChangedGroups) return undefined;
    if (changed.topics.length > 0) this.#topicsChangedAt = Date.now();
    this.#host.onMetadata(this.#cluster);
    const needsTransactions = hasOpenTransactions || known.transactions?.open.length !== 0;
    const [groups, offsets, transactions] = await Promise.all([
      this.#readGroups(known.groups, groupIds),
      this.#readOffsets(known, new Set(changed.topics)),
      needsTransactions ? readTransactions(this.#service, known.transactions) : known.transactions,
    ]).catch(() => []);
    if (groups === undefined) return undefined;
    const details = { ...known, ...offsets, groups, ...(transactions && { transactions }) };
    return this.#isComplete(details) ? details : undefined;
  }

  /** Returns undefined if a known group is missing, because only a full read finds the reason. */
  async #readGroups(
    known: readonly PolledGroup[],
    groupIds: ReadonlySet<string>,
  ): Promise<readonly PolledGroup[] | undefined> {
    const now = Date.now();
    const aged = known.map((group) => advanceRoundedTimeLag(group, now));
    if (groupIds.size === 0) return aged.every((group, index) => group === known[index]) ? known : aged;
    const described = await this.#service.describeGroups({ groupIds });
    const measured = await Promise.all(
      described.map((group) => this.#host.progressReader.addProgress([group])),
    );
    const current = indexGroups(measured.flat());
    if (known.some(({ groupId }) => groupIds.has(groupId) && !current.has(groupId))) return undefined;
    const groups = indexGroups(aged);
    for (const [id, group] of current) groups.set(id, reuse(groups.get(id), toCurrent(group)));
    const sorted = [...groups.values()].sort((a, b) => (a.groupId < b.groupId ? -1 : 1));
    return reuse(known, sorted);
  }

  /** Returns undefined if the known offsets are those that the views show, and are exact and current. */
  async #readOffsets(
    known: ClusterDetails,
    changed: ReadonlySet<string>,
  ): Promise<Pick<ClusterDetails, 'offsets' | 'messageCounts'> | undefined> {
    const names = this.#host.getDemand(this.#cluster, known.groups).topics;
    const partitionCount = this.#countTrackedPartitions([...names]);
    const exactCounts = known.messageCounts?.filter(
      ({ topic, isApproximate }) => names.has(topic) && !isApproximate,
    );
    const isCurrent =
      known.offsets.every(({ topic }) => names.has(topic) && !changed.has(topic)) &&
      known.offsets.length === partitionCount &&
      exactCounts?.length === partitionCount;
    if (isCurrent) return undefined;
    const offsets = names.size === 0 ? [] : await this.#service.offsets([...names]);
    const messageCounts = await this.#host.progressReader.countMessages(offsets);
    return {
      offsets: reuse(known.offsets, offsets),
      messageCounts: reuse(known.messageCounts, messageCounts),
    };
  }

  /** A request can fail although the cluster has not changed, so a result with a gap is not reused. */
  #isComplete({ groups }: ClusterDetails): boolean {
    const { controllerId, brokers } = this.#cluster;
    if (controllerId === -1 || brokers.some(({ unreachable }) => unreachable)) return false;
    return !this.#service.isGroupListPartial && groups.every(isCompleteGroup);
  }
}

function isCompleteGroup(group: PolledGroup): boolean {
  if (group.failure !== undefined) return group.failure.name === 'GROUP_AUTHORIZATION_FAILED';
  if (group.lastKnown || group.partitions.some(({ end }) => end === undefined)) return false;
  return group.progress !== undefined || isElectionGroup(group);
}

/** A group includes the start and end offsets of its topics. */
function listAffectedGroups(
  groups: readonly PolledGroup[],
  changed: NonNullable<ClusterChanges['changed']>,
): ReadonlySet<string> {
  const groupIds = new Set(changed.groupIds);
  if (changed.topics.length === 0) return groupIds;
  const topics = new Set(changed.topics);
  for (const { groupId, partitions } of groups)
    if (partitions.some(({ topic }) => topics.has(topic))) groupIds.add(groupId);
  return groupIds;
}

/** Removes the time of the response, because each poll confirms the group. */
function toCurrent(group: PolledGroup): PolledGroup {
  if (group.lastKnown) return group;
  const { at: _at, ...current } = group;
  const hasTimeLag = group.progress?.partitions.some(({ oldestAgeMs }) => oldestAgeMs);
  return hasTimeLag ? { ...current, timeLagAt: Date.now() } : current;
}

function indexGroups(groups: readonly PolledGroup[]): Map<string, PolledGroup> {
  return new Map(groups.map((group) => [group.groupId, group]));
}

function reuse<Value>(known: Value | undefined, current: Value): Value {
  return known !== undefined && isDeepStrictEqual(known, current) ? known : current;
}
