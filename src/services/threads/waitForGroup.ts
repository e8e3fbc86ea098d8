/** Waits until a consumer group receives new messages, and optionally until it has committed all of them. */
import { pollUntil } from '../../base/async/retry.ts';
import type { GroupCondition } from '../../cluster/server/control.ts';

const defaultTimeoutMs = 30_000;
const maxTimeoutMs = 3_600_000;
const pollIntervalMs = 20;

/**
 * @param findObstacle returns the reason why the group does not meet the condition, or undefined
 * @param listCauses returns further lines for the error
 * @throws an Error that describes the group's state at the timeout
 */
export async function waitForGroup(
  findObstacle: (condition: GroupCondition) => Promise<string | undefined>,
  groupId: string,
  { lag, timeoutMs = defaultTimeoutMs }: { readonly lag?: number; readonly timeoutMs?: number },
  listCauses: () => Promise<readonly string[]> = async () => [],
): Promise<void> {
  if (typeof groupId !== 'string' || groupId === '')
    throw new RangeError('waitForGroup requires a group ID.');
  if (lag !== undefined && lag !== 0) throw new RangeError(`lag must be 0 or omitted, not ${lag}.`);
  if (!Number.isInteger(timeoutMs) || timeoutMs < 1 || timeoutMs > maxTimeoutMs)
    throw new RangeError(`timeoutMs must be a whole number from 1 to ${maxTimeoutMs}, not ${timeoutMs}.`);
  let obstacle: string | undefined;
  const isReady = async (): Promise<boolean> => {
    obstacle = await findObstacle({ groupId, isCaughtUp: lag === 0 });
    return obstacle === undefined;
  };
  // No cancellation is needed: after the cluster has stopped, `findObstacle` rejects.
  const { signal } = new AbortController();
  if (await pollUntil(isReady, { timeoutMs, delayMs: pollIntervalMs, signal })) return;
  const summary = `The group "${groupId}" was not ready within ${timeoutMs} ms. ${obstacle}`;
  throw new Error([summary, ...(await listCauses())].join('\n'));
}
