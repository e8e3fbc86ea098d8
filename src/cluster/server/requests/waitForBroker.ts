/** Waits for a restarted broker, for callers that can only query the cluster's status. */
import { pollUntil } from '../../../base/async/retry.ts';
import type { NodeStatus, StatusResponse } from '../control.ts';

const pollIntervalMs = 20;

/** `isReady` is false if the broker has not registered in time, although the cluster could become ready. */
export async function waitForBroker(
  readStatus: () => Promise<StatusResponse>,
  nodeId: number,
  timeoutMs: number,
): Promise<Pick<StatusResponse, 'nodes' | 'isReady'>> {
  const isSettled = async (): Promise<boolean> => {
    const { nodes, isReady } = await readStatus();
    return isReady || !canBecomeReady(nodes);
  };
  // No cancellation is needed: after the cluster has stopped, the status request rejects.
  const { signal } = new AbortController();
  const hasSettled = await pollUntil(isSettled, { timeoutMs, delayMs: pollIntervalMs, signal });
  // If the cluster is not ready, the cause may be another broker, such as a slow one.
  const { nodes, readyNodeIds } = await readStatus();
  return { nodes, isReady: hasSettled || readyNodeIds.includes(nodeId) };
}

/** The cluster cannot become ready without a majority, or while a running broker is isolated. */
function canBecomeReady(nodes: readonly NodeStatus[]): boolean {
  const running = nodes.filter(({ state }) => state === 'running');
  return (
    running.length > nodes.length / 2 &&
    running.every(({ networkFault }) => networkFault?.kind !== 'isolated')
  );
}
