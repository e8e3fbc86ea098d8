/**
 * Reads which consumers of a group have stopped. An empty group can still have a running consumer: after its
 * coordinator fails, KafkaJS rejoins later than its session expires.
 */
import type { StoppedMembers } from '../../cluster/diagnosis/connections/judgeConsumer.ts';
import type { ClusterService } from '../clusterService.ts';
import { localError } from '../errors.ts';
import { queryEddy } from '../queryEddy.ts';

type Service = Pick<ClusterService, 'eddy'>;

/** Returns undefined unless the cluster is an Eddy cluster. */
export function readStoppedMembers(service: Service, groupId: string): Promise<StoppedMembers | undefined> {
  return queryEddy(service, { type: 'listStoppedMembers', groupId }, 'stoppedMembers');
}

/** @throws {KafkaError} `MEMBER_MAY_REJOIN` if a consumer has lost contact, and may still be running */
export async function requireNoLostMembers(service: Service, groupId: string): Promise<void> {
  const waitMs = (await readStoppedMembers(service, groupId))?.rejoinWaitMs ?? 0;
  if (waitMs === 0) return;
  throw localError(
    'MEMBER_MAY_REJOIN',
    `A consumer of ${groupId} lost contact with its group, but may still be running. Nothing was changed. Stop the consumer, or try again in ${Math.ceil(waitMs / 1_000)} s.`,
  );
}
