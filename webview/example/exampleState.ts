/** What the example does, as the host told it last. */
import { signal } from '@preact/signals-core';
import type { DashboardUpdate, ExampleView } from '../../src/dashboard/dashboardProtocol.ts';

/** null = there is none. */
export const example = signal<ExampleView | null>(null);

export function receive(message: DashboardUpdate): void {
  if (message.type === 'example') example.value = message.example;
}
