/** What completion and hover ask of a cluster. It only reads: no topic is created and no group is joined. */

import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { groupsByTopic } from '../../../client/groups/groupsOfTopic.ts';
import type { RecordDecoder } from '../../../client/schemas/recordDecoder.ts';
import type { SampleMessage, TopicLayout } from '../../../kafkaFile/service/serviceData.ts';
import type { StoredRecord } from '../../../messages/message.ts';
import { messagesText } from '../../../sidebar/labels.ts';
import { messagesByTopic, topicGroupText } from '../../../sidebar/topicItems.ts';

/** By name, Kafka's own last. */
export async function topicShapes(service: ClusterService): Promise<readonly TopicLayout[]> {
  const { topics } = await service.metadata();
  const rank = (name: string): number => Number(name.startsWith('_'));
  return topics
    .map(({ name, partitions }) => ({
      name,
      partitions: partitions.length,
      replicas: partitions[0]?.replicas.length ?? 0,
    }))
    .sort((one, other) => rank(one.name) - rank(other.name) || one.name.localeCompare(other.name));
}

/** How many messages it has and which groups read it. What the cluster refuses to tell is left out. */
export async function topicLines(
  service: ClusterService,
  topic: string,
  l10n: FormattingLocalizer,
): Promise<readonly string[]> {
  const [offsets, groups] = await Promise.all([
    service.offsets([topic]).catch(() => []),
    service.describeGroups().catch(() => []),
  ]);
  const messages = messagesByTopic(offsets).get(topic);
  const readers = groupsByTopic(groups).get(topic) ?? [];
  return [
    ...(messages === undefined ? [] : [messagesText(messages, l10n)]),
    ...readers.map((reader) => l10n.t('{0}: {1}', reader.group.groupId, topicGroupText(reader, l10n))),
  ];
}

const mostMessages = 20;
const mostPartitions = 10;
const mostBytes = 20_000;
const readingMilliseconds = 3000;

/** The newest first. */
export async function lastMessages(
  service: ClusterService,
  topic: string,
  decoder: RecordDecoder,
): Promise<readonly SampleMessage[]> {
  const ranges = (await service.offsets([topic], { isolation: 'read_committed' }))
    .filter(({ low, high }) => high > low)
    .slice(0, mostPartitions)
    .map(({ partition, low, high }) => ({
      topic,
      partition,
      offset: Math.max(low, high - mostMessages),
      until: high,
    }));
  if (ranges.length === 0) return [];
  const records: StoredRecord[] = [];
  // A partition that cannot be read only makes the list shorter.
  const reading = await service.read(
    { ranges },
    { onRecords: (more) => void records.push(...more), onError: () => undefined },
  );
  const timer = setTimeout(() => void reading.close(), readingMilliseconds);
  await reading.done;
  clearTimeout(timer);
  records.sort((one, other) => other.timestamp - one.timestamp || other.offset - one.offset);
  return (await decoder.decode(records.slice(0, mostMessages))).map(({ key, value, headers, decoded }) => ({
    key: decoded?.key?.json ?? textOf(key),
    value: decoded?.value?.json ?? textOf(value),
    headers: headers.map((header) => [header.key, textOf(header.value)]),
  }));
}

function textOf(bytes: Uint8Array | null): string {
  return new TextDecoder().decode(bytes?.subarray(0, mostBytes));
}
