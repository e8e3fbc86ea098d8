/** Reports the topics that an Eddy cluster has trimmed, its slowed or rejected writes, and low disk space. */

import { englishLocalizer } from '../../base/localizer.ts';
import { formatSize } from '../../base/text/formatSize.ts';
import { describeLosses, listLimitLines } from '../../cluster/diagnosis/describeLimitStatus.ts';
import type { MemoryStatus } from '../../cluster/server/control.ts';
import type { ClusterService } from '../clusterService.ts';
import { unlessForbidden } from '../errors.ts';

const causeTexts = {
  memoryLimit: 'the cluster was near its memory limit. Raise the limit, or delete topics',
  diskLimit: 'the cluster was near its disk limit. Raise the limit, or delete topics',
  freeSpace: 'the disk was almost full. Free disk space',
};

/** Returns no lines for any other cluster. */
export async function describeLimits(service: Pick<ClusterService, 'eddy'>): Promise<readonly string[]> {
  const control = await service.eddy();
  const status = control && (await unlessForbidden(control.request({ type: 'status' }, 'status')));
  return status === undefined ? [] : [...listNotes(status.memory)];
}

function* listNotes(memory: MemoryStatus): Generator<string> {
  if (memory.lowFreeBytes !== undefined)
    yield `The disk has only ${formatSize(memory.lowFreeBytes)} free. When it is almost full, large topics stop growing.`;
  for (const topic of memory.trimmedTopics ?? []) {
    const { name, droppedBytes, cause } = topic;
    const effect = `Eddy deleted the oldest ${formatSize(droppedBytes)} of the topic ${name}, because ${causeTexts[cause]}.`;
    yield [effect, ...describeLosses(topic, englishLocalizer)].join(' ');
  }
  yield* listLimitLines(memory);
}
