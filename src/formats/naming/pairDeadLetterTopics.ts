/**
 * Finds dead letters whose listener reads another spelling of their topic. Spring Kafka 3.3 changed its
 * default suffix from `.DLT` to `-dlt`, and the code does not show a name that a framework chooses.
 */
import { addTo } from '../../base/collections/multimap.ts';
import { isDeadLetterName, removeFailureSuffix } from './derivedTopics.ts';

/** A topic with an unknown number of messages neither has messages nor is empty. */
interface TopicFacts {
  isRead(topic: string): boolean;
  /** Like `isRead`, but ignores automatic groups. */
  hasListener(topic: string): boolean;
  hasMessages(topic: string): boolean;
  isEmpty(topic: string): boolean;
}

/** `@RetryableTopic` always starts a group for its dead-letter topic. By default, that group only logs. */
export function isAutomaticDeadLetterGroup(groupId: string, topic: string): boolean {
  return groupId.endsWith('-dlt') && topic.endsWith('-dlt');
}

/** Maps each dead-letter topic that has messages but no listener to an empty one that has a reader. */
export function pairDeadLetterTopics(
  topics: readonly string[],
  { isRead, hasListener, hasMessages, isEmpty }: TopicFacts,
): ReadonlyMap<string, string> {
  const namesByOriginal = new Map<string, string[]>();
  for (const name of new Set(topics)) {
    const original = removeFailureSuffix(name);
    if (isDeadLetterName(name.slice(original.length))) addTo(namesByOriginal, original, name);
  }
  const pairs = new Map<string, string>();
  for (const names of namesByOriginal.values()) {
    if (names.length === 1) continue;
    const empty = names.sort().find((name) => isRead(name) && isEmpty(name));
    if (empty === undefined) continue;
    for (const name of names) if (hasMessages(name) && !hasListener(name)) pairs.set(name, empty);
  }
  return pairs;
}
