/** Checks whether a consumer group of any cluster has its partitions, and whether it has caught up. */
import type { GroupCondition } from '../../server/control.ts';
import type { ClusterService } from '../clusterService.ts';
import { unlessForbidden } from '../errors.ts';
import type { GroupDetail } from '../model.ts';

/**
 * Returns a description of the group's state, or undefined if the group meets the condition. Only an Eddy
 * cluster also checks that the members have started fetching.
 * @throws {KafkaError}
 */
export async function checkGroup(
  service: Pick<ClusterService, 'eddy' | 'describeGroup'>,
  condition: GroupCondition,
): Promise<string | undefined> {
  const control = await service.eddy();
  const response =
    control && (await unlessForbidden(control.request({ type: 'checkGroup', condition }, 'groupChecked')));
  if (response !== undefined) return response.obstacle;
  return findObstacle(await service.describeGroup(condition.groupId), condition);
}

function findObstacle(
  { state, members, partitions }: GroupDetail,
  { isCaughtUp }: GroupCondition,
): string | undefined {
  if (state === 'Dead') return "It does not exist. Check the consumer's group ID and bootstrap servers.";
  if (members.length === 0) return `Its state is ${state}, and it has no members. Start a consumer.`;
  if (state !== 'Stable') return `Its state is ${state}. The rebalance has not finished.`;
  const assigned = partitions.filter(({ memberId }) => memberId !== undefined);
  if (assigned.length === 0) return 'No partition is assigned. Check that the subscribed topics exist.';
  // An empty partition needs no committed offset.
  const behind = assigned.filter(({ lag, start, end }) => lag !== 0 && (end === undefined || start !== end));
  const [first] = behind;
  if (!isCaughtUp || first === undefined) return undefined;
  const example = `${first.topic}-${first.partition} (lag ${first.lag ?? 'unknown'})`;
  return `It has not committed all messages. Partitions with lag: ${behind.length}, for example ${example}.`;
}
