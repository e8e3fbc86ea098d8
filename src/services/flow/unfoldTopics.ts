/** Finds the retry and dead-letter topics whose folding would hide a reader or a warning. */
import { addTo } from '../../base/collections/multimap.ts';
import { needsAttention } from '../../cluster/diagnosis/progress/needsAttention.ts';
import { summarizeProgress } from '../../cluster/diagnosis/progress/summarizeProgress.ts';
import type { DerivedTopic } from '../../formats/naming/derivedTopics.ts';
import type { CodeIndex } from './codeIndex.ts';
import { type Owner, toOwner } from './owner.ts';
import { listGroupTopics, type Subscription } from './subscriptions.ts';

/** A service in the code, or a group that is not folded into another one. */
interface TopicReader {
  readonly serviceId: string;
  readonly topics: readonly string[];
}

/** Removes such topics from `derived`. Returns true if there were any. */
export function unfoldTopics(
  derived: Map<string, DerivedTopic>,
  code: CodeIndex,
  groups: ReadonlyMap<Subscription, Owner>,
): boolean {
  const count = derived.size;
  if (count === 0) return false;
  const readers = listReaders(derived, code, groups);
  const serviceIdsByTopic = new Map<string, string[]>();
  for (const { serviceId, topics } of readers)
    for (const topic of topics) addTo(serviceIdsByTopic, topic, serviceId);
  const hidesReader = (topic: string, { serviceId, topics }: TopicReader): boolean => {
    const folded = derived.get(topic);
    if (folded === undefined) return false;
    // An arrow from the original topic to this reader would be false.
    if (!topics.includes(folded.owner)) return true;
    let sources = code.findUsers(topic, 'publishes').map((service) => toOwner(service).id);
    // The framework of any reader of the original topic can publish the dead letters.
    if (sources.length === 0 && folded.kind === 'deadLetter')
      sources = serviceIdsByTopic.get(folded.owner) ?? [];
    return sources.some((id) => id !== serviceId);
  };
  const unfolded = [
    ...readers.flatMap((reader) => reader.topics.filter((topic) => hidesReader(topic, reader))),
    ...[...groups.keys()]
      .filter(hidesWarning)
      .flatMap(({ partitions }) => partitions.map(({ topic }) => topic)),
  ];
  for (const topic of unfolded) if (derived.get(topic)?.kind !== 'streams') derived.delete(topic);
  return derived.size < count;
}

function listReaders(
  derived: ReadonlyMap<string, DerivedTopic>,
  code: CodeIndex,
  groups: ReadonlyMap<Subscription, Owner>,
): readonly TopicReader[] {
  const inCode = [...code.services.values()].map((service) => ({
    serviceId: toOwner(service).id,
    topics: [...service.topics.reads, ...service.topics.unknown],
  }));
  const topicsByGroup = new Map<Subscription['group'], readonly string[]>();
  const inTraffic = [...groups].map(([{ group, topic }, { id }]) => {
    const all = topicsByGroup.get(group) ?? [...new Set(listGroupTopics(group))];
    topicsByGroup.set(group, all);
    return { serviceId: id, topics: all.filter((name) => (derived.get(name)?.owner ?? name) === topic) };
  });
  return [...inCode, ...inTraffic];
}

/** A summary has one status, and the status that ranks first may need no attention. */
function hidesWarning({ partitions }: Subscription): boolean {
  return (
    partitions.some((partition) => needsAttention(partition)) &&
    !needsAttention(summarizeProgress(partitions))
  );
}
