/**
 * Formats the facts of consumers without a group. They have no progress, so the list of clients is the
 * source.
 */
import type { ConnectState } from '../../cluster/diagnosis/connect/connectState.ts';
import type { ClusterService } from '../clusterService.ts';
import { unlessForbidden } from '../errors.ts';

export async function describeLateStarts(
  service: Pick<ClusterService, 'eddy'>,
  connect: ConnectState | undefined,
): Promise<readonly string[]> {
  const control = await service.eddy();
  const response = control && (await unlessForbidden(control.request({ type: 'listClients' }, 'clients')));
  return (response?.list.clients ?? []).flatMap(({ clientId, family, lateStart }) => {
    if (lateStart === undefined || family === 'eddy') return [];
    // A worker follows its own topics, which rarely change.
    if (connect?.workerTopics.some(({ topic }) => topic === lateStart.topic)) return [];
    const start = `offset ${lateStart.offset} of ${lateStart.topic}-${lateStart.partition}`;
    return `Client ${JSON.stringify(clientId)}: no group. Started at ${start}, and has received nothing.`;
  });
}
