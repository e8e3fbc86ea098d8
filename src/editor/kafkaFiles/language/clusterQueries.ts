/**
 * The cluster queries for completion and hover. They are read-only, and never create a topic or join a group.
 */

import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import type { Completeness } from '../../../base/kafka/completeness.ts';
import { isCredentialHeader } from '../../../base/settings/credentialNames.ts';
import { assessLists } from '../../../client/assessLists.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { ProgressReader } from '../../../client/diagnosis/progressReader.ts';
import { sampleTopic } from '../../../client/formats/loadTopicShape.ts';
import type { RecordDecoder } from '../../../client/formats/recordDecoder.ts';
import { groupsByTopic } from '../../../client/groups/groupsOfTopic.ts';
import type { ClusterInfo } from '../../../client/model.ts';
import { describeTemporaryGroups } from '../../../cluster/diagnosis/progress/describeProgress.ts';
import type { SampleMessage, TopicLayout } from '../../../formats/kafkaFile/service/serviceData.ts';
import type { LiveCluster } from '../../../services/clusters/live/liveCluster.ts';
import { asOfText } from '../../../views/sidebar/labels.ts';
import { progressTooltipLines } from '../../../views/sidebar/lagLabels.ts';
import { addMessageCounts, messagesByTopic, messagesText } from '../../../views/sidebar/messageCounts.ts';
import { topicGroupText } from '../../../views/sidebar/topicItems.ts';
import {
  findStaleTime,
  getTopicDemand,
  summarizeTopics,
  type TopicSummary,
} from '../../../views/sidebar/topicSummary.ts';

/** Returns the topics sorted by name, with internal topics last. */
export function listTopics({ topics }: ClusterInfo): readonly TopicLayout[] {
  const rank = (name: string): number => Number(name.startsWith('_'));
  return topics
    .map(({ name, partitions }) => ({
      name,
      partitions: partitions.length,
      replicas: partitions[0]?.replicas.length ?? 0,
    }))
    .sort((a, b) => rank(a.name) - rank(b.name) || a.name.localeCompare(b.name));
}

/**
 * Returns lines with the topic's message count and consumer groups. A line is omitted if its request fails.
 */
export async function describeTopicUsage(
  service: ClusterService,
  topic: string,
  l10n: FormattingLocalizer,
): Promise<readonly string[]> {
  const [offsets, groups, cluster] = await Promise.all([
    service.offsets([topic]).catch(() => []),
    service.describeGroups().catch(() => undefined),
    service.metadata([topic]).catch(() => undefined),
  ]);
  const reader = new ProgressReader(service);
  const consumers = (groupsByTopic(groups ?? []).get(topic) ?? []).map(({ group }) => group);
  const [counts, measured] = await Promise.all([
    reader.countMessages(offsets, { readsMessages: false }).catch(() => []),
    reader.addProgress(consumers, { readsMessages: false }).catch(() => consumers),
  ]);
  const messages = messagesByTopic(addMessageCounts(offsets, counts)).get(topic);
  const lines = formatUsage({ messages, groups: groupsByTopic(measured).get(topic) ?? [] }, l10n);
  if (cluster === undefined || groups === undefined) return lines;
  const completeness = assessLists(cluster, service, groups);
  return [...lines, ...noteOtherGroups(completeness.groups, l10n)];
}

/** Like `describeTopicUsage`, but within the request budget of the selected cluster. */
export async function describePolledUsage(
  live: Pick<LiveCluster, 'watch' | 'updateDemand' | 'snapshot' | 'failure'>,
  topic: string,
  l10n: FormattingLocalizer,
): Promise<readonly string[]> {
  const watch = live.watch((topics, groups) => {
    const { openedTopics = [], ...readers } = getTopicDemand(new Set([topic]), topics, groups);
    return { ...readers, topics: openedTopics };
  });
  await live.updateDemand().finally(() => watch.dispose());
  const { snapshot, failure } = live;
  const summary = snapshot && summarizeTopics(snapshot).get(topic);
  if (snapshot === undefined || summary === undefined || failure !== undefined) return [];
  const lines = [...formatUsage(summary, l10n)];
  if (summary.folded?.length) lines.push(describeTemporaryGroups(summary.folded.length, l10n));
  const staleAt = findStaleTime(snapshot, topic, summary);
  if (staleAt !== undefined) lines.push(asOfText(staleAt, l10n));
  return [...lines, ...noteOtherGroups(summary.groupCompleteness, l10n)];
}

function noteOtherGroups(completeness: Completeness, l10n: FormattingLocalizer): readonly string[] {
  return completeness === 'complete' ? [] : [l10n.t('Other groups may also read this topic.')];
}

function formatUsage(
  { messages, groups }: Pick<TopicSummary, 'messages' | 'groups'>,
  l10n: FormattingLocalizer,
): readonly string[] {
  return [
    ...(messages === undefined ? [] : [messagesText(messages, l10n)]),
    ...groups.flatMap((topicGroup) => [
      l10n.t('{0}: {1}', topicGroup.group.groupId, topicGroupText(topicGroup, l10n)),
      ...progressTooltipLines(topicGroup.progress, topicGroup.partitions, l10n),
    ]),
  ];
}

const maxMessages = 20;
const maxValueBytes = 20_000;

/** Returns the latest messages of a topic, newest first. Credentials are empty, so they are not suggested. */
export async function readLatestMessages(
  service: ClusterService,
  topic: string,
  decoder: RecordDecoder,
): Promise<readonly SampleMessage[]> {
  const records = await sampleTopic(service, topic);
  return (await decoder.decode(records.slice(0, maxMessages))).map(({ key, value, headers, decoded }) => ({
    key: decoded?.key?.json ?? decodePrefix(key),
    value: decoded?.value?.json ?? decodePrefix(value),
    headers: headers.map((header) => [
      header.key,
      isCredentialHeader(header.key) ? '' : decodePrefix(header.value),
    ]),
  }));
}

function decodePrefix(bytes: Uint8Array | null): string {
  return new TextDecoder().decode(bytes?.subarray(0, maxValueBytes));
}
