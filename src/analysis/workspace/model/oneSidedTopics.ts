/** Finds the topics that lack a publisher or a listener. */
import { isTestPath } from '../../../base/files/projectPaths.ts';
import type { OneSidedUsage } from '../../../formats/naming/usage.ts';
import type { UsedTopic } from './topicMap.ts';

/** Dead-letter and similar topics are often only read manually. */
const failureTopicPattern =
  /(?:^|[._-])(?:dlq|dlt|dead-?letters?|retry|retries|errors?|failed|poison)(?:[._-]|$)/i;

/**
 * Finds the topics that the application only publishes to or only reads. If this applies to at least half of
 * the topics, the result is empty, because the missing producers or consumers are probably in another
 * repository. A topic is skipped if it has a use that could be either publishing or reading.
 */
export function oneSidedTopics(uses: readonly UsedTopic[]): ReadonlyMap<string, OneSidedUsage> {
  const roles = new Map<string, Set<UsedTopic['role']>>();
  for (const { name, role, path } of uses) {
    if (!isTestPath(path)) roles.set(name, (roles.get(name) ?? new Set()).add(role));
  }
  // The roles of the uses whose topic is only known at run time.
  const unknownTopicRoles = roles.get('') ?? new Set();
  const knownTopics = [...roles].filter(([name, topicRoles]) => name !== '' && !topicRoles.has(undefined));
  const oneSided = knownTopics.flatMap(
    ([name, topicRoles]): readonly (readonly [string, OneSidedUsage])[] => {
      if (topicRoles.size > 1) return [];
      return [[name, topicRoles.has('writes') ? 'never-read' : 'never-written']];
    },
  );
  if (oneSided.length * 2 >= knownTopics.length || unknownTopicRoles.has(undefined)) return new Map();
  return new Map(
    oneSided.filter(
      ([name, side]) =>
        !unknownTopicRoles.has(side === 'never-read' ? 'reads' : 'writes') && !failureTopicPattern.test(name),
    ),
  );
}
