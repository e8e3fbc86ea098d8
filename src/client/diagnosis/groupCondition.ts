/** Waits until a consumer group of any cluster has its partitions, or has caught up. */

import { pollUntil } from '../../base/async/retry.ts';
import { englishFormatter } from '../../base/formattingLocalizer.ts';
import { checkAssignment, checkCaughtUp } from '../../cluster/diagnosis/progress/findObstacle.ts';
import type { GroupCondition } from '../../cluster/server/control.ts';
import type { ClusterService } from '../clusterService.ts';
import { getDenialMemory } from '../connection/denialMemory.ts';
import { repeatInBackground } from '../connection/inBackground.ts';
import { KafkaError, toKafkaError, unlessForbidden } from '../errors.ts';
import type { ProgressReader } from './progressReader.ts';
import { toGroupState } from './remoteState.ts';

interface WaitOptions {
  readonly timeoutMs: number;
  /** Measures the group if the cluster cannot do that itself. */
  readonly reader: ProgressReader;
  readonly signal?: AbortSignal;
}

type GroupService = Pick<ClusterService, 'eddy' | 'describeGroup' | 'profile'>;

const pollIntervalMs = 200;

/**
 * Returns undefined as soon as the group meets the condition, or the group's facts at the timeout. Only an
 * Eddy cluster also checks that the members fetch.
 * @throws {KafkaError} immediately if it is not retriable, or if the last check has failed
 */
export async function waitForCondition(
  service: GroupService,
  condition: GroupCondition,
  { timeoutMs, reader, signal = new AbortController().signal }: WaitOptions,
): Promise<string | undefined> {
  let obstacle: string | KafkaError | undefined;
  const isMet = async (): Promise<boolean> => {
    obstacle = await findObstacle(service, reader, condition).catch((error: unknown) => {
      if (error instanceof KafkaError && error.retriable) return error;
      throw error;
    });
    return obstacle === undefined;
  };
  await pollUntil(repeatInBackground(isMet), { timeoutMs, delayMs: pollIntervalMs, signal });
  if (obstacle instanceof KafkaError) throw obstacle;
  return obstacle;
}

async function findObstacle(
  service: GroupService,
  reader: ProgressReader,
  condition: GroupCondition,
): Promise<string | undefined> {
  const control = await service.eddy();
  const request = control?.request({ type: 'checkGroup', condition }, 'groupChecked');
  const response =
    request &&
    (await unlessForbidden(request).catch((error: unknown) => {
      // The lag of a share group comes from Kafka's own API, also on an Eddy cluster.
      if (toKafkaError(error).name === 'INVALID_REQUEST') return undefined;
      throw error;
    }));
  if (response !== undefined) return response.obstacle;
  const group = await service.describeGroup(condition.groupId);
  // A wait sends no request whose denial would reveal that topics are hidden.
  getDenialMemory(service.profile).groupTopics.assumeHiddenTopics(condition.groupId);
  if (group.state === 'Dead')
    return "It does not exist. Check the consumer's group ID and bootstrap servers.";
  const state = toGroupState(group);
  const obstacle = checkAssignment(state);
  if (obstacle !== undefined || !condition.isCaughtUp) return obstacle;
  const [progress] = (await reader.poll([group])).groups;
  return progress && checkCaughtUp(state, progress, englishFormatter);
}
