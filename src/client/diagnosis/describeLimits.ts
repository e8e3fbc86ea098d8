/** Reports the rejected writes and the low disk space of an Eddy cluster. */

import { describeFullCluster } from '../../base/kafka/limitStatus.ts';
import { formatSize } from '../../base/text/formatSize.ts';
import type { UsageStatus } from '../../cluster/server/control.ts';
import type { ClusterService } from '../clusterService.ts';
import { unlessForbidden } from '../errors.ts';

/** Returns no lines for any other cluster. */
export async function describeLimits(service: Pick<ClusterService, 'eddy'>): Promise<readonly string[]> {
  const control = await service.eddy();
  const status = control && (await unlessForbidden(control.request({ type: 'status' }, 'status')));
  return status === undefined ? [] : [...listNotes(status.memory)];
}

function* listNotes({ full, lowFreeBytes }: UsageStatus): Generator<string> {
  if (full !== undefined) yield describeFullCluster(full, 'cli');
  else if (lowFreeBytes !== undefined)
    yield `The disk has only ${formatSize(lowFreeBytes)} free. When it is almost full, the cluster rejects writes.`;
}
