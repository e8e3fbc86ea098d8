/**
 * Subscriptions by regular expression, which the coordinator matches with the names of topics (RE2, as in
 * Kafka). What an expression stands for is kept with the group, and looked at again now and then.
 */
import { RE2JS } from 're2js';
import { errorCodes } from '../../../protocol/errors.ts';
import { Refusal } from '../../controller/refusal.ts';
import type { ShardState } from '../shardState.ts';
import type { ConsumerGroupChange } from './groupChange.ts';

/** As in Kafka: a new topic is found within this time and a heartbeat. */
const refreshIntervalMs = 10_000;

/** @throws Refusal with INVALID_REGULAR_EXPRESSION */
export function checkPattern(pattern: string): void {
  try {
    RE2JS.compile(pattern);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new Refusal(
      errorCodes.INVALID_REGULAR_EXPRESSION,
      `SubscribedTopicRegex \`${pattern}\` is not a valid regular expression: ${reason}.`,
    );
  }
}

/**
 * Finds the topics of new expressions at once, and those of known ones when it is time.
 * @param canDescribe whether the member that asks may know of a topic
 * @returns whether some expression stands for other topics than before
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

/** Ends what is kept of expressions that no member has any more. */
export function removeUnusedPatterns(change: ConsumerGroupChange): void {
  const subscribed = subscribedPatterns(change);
  for (const pattern of change.group.patterns.keys()) {
    if (!subscribed.has(pattern)) change.write({ type: 'pattern', pattern, resolved: null });
  }
}

function subscribedPatterns({ group }: ConsumerGroupChange): ReadonlySet<string> {
  return new Set([...group.members.values()].flatMap(({ metadata }) => metadata.subscribedTopicRegex || []));
}
