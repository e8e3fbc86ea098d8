/** The status of the example, as last reported by the host. */
import { signal } from '@preact/signals-core';
import type { DashboardUpdate, ExampleView } from '../../src/views/dashboard/dashboardProtocol.ts';

/** null if the example has not run on the selected cluster. */
export const example = signal<ExampleView | null>(null);

export function receive(message: DashboardUpdate): void {
  if (message.type === 'example') example.value = message.example;
}
