/** The consumer groups' progress with the published messages, as last reported by the host. */

import type {
  DashboardUpdate,
  MessageProgress,
  ProgressUpdate,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { clusterLifetime } from '../page/lifetime.ts';

export const progress = clusterLifetime.signal<Omit<ProgressUpdate, 'type'>>({ sends: [], skips: [] });

/** Returns the groups that are in one state with the send's messages. */
export function listGroups(sendId: string, wanted: MessageProgress['state']): readonly string[] {
  const groups = progress.value.sends.find(({ id }) => id === sendId)?.groups ?? [];
  return groups.filter(({ state }) => state === wanted).map(({ groupId }) => groupId);
}

export function hasDeadLetter(sendId: string): boolean {
  return progress.value.sends.some(({ id, deadLetterNote }) => id === sendId && deadLetterNote !== undefined);
}

export function receive(message: DashboardUpdate): void {
  if (message.type === 'groupProgress') progress.value = message;
}
