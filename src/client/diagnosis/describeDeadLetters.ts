/** Formats the count and the latest reason of each dead-letter topic, for the command line and agents. */

import { englishFormatter } from '../../base/formattingLocalizer.ts';
import type { LatestDeadLetter } from '../../cluster/diagnosis/history/deadLetterLinks.ts';
import { formatList } from '../../cluster/diagnosis/progress/findObstacle.ts';
import type { GroupProgress } from '../../cluster/diagnosis/progress/groupProgress.ts';
import { removeFailureSuffix } from '../../formats/naming/derivedTopics.ts';
import {
  isAutomaticDeadLetterGroup,
  pairDeadLetterTopics,
} from '../../formats/naming/pairDeadLetterTopics.ts';
import type { ClusterService } from '../clusterService.ts';
import { findTopicInfo } from '../connection/metadata.ts';
import { toKafkaError } from '../errors.ts';
import { HistoryReader } from '../history/historyReader.ts';
import { listDeadLetterTopics, maxDeadLetterTopics, readLatestDeadLetter } from './latestDeadLetter.ts';
import { ProgressReader } from './progressReader.ts';

interface CodeReference {
  readonly name: string;
  readonly act: string;
  readonly path: string;
  readonly line: number;
}

interface TopicListener {
  readonly topic: string;
  /** The group, or the place in the code. */
  readonly name: string;
  readonly isAutomatic?: boolean;
}

/**
 * The lines contain untrusted text from headers. A failure becomes a line too.
 * @param readCode is called only if there are dead letters
 */
export async function describeDeadLetters(
  service: ClusterService,
  groups: readonly GroupProgress[],
  readCode: () => Promise<{ readonly references: readonly CodeReference[] }>,
): Promise<readonly string[]> {
  try {
    const cluster = await service.metadata();
    const { topics } = cluster;
    const names = listDeadLetterTopics(topics, groups, await new HistoryReader(service).readFailures());
    if (names.length === 0) return [];
    const known = await service.offsets(names, { isolation: 'read_committed' });
    const incomplete = topics
      .filter(({ name }) => names.includes(name))
      .filter(
        ({ name, partitions }) => known.filter(({ topic }) => topic === name).length < partitions.length,
      )
      .map(({ name }) => name);
    const offsets = known.filter(({ topic, low, high }) => high > low && !incomplete.includes(topic));
    if (offsets.length === 0) return describeIncomplete(incomplete);
    const counts = (await new ProgressReader(service).countMessages(offsets)).filter(
      ({ topic, count }) => count > 0 && offsets.some((range) => range.topic === topic),
    );
    const used = [...new Set(counts.map(({ topic }) => topic))].sort();
    const listeners = [
      ...(await listGroupListeners(service, groups)),
      ...listCodeListeners((await readCode()).references),
    ];
    const read = new Set(listeners.map(({ topic }) => topic));
    const mayBeHidden = (name: string): boolean =>
      findTopicInfo(cluster, name) === undefined && cluster.completeness !== 'complete';
    const pairs = pairDeadLetterTopics([...used, ...read], {
      isRead: (name) => read.has(name),
      hasListener: (name) => listeners.some(({ topic, isAutomatic }) => topic === name && !isAutomatic),
      hasMessages: (name) => used.includes(name),
      isEmpty: (name) => !used.includes(name) && !incomplete.includes(name) && !mayBeHidden(name),
    });
    const describe = async (name: string): Promise<readonly string[]> => {
      const own = counts.filter(({ topic }) => topic === name);
      const total = englishFormatter.count(own.reduce((sum, { count }) => sum + count, 0));
      const prefix = own.some(({ isApproximate }) => isApproximate) ? '~' : '';
      const latest = await readLatestDeadLetter(
        service,
        offsets.filter(({ topic }) => topic === name),
      );
      return [
        `Dead letters in "${name}": ${prefix}${total}. ${describeReason(latest)}`,
        ...describeOwners(name, latest?.owners ?? []),
        ...describeMismatch(name, pairs.get(name), listeners),
      ];
    };
    const lines = (await Promise.all(used.slice(0, maxDeadLetterTopics).map(describe))).flat();
    if (used.length > maxDeadLetterTopics)
      lines.push(`Dead-letter topics that are not listed: ${used.length - maxDeadLetterTopics}.`);
    return [...lines, ...describeIncomplete(incomplete)];
  } catch (error) {
    return [`Dead letters were not checked: ${toKafkaError(error).message}`];
  }
}

function describeIncomplete(topics: readonly string[]): readonly string[] {
  if (topics.length === 0) return [];
  return [
    `Dead letters were not counted in ${formatList(topics)}, because some partitions could not be read.`,
  ];
}

/** A member can subscribe to a topic that does not exist, and then has no progress in it. */
async function listGroupListeners(
  service: ClusterService,
  groups: readonly GroupProgress[],
): Promise<readonly TopicListener[]> {
  const toListener = (groupId: string, topic: string) => ({
    topic,
    name: `group ${JSON.stringify(groupId)}`,
    isAutomatic: isAutomaticDeadLetterGroup(groupId, topic),
  });
  const subscribed = (await service.describeGroups()).flatMap(({ groupId, members }) =>
    members
      .flatMap(({ subscribedTopics = [] }) => subscribedTopics)
      .map((topic) => toListener(groupId, topic)),
  );
  return [
    ...subscribed,
    ...groups.flatMap(({ groupId, partitions }) => partitions.map(({ topic }) => toListener(groupId, topic))),
  ];
}

function listCodeListeners(references: readonly CodeReference[]): readonly TopicListener[] {
  return references
    .filter(({ act }) => act === 'reads')
    .map(({ name, path, line }) => ({ topic: name, name: `${path}:${line + 1}` }));
}

function describeReason(latest: LatestDeadLetter | undefined): string {
  if (latest === undefined) return 'The latest one could not be read.';
  if (latest.reason === undefined) return 'The latest one has no known header or field with a reason.';
  return `Latest reason: ${latest.reason}`;
}

/** Adds no line if the name already shows the owner. */
function describeOwners(name: string, owners: readonly string[]): readonly string[] {
  if (owners.every((owner) => removeFailureSuffix(owner) === removeFailureSuffix(name))) return [];
  return [`The latest messages in "${name}" came from ${formatList(owners)}.`];
}

function describeMismatch(
  written: string,
  read: string | undefined,
  listeners: readonly TopicListener[],
): readonly string[] {
  const other = listeners.find(({ topic }) => topic === read);
  if (other === undefined) return [];
  return [
    `Mismatched topics: dead letters go to "${written}", but ${other.name} reads "${other.topic}", which has no messages. Use one name for both.`,
  ];
}
