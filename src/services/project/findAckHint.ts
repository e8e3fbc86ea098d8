/** Explains a missing commit if the code shows that the group's Spring listener never acknowledges. */

import type { Assignment } from '../../analysis/workspace/model/assignment.ts';
import { getValue } from '../../analysis/workspace/model/fact.ts';
import { locateFinding } from '../../analysis/workspace/model/locateFinding.ts';
import type { ServiceLocation } from '../../analysis/workspace/model/topicMap.ts';
import type { Localizer } from '../../base/localizer.ts';
import type { GroupProgress, PartitionProgress } from '../../cluster/diagnosis/progress/groupProgress.ts';

export interface ListenerSource {
  /** Called only if a commit is missing, because it can start a scan. */
  read(): { readonly locations: readonly ServiceLocation[]; readonly assignments?: readonly Assignment[] };
}

/** @param topic undefined for all topics of the group */
export function findAckHint(
  progress: Pick<GroupProgress, 'groupId' | 'partitions'> | undefined,
  topic: string | undefined,
  code: ListenerSource | undefined,
  l10n: Localizer,
): string | undefined {
  if (progress === undefined || code === undefined) return undefined;
  const { groupId, partitions } = progress;
  for (const name of new Set(partitions.filter(mayAwaitAck).map((partition) => partition.topic))) {
    if (topic !== undefined && name !== topic) continue;
    const { locations: references, assignments = [] } = code.read();
    const listeners = locateFinding({ role: 'consumer', groupId, topic: name }, { references, assignments });
    const [listener] = listeners;
    // A service outside the workspace can read the same topic.
    if (listener === undefined || getValue(listener.groupId) !== groupId) continue;
    if (!listeners.every(({ neverAcknowledges }) => neverAcknowledges)) continue;
    return l10n.t(
      'The listener at {0} never calls acknowledge(). With a manual AckMode, call it after processing.',
      `${listener.path.split('/').at(-1)}:${listener.line + 1}`,
    );
  }
  return undefined;
}

/** Returns true if a consumer that may use Spring has neither committed nor retried its messages. */
export function mayAwaitAck({ family = 'unknown', fact }: PartitionProgress): boolean {
  if (family !== 'java' && family !== 'unknown') return false;
  return ['received', 'notCommitted', 'slowOrBlocked', 'publishing'].includes(fact?.type ?? '');
}
