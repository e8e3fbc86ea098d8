/** Resolves topic names and `*` patterns to the topics of a cluster. */

import type { Completeness } from '../../base/kafka/completeness.ts';
import { isPattern, matchesPattern } from '../../base/text/wildcard.ts';
import type { ClusterInfo, TopicInfo } from '../model.ts';

interface TopicSelection {
  readonly selected: readonly TopicInfo[];
  /** The internal topics and Kafka Streams changelogs that only a general pattern matches. */
  readonly skipped: readonly string[];
  /** The names and patterns that match no topic. */
  readonly unmatched: readonly string[];
  /** Unless it is `complete`, a pattern may also match hidden topics. A hidden name is in `unmatched`. */
  readonly completeness: Completeness;
}

/** An internal topic or a changelog is selected only by its name, or by a pattern such as `*-changelog`. */
export function selectTopics(
  cluster: Pick<ClusterInfo, 'topics' | 'completeness'>,
  patterns: readonly string[],
): TopicSelection {
  const selected: TopicInfo[] = [];
  const skipped: string[] = [];
  const unmatched = new Set(patterns);
  for (const topic of cluster.topics) {
    const matching = patterns.filter((pattern) => matchesPattern(pattern, topic.name));
    for (const pattern of matching) unmatched.delete(pattern);
    const isInternal = topic.internal || looksInternal(topic.name);
    if (matching.some((pattern) => !isInternal || pattern === topic.name || looksInternal(pattern)))
      selected.push(topic);
    else if (matching.length > 0) skipped.push(topic.name);
  }
  const completeness = patterns.some(isPattern) ? cluster.completeness : 'complete';
  return { selected, skipped, unmatched: [...unmatched], completeness };
}

function looksInternal(name: string): boolean {
  return name.startsWith('_') || name.endsWith('-changelog');
}
