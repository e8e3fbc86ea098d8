/** The consumer groups' progress with the published messages, as last reported by the host. */

import type {
  DashboardUpdate,
  ProgressUpdate,
  RecordPosition,
  SendProgress,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { clusterLifetime } from '../page/lifetime.ts';

export const progress = clusterLifetime.signal<Omit<ProgressUpdate, 'type'>>({ sends: [], skips: [] });
/** The copy whose link was pressed. Messages opens it, because that view already depends on this one. */
export const requestedCopy = clusterLifetime.signal<RecordPosition | undefined>(undefined);

export function findSendProgress(sendId: string): SendProgress | undefined {
  return progress.value.sends.find(({ id }) => id === sendId);
}

export function receive(message: DashboardUpdate): void {
  if (message.type === 'groupProgress') progress.value = message;
}
