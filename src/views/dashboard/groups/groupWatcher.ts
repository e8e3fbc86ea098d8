/**
 * Samples the watched group. The lag histories are stored in the extension host, so they are not lost when
 * the webview is hidden or reloaded. An Eddy cluster supplies the lag of the time without polls. The caller
 * decides when to poll.
 */

import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import type { ConfigEntry } from '../../../client/adminService.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { KafkaError } from '../../../client/errors.ts';
import { listUnsubscribedTopics } from '../../../client/groups/groupsOfTopic.ts';
import type {
  ClusterInfo,
  GroupDetail,
  GroupMember,
  PartitionOffsets,
  TopicInfo,
} from '../../../client/model.ts';
import { historySpanMs } from '../../../cluster/diagnosis/lag/lagSeries.ts';
import { isRebalancing } from '../../../cluster/diagnosis/progress/isRebalancing.ts';
import type { ClusterEvents } from '../../../services/clusters/embedded/clusterEvents.ts';
import type { PolledGroup } from '../../../services/clusters/live/clusterSnapshot.ts';
import { ProgramNames } from '../../../services/flow/programNames.ts';
import type { ListenerSource } from '../../../services/project/findAckHint.ts';
import type { GroupTopicSnapshot, WatchTarget } from '../dashboardProtocol.ts';
import { buildSubtopologyRows } from './groupKindRows.ts';
import { GroupSampler } from './groupSampler.ts';
import { GroupTimelineCache } from './groupTimeline.ts';
import { buildGroupTopicSnapshot, listGroupTopics, type PracticeConsumerInfo } from './groupTopicSnapshot.ts';
import { diffMembers, type MemberChange, toMemberEvents } from './memberChanges.ts';
import { splitGroup } from './splitGroup.ts';

/** The status that Kafka's coordinator returns to a Kafka Streams application. */
export const missingSourceTopicsError = 'MISSING_SOURCE_TOPICS';

/**
 * The maximum number of stored lag histories. The user can switch between a few groups without losing data,
 * and memory use stays bounded.
 */
const maxHistories = 8;
const maxEvents = 50;

export interface GroupSource extends Pick<ClusterService, 'offsets' | 'eddy'> {
  /** Without it, no configs are requested. */
  readonly admin?: ClusterService['admin'];
  /** True if the descriptions are several seconds apart. The same one can be returned more than once. */
  readonly isScheduled?: boolean;
  /** The time of a description that was read before the poll. */
  readonly describedAt?: number;
  describeGroup(groupId: string): Promise<PolledGroup>;
}

/** The membership of a group, which does not depend on the selected topic. */
interface GroupRecording {
  members: readonly GroupMember[] | undefined;
  changes: readonly MemberChange[];
  rebalancingSince: number | null;
  /** Fetched only for a consumer-protocol group with a killed practice consumer. */
  sessionTimeoutMs?: Promise<number | undefined>;
}

export class GroupWatcher {
  readonly #l10n: FormattingLocalizer;
  readonly #programs: ProgramNames;
  readonly #code: ListenerSource | undefined;
  readonly #timelines: GroupTimelineCache;
  readonly #recordings = new BoundedMap<string, GroupRecording>(maxHistories);
  readonly #samplers = new BoundedMap<string, GroupSampler>(maxHistories);
  #retentionMinutes: Promise<number | undefined> | undefined;
  #sentKey = '';
  #sentUntil = Number.NEGATIVE_INFINITY;

  constructor(l10n: FormattingLocalizer, programs = new ProgramNames(), code?: ListenerSource) {
    this.#l10n = l10n;
    this.#programs = programs;
    this.#code = code;
    this.#timelines = new GroupTimelineCache(programs);
  }

  /** Makes the next snapshot include the whole history. Called for a new webview. */
  resend(): void {
    this.#sentKey = '';
  }

  /** Discards all samples. Called when another cluster is selected. */
  clear(): void {
    this.#recordings.clear();
    this.#samplers.clear();
    this.#retentionMinutes = undefined;
    this.resend();
  }

  /**
   * Samples the group once and returns a snapshot with the new points. Returns null if the topic does not
   * exist, or if no topic is selected and the group reads none.
   * @param clusterEvents The embedded cluster's events, or undefined for an attached cluster.
   * @throws {KafkaError} `MISSING_SOURCE_TOPICS` if none of a Kafka Streams application's source topics
   * exists.
   */
  async poll(
    service: GroupSource,
    cluster: ClusterInfo,
    watch: WatchTarget,
    practice: (group: string) => ReadonlyMap<string, PracticeConsumerInfo>,
    clusterEvents: Pick<ClusterEvents, 'getGroupEvents'> | undefined,
    now: () => number,
  ): Promise<GroupTopicSnapshot | null> {
    const description = await service.describeGroup(watch.group);
    const at = (service.isScheduled ? description.at : service.describedAt) ?? now();
    const recording = this.#getRecording(watch.group);
    const detail = withLastAssignment(this.#programs.addPrograms(description), recording.members ?? []);
    const currentTopics = listCurrentTopics(detail);
    const shownTopics = findTopics(cluster, watch.topic === '' ? currentTopics : [watch.topic]);
    if (shownTopics.length === 0) {
      const missing = buildSubtopologyRows(description, cluster.topics).flatMap(
        (subtopology) => subtopology.missing,
      );
      if (missing.length > 0) throw createMissingTopicsError(missing);
      return null;
    }
    const ends = await fetchMissingEnds(service, description, shownTopics);
    if (description.members.length === 0 && service.admin !== undefined)
      this.#retentionMinutes ??= fetchOffsetsRetention(service.admin, description.coordinator);
    const isJoined = shownTopics.length > 1;
    const key = JSON.stringify([watch.group, isJoined ? '' : shownTopics[0]?.name]);
    const sampler = this.#samplers.get(key) ?? new GroupSampler(isJoined);
    this.#samplers.set(key, sampler);
    if (description.type !== 'share' && !service.isScheduled)
      await sampler.fillGap(service, watch.group, shownTopics, now, at);
    const lastSampleAt = sampler.history.samples.at(-1)?.at ?? at;
    // After an overlapping poll, the history would mistake this older sample for a change of the clock.
    const isOvertaken = at < lastSampleAt && lastSampleAt <= now();
    if (!isOvertaken)
      sampler.add({ detail, topics: shownTopics, ends, at, isScheduled: service.isScheduled });
    recording.changes = [
      ...recording.changes,
      ...diffMembers(recording.members ?? detail.members, detail.members, at),
    ]
      .filter((change) => change.at >= at - historySpanMs)
      .slice(-maxEvents);
    recording.members = detail.members;
    const timeline = clusterEvents && this.#timelines.get(clusterEvents.getGroupEvents(watch.group));
    const firstSeenAt = recording.rebalancingSince ?? at;
    recording.rebalancingSince = isRebalancing(detail.state)
      ? (timeline?.rebalancingSince ?? firstSeenAt)
      : null;
    const practiceConsumers = practice(watch.group);
    const hasKilled = [...practiceConsumers.values()].some(({ killed }) => killed);
    if (detail.type === 'consumer' && hasKilled && service.admin !== undefined) {
      recording.sessionTimeoutMs ??= fetchSessionTimeout(service.admin, watch.group);
    }
    const since = key === this.#sentKey ? this.#sentUntil : Number.NEGATIVE_INFINITY;
    this.#sentKey = key;
    this.#sentUntil = isOvertaken ? lastSampleAt : at;
    return buildGroupTopicSnapshot({
      detail,
      shownTopics,
      isFiltered: watch.topic !== '' && currentTopics.some((topic) => topic !== watch.topic),
      columns: sampler.columns,
      topics: cluster.topics,
      history: sampler.history,
      isLagRecorded: sampler.isLagRecorded,
      l10n: this.#l10n,
      code: this.#code,
      events:
        timeline?.events.filter((event) => event.at >= at - historySpanMs).slice(-maxEvents) ??
        toMemberEvents(recording.changes, this.#programs),
      generation: timeline?.generation ?? null,
      rebalancingSince: recording.rebalancingSince,
      practice: practiceConsumers,
      retentionMinutes: await this.#retentionMinutes,
      sessionTimeoutMs: await recording.sessionTimeoutMs,
      since,
    });
  }

  #getRecording(group: string): GroupRecording {
    const recording = this.#recordings.get(group) ?? {
      members: undefined,
      changes: [],
      rebalancingSince: null,
    };
    this.#recordings.set(group, recording);
    return recording;
  }
}

/**
 * Fetches the end offsets of the topics whose partitions are not all in the group's description. The
 * description omits partitions that have no committed offset and no assigned consumer. While a leader is
 * down, its end offsets are unknown.
 */
async function fetchMissingEnds(
  service: Pick<ClusterService, 'offsets'>,
  detail: GroupDetail,
  topics: readonly TopicInfo[],
): Promise<readonly PartitionOffsets[]> {
  const narrow = splitGroup(detail);
  const incomplete = topics.filter(
    ({ name, partitions }) => narrow(name).partitions.length !== partitions.length,
  );
  if (incomplete.length === 0) return [];
  return await service.offsets(incomplete.map(({ name }) => name)).catch(() => []);
}

async function fetchSessionTimeout(
  admin: Pick<ClusterService['admin'], 'describeGroupConfigs'>,
  group: string,
): Promise<number | undefined> {
  const names = ['consumer.session.timeout.ms'];
  const [config] = await admin.describeGroupConfigs(group, { names }).catch(() => []);
  return config?.value === undefined ? undefined : Number(config.value);
}

function createMissingTopicsError(topics: readonly string[]): KafkaError {
  return new KafkaError({
    code: -1,
    name: missingSourceTopicsError,
    retriable: true,
    message: topics.join(', '),
  });
}

/** Fetches `offsets.retention.minutes` from one broker. All brokers normally have the same value. */
async function fetchOffsetsRetention(
  admin: Pick<ClusterService['admin'], 'describeBrokerConfigs'>,
  broker: number,
): Promise<number | undefined> {
  const names = ['offsets.retention.minutes'];
  const { values } = await admin
    .describeBrokerConfigs([broker], { names })
    .catch(() => ({ values: new Map<number, readonly ConfigEntry[]>() }));
  const value = Number(values.get(broker)?.find(({ name }) => name === names[0])?.value);
  return Number.isInteger(value) ? value : undefined;
}

/**
 * During a rebalance, the coordinator reports no assignments, so this function fills in each member's
 * previous assignment. Otherwise, the view would briefly show all members without partitions.
 */
function withLastAssignment(detail: GroupDetail, previousMembers: readonly GroupMember[]): GroupDetail {
  if (!isRebalancing(detail.state)) {
    return detail;
  }
  const previousAssignments = new Map(previousMembers.map((member) => [member.memberId, member.assignment]));
  return {
    ...detail,
    members: detail.members.map((member) =>
      member.assignment.length > 0
        ? member
        : { ...member, assignment: previousAssignments.get(member.memberId) ?? member.assignment },
    ),
  };
}

/** Returns the topics that count for the group's total. Old offsets count only if there are no others. */
function listCurrentTopics(detail: GroupDetail): readonly string[] {
  const topics = listGroupTopics(detail);
  const oldTopics = new Set(listUnsubscribedTopics(detail));
  const current = topics.filter((topic) => !oldTopics.has(topic));
  return current.length > 0 ? current : topics;
}

function findTopics(cluster: ClusterInfo, names: readonly string[]): readonly TopicInfo[] {
  const wanted = new Set(names);
  return cluster.topics.filter(({ name }) => wanted.has(name));
}
