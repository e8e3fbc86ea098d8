/**
 * Resolves regular expression subscriptions to topic names, with RE2 syntax as in Kafka. The result is stored
 * in the group and refreshed periodically. Kafka resolves an expression in the background, so the heartbeat
 * that triggers the resolution never sees its result. Clients can observe that order, and Eddy keeps it.
 */
import { RE2JS } from 're2js';
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { ApiError } from '../../controller/apiError.ts';
import type { ClientPermissions } from '../../security/permissions.ts';
import type { ShardState } from '../shardState.ts';
import type { ConsumerGroup } from './consumerGroup.ts';
import { ConsumerGroupChange } from './consumerGroupChange.ts';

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
 * Returns a change that stores the topics that match each new expression, and each expression that was
 * resolved at least `refreshIntervalMs` ago. The change bumps the group epoch if any result differs.
 * @param permissions those of the requesting member. Only the topics that it may describe can match.
 */
export function resolvePatterns(
  { topics, timers }: ShardState,
  group: ConsumerGroup,
  permissions: ClientPermissions,
): ConsumerGroupChange {
  const change = new ConsumerGroupChange(group);
  let hasChanged = false;
  for (const pattern of subscribedPatterns(group)) {
    const previous = group.patterns.get(pattern);
    if (previous !== undefined && timers.now - previous.timestamp < refreshIntervalMs) continue;
    const compiled = RE2JS.compile(pattern);
    const matching = [...topics.names()]
      .filter((name) => compiled.matches(name) && permissions.allows('describe', 'topic', name))
      .sort();
    hasChanged ||= matching.join() !== (previous?.topics ?? []).join();
    const resolved = { topics: matching, version: 0, timestamp: timers.now };
    change.write({ type: 'pattern', pattern, resolved });
  }
  if (hasChanged) change.write({ type: 'group', epoch: group.epoch + 1 });
  return change;
}

/** Writes tombstones for the expressions that no member subscribes to. */
export function removeUnusedPatterns(change: ConsumerGroupChange): void {
  const subscribed = subscribedPatterns(change.group);
  for (const pattern of change.group.patterns.keys()) {
    if (!subscribed.has(pattern)) change.write({ type: 'pattern', pattern, resolved: null });
  }
}

function subscribedPatterns({ members }: ConsumerGroup): ReadonlySet<string> {
  return new Set([...members.values()].flatMap(({ metadata }) => metadata.subscribedTopicRegex || []));
}
