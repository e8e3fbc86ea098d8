/** The checks of group actions for the command line and the MCP server, which do not wait for a group. */
import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import type { ClusterService } from '../clusterService.ts';
import { groupByTopic } from '../connection/metadata.ts';
import { createPositionError, parseReadPosition, rejectEpochSeconds } from '../consume/readPosition.ts';
import { brokerError } from '../errors.ts';
import type { ResetTarget } from '../groups/offsetReset.ts';
import { allTopics, planOffsetReset, type ResetPlan, type ResetRequest } from '../groups/resetOffsets.ts';
import type { GroupDetail } from '../model.ts';

/** @throws {UsageError} */
export function parseResetTarget(text: string, option: string, now: number): ResetTarget {
  try {
    const position = parseReadPosition(text, option, now);
    if (position.kind === 'time') return { kind: 'time', timestamp: position.time };
    if (position.kind !== 'newest') return position;
  } catch (error) {
    // The error of `read` also offers -100 for the newest messages, which is not a target of a reset.
    if (!(error instanceof UsageError)) throw error;
  }
  throw createPositionError(
    text,
    option,
    'earliest, latest, an offset, or a time such as 2026-11-22T14:05, 14:05 or 10m',
  );
}

/**
 * Returns a plan that covers all requested partitions.
 * @throws {UsageError} if the request does not fit the topic or the group
 * @throws {KafkaError} if a partition has no leader
 */
export async function planGroupReset(
  service: ClusterService,
  group: GroupDetail,
  request: ResetRequest,
): Promise<ResetPlan> {
  const { topic, partitions, target } = request;
  if (topic !== allTopics) {
    const { name, partitions: existing } = topic;
    const missing = [...(partitions ?? [])].find((partition) => partition >= existing.length);
    if (missing !== undefined)
      throw new UsageError(`${name} has no partition ${missing} (partition count: ${existing.length})`);
  }
  const plan = await planOffsetReset(service, group, request);
  const { rows, leaderless } = plan;
  if (leaderless.length > 0) {
    const reasons = groupByTopic(leaderless).map(({ topic: offline, items }) => {
      return `Some partitions of ${offline} have no leader: ${items.map(({ partition }) => partition).join(', ')}.`;
    });
    const message = `${reasons.join(' ')} Nothing was changed. Try again when their brokers are running.`;
    throw brokerError(errorCodes.LEADER_NOT_AVAILABLE, message);
  }
  const name = plan.topics[0]?.name;
  if (name === undefined) {
    const advice = plan.describeGap(englishLocalizer) ?? 'To create offsets, use --topic.';
    throw new UsageError(`${group.groupId} has no offsets to reset. ${advice}`);
  }
  if (target.kind === 'offset')
    rejectEpochSeconds(
      target.offset,
      rows.map(({ to, lag }) => to + lag),
      Date.now(),
    );
  const [uncommitted] = plan.uncommitted;
  if (uncommitted !== undefined && (partitions !== undefined || rows.length === 0))
    throw new UsageError(
      `${group.groupId} has no committed offset in ${name}-${uncommitted} to shift. Reset it to an offset instead`,
    );
  return plan;
}
