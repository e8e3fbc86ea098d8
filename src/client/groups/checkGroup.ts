/** Checks whether a consumer group of any cluster has its partitions, and whether it has caught up. */
import { checkAssignment } from '../../diagnosis/checkAssignment.ts';
import { formatPartition } from '../../diagnosis/clusterState.ts';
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
  const assigned = partitions.filter(({ memberId }) => memberId !== undefined);
  const obstacle = checkAssignment(state, members.length, assigned.length > 0);
  if (obstacle !== undefined) return obstacle;
  // An empty partition needs no committed offset.
  const behind = assigned.filter(({ lag, start, end }) => lag !== 0 && (end === undefined || start !== end));
  const [first] = behind;
  if (!isCaughtUp || first === undefined) return undefined;
  const example = `${formatPartition(first)} (lag ${first.lag ?? 'unknown'})`;
  return `It has not committed all messages. Partitions with lag: ${behind.length}, for example ${example}.`;
}
