/** The consumer groups' progress with the published messages, as last reported by the host. */

import type {
  DashboardUpdate,
  ProgressUpdate,
  SendProgress,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { clusterLifetime } from '../page/lifetime.ts';

export const progress = clusterLifetime.signal<Omit<ProgressUpdate, 'type'>>({ sends: [], skips: [] });

export function findSendProgress(sendId: string): SendProgress | undefined {
  return progress.value.sends.find(({ id }) => id === sendId);
}

export function receive(message: DashboardUpdate): void {
  if (message.type === 'groupProgress') progress.value = message;
}
