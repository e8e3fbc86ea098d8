/** The status of the example, as last reported by the host. */

import type { DashboardUpdate, ExampleView } from '../../src/views/dashboard/dashboardProtocol.ts';
import { clusterLifetime } from '../page/lifetime.ts';

/** null if the example has not run on the selected cluster. */
export const example = clusterLifetime.signal<ExampleView | null>(null);

export function receive(message: DashboardUpdate): void {
  if (message.type === 'example') example.value = message.example;
}
