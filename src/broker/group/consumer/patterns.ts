/**
 * Resolves regular expression subscriptions to topic names, with RE2 syntax as in Kafka. The result is stored
 * in the group and refreshed periodically.
 */
import { RE2JS } from 're2js';
import { errorCodes } from '../../../protocol/errors.ts';
import { ApiError } from '../../controller/apiError.ts';
import type { ShardState } from '../shardState.ts';
import type { ConsumerGroupChange } from './consumerGroupChange.ts';

/** A new topic is discovered within this interval plus one heartbeat interval, as in Kafka. */
const refreshIntervalMs = 10_000;

/** @throws INVALID_REGULAR_EXPRESSION */
export function checkPattern(pattern: string): void {
  try {
    RE2JS.compile(pattern);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new ApiError(
      errorCodes.INVALID_REGULAR_EXPRESSION,
      `SubscribedTopicRegex \`${pattern}\` is not a valid regular expression: ${reason}.`,
    );
  }
}

/**
 * Finds the topics that match each subscribed regular expression. A new expression is resolved immediately. A
 * known expression is resolved again after `refreshIntervalMs`.
 * @param canDescribe returns true if the requesting member has permission to describe the topic
 * @returns true if the matching topics of any expression changed
 */
export function refreshPatterns(
  { topics, timers }: ShardState,
  change: ConsumerGroupChange,
  canDescribe: (topic: string) => boolean,
): boolean {
  removeUnusedPatterns(change);
  const { patterns } = change.group;
  let hasChanged = false;
  for (const pattern of subscribedPatterns(change)) {
    const previous = patterns.get(pattern);
    if (previous !== undefined && timers.now - previous.timestamp < refreshIntervalMs) continue;
    const compiled = RE2JS.compile(pattern);
    const matching = [...topics.names()].filter((name) => compiled.matches(name) && canDescribe(name)).sort();
    hasChanged ||= matching.join() !== previous?.topics.join();
    const resolved = { topics: matching, version: 0, timestamp: timers.now };
    change.write({ type: 'pattern', pattern, resolved });
  }
  return hasChanged;
}

/** Writes tombstones for the expressions that no member subscribes to. */
export function removeUnusedPatterns(change: ConsumerGroupChange): void {
  const subscribed = subscribedPatterns(change);
  for (const pattern of change.group.patterns.keys()) {
    if (!subscribed.has(pattern)) change.write({ type: 'pattern', pattern, resolved: null });
  }
}

function subscribedPatterns({ group }: ConsumerGroupChange): ReadonlySet<string> {
  return new Set([...group.members.values()].flatMap(({ metadata }) => metadata.subscribedTopicRegex || []));
}
