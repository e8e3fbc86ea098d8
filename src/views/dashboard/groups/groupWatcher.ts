/**
 * Samples the watched group. The lag histories are stored in the extension host, so they are not lost when
 * the webview is hidden or reloaded. An Eddy cluster supplies the lag of the time without polls. The caller
 * decides when to poll.
 */

import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import type { ConfigEntry } from '../../../client/adminService.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { KafkaError } from '../../../client/errors.ts';
import type { ClusterInfo, GroupDetail, GroupMember, TopicInfo } from '../../../client/model.ts';
import { queryEddy } from '../../../client/queryEddy.ts';
import { historySpanMs } from '../../../cluster/diagnosis/lag/lagSeries.ts';
import { isRebalancing } from '../../../cluster/diagnosis/progress/progressModel.ts';
import type { ClusterEvents } from '../../../services/clusters/embedded/clusterEvents.ts';
import { isStale, type PolledGroup } from '../../../services/clusters/live/clusterSnapshot.ts';
import { ProgramNames } from '../../../services/flow/programNames.ts';
import type { ListenerSource } from '../../../services/project/findAckHint.ts';
import type { GroupTopicSnapshot, WatchTarget } from '../dashboardProtocol.ts';
import { buildSubtopologyRows } from './groupKindRows.ts';
import { buildGroupTimeline } from './groupTimeline.ts';
import {
  buildGroupTopicSnapshot,
  createLagSample,
  listGroupTopics,
  type PracticeConsumerInfo,
} from './groupTopicSnapshot.ts';
import { LagHistory, maxSampleGapMs } from './lagHistory.ts';
import { diffMembers, type MemberChange, toMemberEvents } from './memberChanges.ts';
import { toLagSamples } from './toLagSamples.ts';

/** The status that Kafka's coordinator returns to a Kafka Streams application. */
export const missingSourceTopicsError = 'MISSING_SOURCE_TOPICS';

/**
 * The maximum number of stored lag histories. The user can switch between a few groups without losing data,
 * and memory use stays bounded.
 */
const maxHistories = 8;
const maxEvents = 50;

export interface GroupSource extends Pick<ClusterService, 'offsets' | 'admin' | 'eddy'> {
  /** True if the descriptions are several seconds apart. The same one can be returned more than once. */
  readonly isScheduled?: boolean;
  describeGroup(groupId: string): Promise<PolledGroup>;
}

interface GroupRecording {
  readonly history: LagHistory;
  isLagRecorded: boolean;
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
  #recordings = new Map<string, GroupRecording>();
  #retentionMinutes: Promise<number | undefined> | undefined;
  #sentKey = '';
  #sentUntil = Number.NEGATIVE_INFINITY;

  constructor(l10n: FormattingLocalizer, programs = new ProgramNames(), code?: ListenerSource) {
    this.#l10n = l10n;
    this.#programs = programs;
    this.#code = code;
  }

  /** Makes the next snapshot include the whole history. Called for a new webview. */
  resend(): void {
    this.#sentKey = '';
  }

  /** Discards all samples. Called when another cluster is selected. */
  clear(): void {
    this.#recordings.clear();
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
    const topic = chooseTopic(description, cluster, watch.topic);
    if (topic === undefined) {
      const missing = buildSubtopologyRows(description, cluster.topics).flatMap(
        (subtopology) => subtopology.missing,
      );
      if (missing.length > 0) throw createMissingTopicsError(missing);
      return null;
    }
    const ends = await this.#fetchEndOffsets(service, description, topic);
    if (description.members.length === 0)
      this.#retentionMinutes ??= fetchOffsetsRetention(service.admin, description.coordinator);
    const recording = this.#getRecording(watch.group, topic.name);
    if (description.type !== 'share' && !service.isScheduled)
      await fillGap(service, recording, { ...watch, topic: topic.name }, now);
    const at = service.isScheduled ? (description.at ?? now()) : now();
    const detail = withLastAssignment(this.#programs.addPrograms(description), recording.members ?? []);
    const sample = createLagSample(detail, topic, ends, at);
    const isConnected = service.isScheduled && !isStale(sample, recording.history.samples.at(-1)?.at);
    recording.history.add(isConnected ? { ...sample, isConnected } : sample);
    recording.changes = [
      ...recording.changes,
      ...diffMembers(recording.members ?? detail.members, detail.members, at),
    ]
      .filter((change) => change.at >= at - historySpanMs)
      .slice(-maxEvents);
    recording.members = detail.members;
    const timeline =
      clusterEvents && buildGroupTimeline(clusterEvents.getGroupEvents(watch.group), this.#programs);
    const firstSeenAt = recording.rebalancingSince ?? at;
    recording.rebalancingSince = isRebalancing(detail.state)
      ? (timeline?.rebalancingSince ?? firstSeenAt)
      : null;
    const practiceConsumers = practice(watch.group);
    if (detail.type === 'consumer' && [...practiceConsumers.values()].some(({ killed }) => killed)) {
      recording.sessionTimeoutMs ??= fetchSessionTimeout(service.admin, watch.group);
    }
    const key = historyKey(watch.group, topic.name);
    const since = key === this.#sentKey ? this.#sentUntil : Number.NEGATIVE_INFINITY;
    this.#sentKey = key;
    this.#sentUntil = at;
    return buildGroupTopicSnapshot({
      detail,
      topic,
      topics: cluster.topics,
      history: recording.history,
      isLagRecorded: recording.isLagRecorded,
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

  /**
   * Fetches the topic's end offsets if some partitions are missing from the group's description. The
   * description omits partitions that have no committed offset and no assigned consumer.
   */
  async #fetchEndOffsets(
    service: Pick<ClusterService, 'offsets'>,
    detail: GroupDetail,
    topic: TopicInfo,
  ): Promise<ReadonlyMap<number, number>> {
    const describedCount = detail.partitions.filter((entry) => entry.topic === topic.name).length;
    if (describedCount === topic.partitions.length) {
      return new Map();
    }
    const offsets = await service.offsets([topic.name]);
    return new Map(offsets.map((entry) => [entry.partition, entry.high]));
  }

  /**
   * Returns the recording of a group on a topic, and evicts the least recently used one if there are too
   * many.
   */
  #getRecording(group: string, topic: string): GroupRecording {
    const key = historyKey(group, topic);
    const recording = this.#recordings.get(key) ?? {
      history: new LagHistory(),
      isLagRecorded: false,
      members: undefined,
      changes: [],
      rebalancingSince: null,
    };
    this.#recordings.delete(key);
    this.#recordings.set(key, recording);
    for (const oldest of this.#recordings.keys()) {
      if (this.#recordings.size <= maxHistories) {
        break;
      }
      this.#recordings.delete(oldest);
    }
    return recording;
  }
}

/** Adds the lag that the cluster has recorded since the last sample. */
async function fillGap(
  service: Pick<ClusterService, 'eddy'>,
  recording: GroupRecording,
  { group: groupId, topic }: WatchTarget,
  now: () => number,
): Promise<void> {
  const { history } = recording;
  const getLastTime = (): number => history.samples.at(-1)?.at ?? Number.NEGATIVE_INFINITY;
  const spanMs = Math.min(now() - getLastTime(), historySpanMs);
  if (spanMs <= maxSampleGapMs) return;
  const response = await queryEddy(service, { type: 'readLag', groupId, topic, spanMs }, 'lag');
  recording.isLagRecorded = response !== undefined;
  // An overlapping poll may have filled the gap already.
  for (const sample of toLagSamples(response?.periods ?? [], now()))
    if (sample.at > getLastTime()) history.add(sample);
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

function historyKey(group: string, topic: string): string {
  return JSON.stringify([group, topic]);
}

function chooseTopic(
  detail: GroupDetail,
  cluster: ClusterInfo,
  requestedTopic: string,
): TopicInfo | undefined {
  const name = requestedTopic === '' ? listGroupTopics(detail)[0] : requestedTopic;
  return cluster.topics.find((topic) => topic.name === name);
}
