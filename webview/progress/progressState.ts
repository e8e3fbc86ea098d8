/** The consumer groups' progress with the published messages, as last reported by the host. */
import { signal } from '@preact/signals-core';
import type { DashboardUpdate, ProgressUpdate } from '../../src/dashboard/dashboardProtocol.ts';

export const progress = signal<Omit<ProgressUpdate, 'type'>>({ sends: [], skips: [] });

export function receive(message: DashboardUpdate): void {
  if (message.type === 'groupProgress') progress.value = message;
}
